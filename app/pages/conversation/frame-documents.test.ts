import { expect, it } from 'vitest'
import { encodeRecords, secretsIn, utf8Encode } from '../../../codec/index.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { documentOf } from './frame-documents.ts'

it('masks a compressed batch of a log segment by the topic of its folder', async () => {
  const LZ4 = 3
  const bytes = await encodeRecords([{ attributes: LZ4, records: [{ key: null, value: utf8Encode('hunter2') }] }])
  const secretsOf = (topic: string) =>
    secretsIn(
      documentOf({ bytes, spec: { format: 'recordset', topic } } as unknown as FoundFrame).store.getState().layout,
    )
  expect(secretsOf('__cluster_metadata')).toEqual([{ start: 61, end: bytes.length }])
  expect(secretsOf('orders')).toEqual([])
})
