import { expect, it } from 'vitest'
import {
  encodeFrame,
  encodeRecords,
  findFrames,
  maskSecrets,
  secretsIn,
  type Side,
  type StructValue,
  utf8Decode,
  utf8Encode,
} from '../../../codec/index.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { FrameDocuments } from './frame-documents.ts'

it('masks a truncated compressed batch of a log segment by the topic of its folder', async () => {
  const LZ4 = 3
  const whole = await encodeRecords([{ attributes: LZ4, records: [{ key: null, value: utf8Encode('hunter2') }] }])
  const secretsOf = (topic: string, bytes = whole.subarray(0, -4)) =>
    secretsIn(
      new FrameDocuments().of({ bytes, spec: { format: 'recordset', topic } } as unknown as FoundFrame).store.getState()
        .layout,
    )
  expect(secretsOf('__cluster_metadata')).toEqual([{ start: 61, end: whole.length - 4 }])
  expect(secretsOf('__cluster_metadata', whole)).toEqual([])
  expect(secretsOf('orders')).toEqual([])
})

it('masks an error message that repeats the secret of an earlier frame', async () => {
  const frame = (side: Side, body: StructValue) =>
    encodeFrame({ side, apiKey: 36, version: 2, header: { correlationId: 1 }, body })
  const request = frame('request', { authBytes: utf8Encode('\0alice\0hunter22') })
  const { frames } = await findFrames(Buffer.concat([request, frame('response', { errorMessage: 'Not hunter22' })]))
  const masked: string[] = []
  for await (const found of frames)
    masked.push(utf8Decode(maskSecrets(new FrameDocuments().of(found).store.getState().layout)))
  expect(masked).toHaveLength(2)
  expect(masked.join()).not.toContain('hunter22')
})
