import { expect, it } from 'vitest'
import { API, encodeFrame } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { isCommentedByDefault } from './comment-choice.ts'
import { listParts } from './list-parts.ts'

// Size, header and count are 6 fields, of which the body has only the count.
it.each([
  [1, true, true],
  [54, true, true],
  [55, false, true],
  [59, false, true],
  [60, false, false],
  [500, false, false],
])('with %i topics, the frame has comments by default: %s, and its body: %s', (count, ...expected) => {
  const message = { side: 'request', apiKey: API.Metadata, version: 1 } as const
  const bytes = encodeFrame({ ...message, body: { topics: Array.from({ length: count }, () => ({ name: 'a' })) } })
  const document = createByteDocument({ id: 'counted', bytes, spec: { format: 'size+header+body', ...message } })
  expect(listParts([{ document, title: 'Request' }]).map(isCommentedByDefault)).toEqual(expected)
})
