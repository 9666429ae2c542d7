import { readFileSync } from 'node:fs'
import { expose, wrap } from 'comlink'
import { expect, it, onTestFinished } from 'vitest'
import { ReaderHost } from '../../workers/conversation/reader-host.ts'
import { Stopped } from '../../workers/worker-client.ts'
import { Conversation } from './conversation-store.ts'

/** Opens a sample with a real reader at the other end of a channel. */
function openSample(name: string, filter: string, selected: number | null = null) {
  const { port1, port2 } = new MessageChannel()
  const emit = wrap<(reply: unknown) => void>(port2)
  expose(new ReaderHost((reply) => void emit(reply)), port2)
  const worker = Object.assign(port1, { terminate: () => port1.close() }) as unknown as Worker
  const conversation = new Conversation(() => worker)
  onTestFinished(() => conversation.close())
  conversation.open([new File([readFileSync(`public/captures/samples/${name}.pcap`)], name)], { filter, selected })
  conversation.watchRows(0, 500)
  return { conversation, worker }
}

const apisIn = ({ store }: Conversation) => [
  ...new Set(store.getState().rows.flatMap((row) => (row.kind === 'exchange' ? [row.name] : []))),
]

it('keeps two conversations apart: files, filters, selections and ends', async () => {
  const one = openSample('first-steps', 'Produce').conversation
  const two = openSample('rebalance', 'JoinGroup').conversation
  await expect.poll(() => [apisIn(one), apisIn(two)]).toEqual([['Produce'], ['JoinGroup']])
  one.step(1)
  await expect.poll(() => one.store.getState().exchange?.row.name).toBe('Produce')
  expect(two.store.getState().selected).toBeNull()
  one.close()
  two.filter('SyncGroup')
  await expect.poll(() => [apisIn(one), apisIn(two)]).toEqual([[], ['SyncGroup']])
})

it('selects the first exchange as soon as it is listed', async () => {
  const { conversation } = openSample('first-steps', '', 0)
  await expect.poll(() => conversation.store.getState().exchange?.row.name).toBe('ApiVersions')
})

it('rejects pending calls when it is closed, without reporting a failure', async () => {
  const { conversation } = openSample('first-steps', '')
  const saved = conversation.export('raw')
  conversation.close()
  await expect(saved).rejects.toBeInstanceOf(Stopped)
  expect(conversation.store.getState().failure).toBe('')
})

it('reports a worker that fails', async () => {
  const { conversation, worker } = openSample('first-steps', '')
  worker.dispatchEvent(Object.assign(new Event('error'), { message: 'Out of memory' }))
  await expect.poll(() => conversation.store.getState().failure).toBe('Out of memory')
})
