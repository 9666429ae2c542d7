/** The list says what each exchange did, and the page's filter finds how a transaction ended. */
import { expect, it } from 'vitest'
import { API, encodeFrame, encodeRecords, hexEncode, type Value } from '../../../codec/index.ts'
import { runWith } from '../../../cli/testing/fake-io.ts'
import { ConversationReader } from './conversation-reader.ts'
import type { ConversationRow } from './types.ts'

const exchange = (
  correlationId: number,
  apiKey: number,
  version: number,
  body: Value,
  response: Value = {},
): string[] =>
  [
    encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId: 'till' }, body }),
    encodeFrame({ side: 'response', apiKey, version, header: { correlationId }, body: response }),
  ].map((bytes) => hexEncode(bytes))

const endTxn = (id: number, committed: boolean): string[] =>
  exchange(id, API.EndTxn, 3, { transactionalId: 'pay-1', producerId: 4n, producerEpoch: 2, committed })

async function open(lines: readonly string[]) {
  let rows: readonly ConversationRow[] = []
  const reader = new ConversationReader((reply) => {
    if ('rows' in reply) rows = reply.rows
  })
  await reader.open([new File([lines.join('\n')], 'frames.txt')], '')
  const listed = () =>
    rows.flatMap((row) => (row.kind === 'exchange' ? [row.summary ?? `${row.name} ${row.about}`] : []))
  const expectRows = (expected: readonly string[]) => expect.poll(listed, { timeout: 60_000 }).toEqual(expected)
  reader.setView(0, 2000)
  return { reader, expectRows }
}

it.each([1, 3, 500])('tells %i aborted transactions from as many committed ones', async (count) => {
  const lines = Array.from({ length: 2 * count }, (_, i) => endTxn(i + 1, i % 2 === 0)).flat()
  const { reader, expectRows } = await open(lines)
  const [commit, abort] = ['commit, epoch 2 · pay-1', 'abort, epoch 2 · pay-1']
  await expectRows(Array.from({ length: count }, () => [commit, abort]).flat())
  for (const [filter, row] of [
    ['abort', abort],
    ['Committed', commit],
    ['-commit', abort],
  ] as const) {
    reader.filter(filter)
    await expectRows(Array<string>(count).fill(row))
    const { out } = await runWith(['frames', `--filter=${filter}`], lines.join('\n'))
    expect(out.match(/EndTxn/g)).toHaveLength(count)
  }
})

it('still finds an OffsetCommit by its name, and searches no label', async () => {
  const topics = [{ name: 'orders', partitions: [{ partitionIndex: 0, committedOffset: 4711n }] }]
  const { reader, expectRows } = await open([
    ...endTxn(1, true),
    ...exchange(2, API.OffsetCommit, 8, { groupId: 'shop', topics }),
  ])
  reader.filter('commit')
  await expectRows(['commit, epoch 2 · pay-1', 'orders-0 at 4711 · shop'])
  reader.filter('4711')
  await expectRows([])
})

it('names topics and records once, and labels no malformed request', async () => {
  const records = await encodeRecords([{ records: [{ key: null, value: Uint8Array.of(1) }] }])
  const body = { acks: 1, topicData: [{ name: 'orders', partitionData: [{ index: 2, records }] }] }
  const [request, response] = endTxn(2, false) as [string, string]
  const truncated = `${(request.length / 2 - 5).toString(16).padStart(8, '0')}${request.slice(8, -2)}`
  const { expectRows } = await open([...exchange(1, API.Produce, 9, body), truncated, response])
  await expectRows(['orders-2, 1 record, Acks 1', 'EndTxn pay-1'])
})
