/** Transactions, as a consumer with `isolation.level=read_committed` sees them. */
import type { Field } from '../../../rules/field.ts'
import { fetchCommits, fetchCommitted } from '../commits.ts'
import { LATEST } from '../expectations/offsets.ts'
import { type FetchedBatch, listFetched } from '../expectations/records.ts'
import type { WrittenBatch } from '../known-log.ts'
import {
  blame,
  expectError,
  expectExactError,
  expectNumber,
  expectOk,
  expectText,
  fail,
  Fault,
  findElement,
  findPartition,
  hasCode,
  skip,
} from '../outcomes.ts'
import { expectFoundByTime } from '../time-search.ts'
import { type Protocol, TransactionalProducer } from '../transactional-producer.ts'
import type { Check, Probe } from './check.ts'
import { reportVersions } from './version-checks.ts'

const READ_COMMITTED = { fields: { isolationLevel: 1 }, note: 'as a read_committed consumer' }
/** The most versions that one of the APIs has before KIP-890. */
const MAX_AGE = 4

const startOf = ({ records }: WrittenBatch): number => records[0]!.place!.offset
const endOf = (batch: WrittenBatch): number => startOf(batch) + batch.records.length

async function createProducer(probe: Probe, protocol: Protocol = {}): Promise<TransactionalProducer> {
  for (const api of protocol.isV2 === true ? ['EndTxn'] : ['AddPartitionsToTxn', 'EndTxn']) probe.session.require(api)
  const producer = new TransactionalProducer(probe, await probe.coordinators.findOwnId('transaction'), protocol)
  await producer.init()
  return producer
}

/** The key of a marker is an int16 version and an int16 type, which is 0 for an abort. */
const isAbortMarker = ({ isControl, records }: FetchedBatch): boolean => isControl && records[0]?.key?.[3] === 0

/** The batches that reach the application, by the algorithm of the Java consumer. */
function listDelivered(result: Field): FetchedBatch[] {
  let ahead = result.get('AbortedTransactions').elements
  const aborting = new Set<number>()
  return listFetched(result).filter((batch) => {
    const hasBegun = (one: Field): boolean => one.get('FirstOffset').number <= Number(batch.records.at(-1)?.offset)
    for (const one of ahead.filter(hasBegun)) aborting.add(one.get('ProducerId').number)
    ahead = ahead.filter((one) => !hasBegun(one))
    if (batch.transaction === undefined) return !batch.isControl
    if (isAbortMarker(batch)) aborting.delete(batch.transaction)
    return !batch.isControl && !aborting.has(batch.transaction)
  })
}

/** Markers are written after the response to EndTxn. */
async function awaitStable({ session, topic }: Probe, batch: WrittenBatch): Promise<void> {
  const result = await session.poll(
    () => topic.fetch(topic.first, startOf(batch), READ_COMMITTED),
    (one) => one.get('ErrorCode').number !== 0 || one.get('LastStableOffset').number >= endOf(batch),
  )
  expectOk(result)
  const stable = result.get('LastStableOffset')
  if (stable.number >= endOf(batch)) return
  const [holder] = stable.number >= 0 ? await topic.peek(topic.first, stable.number) : []
  if (holder?.transaction !== undefined && !holder.records.some((record) => topic.log.isOwn(record)))
    skip('another producer has an open transaction in the partition')
  fail(`LastStableOffset stays at ${stable.number}, but the transaction up to offset ${endOf(batch) - 1} has ended.`, {
    at: stable,
    cause: 'A read_committed consumer reads only up to that offset.',
  })
}

/** Reads from `from` to the end of `committed`, which must be all that arrives of this run. */
async function expectDelivered({ topic }: Probe, from: number, committed: WrittenBatch): Promise<void> {
  for (let next = from; next < endOf(committed);) {
    const result = await topic.fetch(topic.first, next, READ_COMMITTED)
    expectOk(result)
    const after = Number(listFetched(result).at(-1)?.records.at(-1)?.offset ?? -1) + 1
    if (after <= next)
      fail(`No records at offset ${next}, below the last stable offset.`, { at: result.get('Records') })
    const records = listDelivered(result).flatMap((batch) => batch.records.filter(({ offset }) => offset >= next))
    const seen = records.flatMap((record) => topic.log.find(record) ?? [])
    const at = result.get('AbortedTransactions')
    const aborted = seen.find((record) => !committed.records.includes(record))
    if (aborted)
      fail(`The consumer gets the aborted record at offset ${aborted.place?.offset}.`, {
        at,
        cause:
          'AbortedTransactions has the producer id and the first offset of each aborted transaction with records in the response, also if it began before the fetch offset.',
      })
    const lost = committed.records.find(
      (one) => one.place!.offset >= next && one.place!.offset < after && !seen.includes(one),
    )
    if (lost)
      fail(`The consumer does not get the committed record at offset ${lost.place!.offset}.`, {
        at,
        cause:
          'It drops a producer’s batches from a FirstOffset of AbortedTransactions until it reads that producer’s abort marker.',
      })
    next = after
  }
}

async function expectHidden({ session, topic, passed }: Probe, open: WrittenBatch): Promise<void> {
  const start = startOf(open)
  const cause = 'The last stable offset is the first offset of the oldest open transaction.'
  const result = await topic.fetch(topic.first, start, {
    ...READ_COMMITTED,
    note: `${READ_COMMITTED.note}, during a transaction`,
  })
  expectOk(result)
  const expectHeldBack = (field: Field): void => {
    if (field.number > start)
      fail(`${field.name} is ${field.number}, but a transaction is open at offset ${start}.`, { at: field, cause })
  }
  expectHeldBack(result.get('LastStableOffset'))
  if (listFetched(result).some(({ records }) => records.some(({ offset }) => offset >= start)))
    fail('The response has the records of an open transaction.', {
      at: result.get('Records'),
      cause: 'With IsolationLevel 1, the records end before the last stable offset.',
    })
  if (!passed.has('list-offsets') || session.versionOf('ListOffsets') < 2) return
  expectHeldBack(
    (await topic.listOffset(topic.first, LATEST, { isolationLevel: 1, note: 'during a transaction' })).get('Offset'),
  )
}

/** What the other requests show of an open transaction. */
async function expectIsolated({ session, topic, passed }: Probe, open: WrittenBatch): Promise<void> {
  const [first, note] = [open.records[0]!, 'during a transaction']
  await session.prefer('With read_uncommitted, the records of an open transaction are part of the log.', async () => {
    await topic.readBack(topic.first, startOf(open), startOf(open), { note })
    if (!passed.has('list-offsets')) return
    const end = (await topic.listOffset(topic.first, LATEST, { note })).get('Offset')
    if (end.number < endOf(open)) fail(`Offset is ${end.number}, but the log ends at ${endOf(open)}.`, { at: end })
  })
  if (!passed.has('timestamp') || session.versionOf('ListOffsets') < 2) return
  await session.prefer(
    'A search by time finds a record of an open transaction only with read_uncommitted.',
    async () => {
      await expectFoundByTime(topic, first.timestamp, first, { note })
      const result = await topic.listOffset(topic.first, first.timestamp, { isolationLevel: 1, note })
      expectOk(result)
      const field = result.get('Offset')
      if (field.number >= startOf(open))
        fail(`Offset is ${field.number}, but a transaction is open at offset ${startOf(open)}.`, {
          at: field,
          cause:
            'With IsolationLevel 1, the search ends before the last stable offset, and gives -1 if it finds nothing.',
        })
    },
  )
}

async function expectCommit(probe: Probe, producer: TransactionalProducer): Promise<void> {
  const batch = await producer.send()
  const expectOpen = async (): Promise<void> => {
    await expectHidden(probe, batch)
    await expectIsolated(probe, batch)
  }
  await probe.session.tolerate(expectOpen, { key: 'open transaction' })
  await producer.end(true)
  await awaitStable(probe, batch)
  await expectDelivered(probe, startOf(batch), batch)
}

/** The same producer then commits, so the consumer must see where the abort ends. */
async function expectAbort(probe: Probe, producer: TransactionalProducer): Promise<void> {
  const aborted = [await producer.send(), await producer.send()]
  await producer.end(false)
  const committed = await producer.send()
  await producer.end(true)
  await awaitStable(probe, committed)
  for (const batch of [...aborted, committed]) await expectDelivered(probe, startOf(batch), committed)
}

async function expectOffsets(probe: Probe, producer: TransactionalProducer): Promise<void> {
  const { session, topic, coordinators, passed } = probe
  const group = await coordinators.findOwnId('group')
  const fetchStable = (note: string): Promise<Field> =>
    fetchCommitted(probe, group, { fields: { requireStable: true }, note })
  const { version } = await producer.sendOffset(group, 5)
  await session.tolerate(async () => {
    const early = await fetchCommitted(probe, group, { note: 'during a transaction with an offset' })
    expectNumber(early, -1, [[5, 'The offset counts only when its transaction commits.']])
  })
  await session.prefer(
    'With RequireStable, an offset in an open transaction gets UNSTABLE_OFFSET_COMMIT (KIP-447).',
    async () => {
      session.require('OffsetFetch', 7)
      const options = {
        fields: { requireStable: true },
        repeatOn: [],
        note: 'with RequireStable, during a transaction',
      }
      expectError(
        findPartition(await fetchCommits(probe, group, [topic.first], options), topic.first),
        'UNSTABLE_OFFSET_COMMIT',
        [],
      )
    },
  )
  await producer.end(true)
  const stored = await session.poll(
    () => fetchStable('after a committed transaction'),
    ({ number }) => number === 5,
  )
  expectNumber(stored, 5, [[-1, 'The offset of a committed transaction is not stored.']])
  if (passed.has('commit-values'))
    await session.prefer('An offset in a transaction keeps its metadata and its leader epoch.', () => {
      expectText(stored.sibling('Metadata'), producer.transactionalId)
      if (version >= 2) expectNumber(stored.sibling('CommittedLeaderEpoch'), topic.leaderEpochs.get(topic.first) ?? -1)
    })
  await producer.sendOffset(group, 9)
  await producer.end(false)
  expectNumber(await fetchStable('after an aborted transaction'), 5, [
    [9, 'The offset of an aborted transaction is stored.'],
  ])
}

/** For a producer that never begins a transaction. */
async function expectCoordinatorRules(probe: Probe): Promise<void> {
  const [{ session }, idle] = [probe, await createProducer(probe)]
  await session.prefer('EndTxn refuses a commit if no transaction has begun.', async () =>
    expectError(await idle.askToEnd(true, 'before any transaction'), 'INVALID_TXN_STATE', []),
  )
  await session.prefer('A transactional id needs a timeout above 0.', async () =>
    expectError(await idle.askToInit('with the timeout 0', 0), 'INVALID_TRANSACTION_TIMEOUT', []),
  )
  await session.prefer('A transactional id keeps its producer id, and gets the next epoch.', async () => {
    const { producerId, producerEpoch } = idle.producer
    const reply = await idle.init('again')
    expectNumber(reply.get('ProducerId'), Number(producerId))
    expectNumber(reply.get('ProducerEpoch'), producerEpoch + 1)
  })
}

/** Each part, by the check that has passed with it. */
const PARTS = { transaction: expectCommit, 'transaction-abort': expectAbort, 'transaction-offsets': expectOffsets }

async function runPassedParts(probe: Probe, protocol: Protocol): Promise<void> {
  const producer = await createProducer(probe, protocol)
  for (const [id, part] of Object.entries(PARTS)) if (probe.passed.has(id)) await part(probe, producer)
}

export const TRANSACTION_CHECKS: readonly Check[] = [
  {
    id: 'transaction',
    expected: 'A read_committed consumer gets the records of a transaction once it is committed, and not before.',
    after: ['producer-id', 'fetch', 'coordinator', 'same-connection', 'connections'],
    uses: ['list-offsets', 'timestamp'],
    unless: ['sequence'],
    run: async (probe) => expectCommit(probe, await createProducer(probe)),
  },
  {
    id: 'transaction-abort',
    expected: 'A read_committed consumer skips the records of an aborted transaction, and gets those of the next.',
    after: ['transaction'],
    run: async (probe) => expectAbort(probe, await createProducer(probe)),
  },
  {
    id: 'transaction-offsets',
    expected: 'An offset in a transaction is committed with it, or dropped with it.',
    after: ['transaction', 'commit'],
    uses: ['commit-values'],
    async run(probe) {
      for (const api of ['AddOffsetsToTxn', 'TxnOffsetCommit']) probe.session.require(api)
      await expectOffsets(probe, await createProducer(probe))
    },
  },
  {
    id: 'transaction-fencing',
    expected: 'A second producer with the same transactional id aborts the open transaction, and fences the first.',
    after: ['transaction-abort'],
    async run(probe) {
      const old = await createProducer(probe)
      const open = await old.send()
      const successor = new TransactionalProducer(probe, old.transactionalId)
      const epoch = (await successor.init('with the id of a producer whose transaction is open')).get('ProducerEpoch')
      if (successor.producer.producerId === old.producer.producerId && epoch.number <= old.producer.producerEpoch)
        fail(`ProducerEpoch is ${epoch.number} again.`, {
          at: epoch,
          cause: 'Only a higher epoch fences the first producer.',
        })
      const committed = await successor.send()
      const reaction = 'On this error, the older producer stops.'
      const late = await old.offer('from a producer that is fenced')
      if (!hasCode(late, 'PRODUCER_FENCED')) expectExactError(late, 'INVALID_PRODUCER_EPOCH', reaction)
      const ending = await old.askToEnd(true, 'from a producer that is fenced')
      if (!hasCode(ending, 'INVALID_PRODUCER_EPOCH')) expectExactError(ending, 'PRODUCER_FENCED', reaction)
      await probe.session.prefer('AddPartitionsToTxn refuses a producer that is fenced.', async () => {
        const result = await old.askToAddPartition('from a producer that is fenced')
        if (!hasCode(result, 'INVALID_PRODUCER_EPOCH')) expectError(result, 'PRODUCER_FENCED', [])
      })
      await successor.end(true)
      await awaitStable(probe, committed)
      await expectDelivered(probe, startOf(open), committed).catch(
        blame('This transaction was open when InitProducerId came for its id. That must abort it.'),
      )
      await expectCoordinatorRules(probe)
    },
  },
  {
    id: 'transaction-v2',
    expected: 'With transaction.version 2, transactions work without AddPartitionsToTxn and AddOffsetsToTxn (KIP-890).',
    after: ['transaction'],
    uses: Object.keys(PARTS),
    async run(probe) {
      const feature = findElement(probe.session.apiList!.get('FinalizedFeatures'), 'Name', 'transaction.version')
      if (!feature || feature.get('MaxVersionLevel').number < 2) skip('transaction.version 2 is not enabled')
      await runPassedParts(probe, { isV2: true })
    },
  },
  {
    id: 'transaction-versions',
    expected: 'Every advertised version of the transaction APIs works like the newest one.',
    after: ['transaction'],
    uses: Object.keys(PARTS),
    async run(probe) {
      const { session } = probe
      const faults: Fault[] = []
      try {
        for (let age = 1; age <= MAX_AGE; age++) {
          await runPassedParts(probe, { age }).catch((error: unknown) => {
            if (!(error instanceof Fault) || error.details.silence === 'unreachable') throw error
            faults.push(session.locate(error))
          })
          // An open transaction would hold back the next.
          await session.tidy()
        }
      } finally {
        reportVersions(session, faults)
      }
    },
  },
]
