import { expect, test } from 'vitest'
import type { FrameSpec } from '../../../codec/index.ts'
import { nameDecoding } from './name-decoding.ts'

const NOW: FrameSpec = { format: 'size+header+body', side: 'response', apiKey: 18, version: 4 }

test.each<[Partial<FrameSpec>, string]>([
  [{ version: 3 }, 'Decode as v3'],
  [{ apiKey: 3 }, 'Decode as Metadata v4'],
  [{ side: 'request' }, 'Decode as ApiVersions v4 request'],
  [{ format: 'body' }, 'Decode as a body alone'],
  [{ format: 'recordset' }, 'Decode as a record set'],
  [{ headerVersion: 1 }, 'Decode with header v1'],
  [{ sizeWidth: 8 }, 'Decode with 8 bytes of size'],
])('%j is named by what differs: %s', (change, label) => {
  expect(nameDecoding({ ...NOW, ...change }, NOW)).toBe(label)
})
