import { expect, it } from 'vitest'
import { API, encodeFrame, hexEncode, type StructValue } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { messageStore } from '../../ui/messages.ts'
import { applyFix } from './apply-fix.ts'
import type { JudgedFrame } from './use-verdicts.ts'
import { judge } from './verdict.ts'

const MESSAGE = { side: 'request', apiKey: API.CreateTopics, version: 7 } as const
const assignments = [{ partitionIndex: 0, brokerIds: [1] }]

/** The last topic has no assignments, so its counts are right. */
function createTopics(count: number, counts: StructValue): Uint8Array {
  const topics = Array.from({ length: count }, (_, i) => ({ name: `t${i}`, assignments, ...counts }))
  const sound = { name: 'sound', numPartitions: 3, replicationFactor: 2 }
  return encodeFrame({ ...MESSAGE, body: { topics: [...topics, sound], timeoutMs: 1000 } })
}

for (const [count, replicationFactor, remedy, fields] of [
  [1, -1, 'Set it to -1.', ''],
  [1, 1, 'Set it to -1, and likewise ReplicationFactor.', ' to NumPartitions and ReplicationFactor'],
  [2, -1, 'Set it to -1, and likewise 1 more field.', ' to 2 fields'],
  [3, 1, 'Set it to -1, and likewise 5 more fields.', ' to 6 fields'],
  [500, 1, 'Set it to -1, and likewise 999 more fields.', ' to 1000 fields'],
] as const)
  it(`one fix and one undo step: ${remedy}`, { tags: count > 3 ? 'landing' : [] }, async () => {
    const bytes = createTopics(count, { numPartitions: 1, replicationFactor })
    const document = createByteDocument({ id: 'request', bytes, spec: { format: 'size+header+body', ...MESSAGE } })
    const { fix, fault } = judge(document.store.getState(), { diagnosis: null })
    expect(fault?.remedy).toBe(remedy)
    applyFix({ shown: { document } } as JudgedFrame, fix!)
    await expect.poll(() => JSON.stringify(messageStore.getState())).toContain(`Fix applied${fields}. Undo`)
    await document.flush()
    const getHex = (): string => hexEncode(document.store.getState().bytes)
    expect(getHex()).toBe(hexEncode(createTopics(count, { numPartitions: -1, replicationFactor: -1 })))
    document.undo()
    expect(getHex()).toBe(hexEncode(bytes))
  })

it('does not say that fields get the same value, if they do not', () => {
  const message = { side: 'request', apiKey: API.ApiVersions, version: 3 } as const
  const bytes = encodeFrame({ ...message, body: { clientSoftwareName: 'my client', clientSoftwareVersion: '1 b' } })
  const { store } = createByteDocument({ id: 'request', bytes, spec: { format: 'size+header+body', ...message } })
  const { fault } = judge(store.getState(), { diagnosis: null })
  expect(fault?.remedy).toBe('Set it to "my-client", and correct ClientSoftwareVersion too.')
})
