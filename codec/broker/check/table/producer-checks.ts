/** Producer ids, and the sequence numbers of an idempotent producer. */
import type { Field } from '../../../rules/field.ts'
import { show } from '../../../rules/response/breach.ts'
import type { WrittenBatch } from '../known-log.ts'
import { expectError, expectNumber, expectOk, fail, Fault, hasCode, skip } from '../outcomes.ts'
import type { Session } from '../session.ts'
import type { TopicClient } from '../topic-client.ts'
import type { Check, Probe } from './check.ts'

export interface ProducerId {
  readonly producerId: bigint
  readonly producerEpoch: number
}

/** Without a transactional id, the timeout means nothing. Java, librdkafka and franz-go send these. */
const UNUSED_TIMEOUTS = [2 ** 31 - 1, -1, 0]

export const readProducerId = (reply: Field): ProducerId => ({
  producerId: reply.get('ProducerId').value as bigint,
  producerEpoch: reply.get('ProducerEpoch').number,
})

async function initProducer(
  session: Session,
  version?: number,
  transactionTimeoutMs = UNUSED_TIMEOUTS[0]!,
): Promise<Field> {
  const note = `with the timeout ${transactionTimeoutMs}`
  const reply = await session.call('InitProducerId', { transactionalId: null, transactionTimeoutMs }, { version, note })
  if (hasCode(reply, 'INVALID_TRANSACTION_TIMEOUT'))
    fail('ErrorCode is 50 (INVALID_TRANSACTION_TIMEOUT), but should be 0 (no error).', {
      at: reply.get('ErrorCode'),
      cause: 'Without a transactional id, the timeout is ignored.',
    })
  expectOk(reply)
  session.expectNoObjection(reply)
  return reply
}

const DUPLICATE = 'duplicate'

/** Of the mistakes around a retry, only a duplicate is known to give a client a wrong result. */
function softenRetryFault(error: unknown): never {
  throw error instanceof Fault && error.details.key !== DUPLICATE ? error.with({ isMild: true }) : error
}

async function expectDeduplicated(topic: TopicClient, batch: WrittenBatch, note: string): Promise<void> {
  const { offset } = batch.records[0]!.place!
  // A duplicate would have two places.
  topic.log.forget(batch.records)
  const result = await topic.offer(topic.first, batch, { note })
  expectOk(result)
  const field = result.get('BaseOffset')
  const [stored] = field.number > offset ? await topic.peek(topic.first, field.number) : []
  if (stored?.records.some((record) => record.offset > offset && topic.log.find(record) === batch.records[0]))
    fail(`The batch is stored at offset ${offset}, and again at offset ${field.number}.`, {
      at: field,
      cause: 'A producer repeats a batch whose response was lost. Consumers then get each record and its duplicate.',
      key: DUPLICATE,
    })
  expectNumber(field, offset, [[undefined, 'A retry gets the offset at which the batch was stored.']])
}

async function expectRetries({ session, topic }: Probe): Promise<void> {
  if (topic.misreportsOffsets) skip('it needs the right BaseOffset')
  const producer = readProducerId(await initProducer(session))
  const make = (baseSequence: number): Promise<WrittenBatch> => topic.makeBatch(2, { ...producer, baseSequence })
  const [first, second, third] = [await make(0), await make(2), await make(4)]
  for (const batch of [first, second, third]) await topic.produce([[topic.first, batch]])
  await expectDeduplicated(topic, third, 'with a batch that was acknowledged just before')
  await expectDeduplicated(topic, first, 'with a batch that was acknowledged before two others')
  const result = await topic.offer(topic.first, await make(8), {
    note: 'with the sequence number 8, where 6 is due',
  })
  expectError(result, 'OUT_OF_ORDER_SEQUENCE_NUMBER', [[0, 'After a lost batch, the records get out of order.']])
  await session.prefer('After a batch in a new epoch, the producer’s old epoch is refused.', async () => {
    const next = { ...producer, producerEpoch: producer.producerEpoch + 1, baseSequence: 0 }
    await topic.produce([[topic.first, await topic.makeBatch(1, next)]])
    topic.log.ends.clear()
    expectError(
      await topic.offer(topic.first, await make(6), { note: 'in an old epoch' }),
      'INVALID_PRODUCER_EPOCH',
      [],
    )
  })
}

export const PRODUCER_CHECKS: readonly Check[] = [
  {
    id: 'producer-id',
    expected: 'InitProducerId gives each producer its own id.',
    after: ['api-versions'],
    needs: 'writes',
    api: 'InitProducerId',
    async run({ session }, version) {
      const ids = new Set<unknown>()
      for (const timeout of UNUSED_TIMEOUTS) {
        const id = (await initProducer(session, version, timeout)).get('ProducerId')
        if (ids.has(id.value)) fail(`ProducerId is ${show(id)} again.`, { at: id, isMild: true })
        ids.add(id.value)
      }
    },
  },
  {
    id: 'sequence',
    expected: 'An idempotent producer’s sequence numbers count records, for each producer, epoch and partition.',
    after: ['producer-id', 'offsets'],
    unless: ['partitions'],
    async run({ session, topic }) {
      const [one, other] = [readProducerId(await initProducer(session)), readProducerId(await initProducer(session))]
      const write = async (producer: ProducerId, baseSequence: number, whose: string, partition = topic.first) => {
        const batch = await topic.makeBatch(3, { ...producer, baseSequence })
        await topic.produce([[partition, batch]], { note: `with the sequence number ${baseSequence} ${whose}` })
      }
      await topic.findEnd()
      await write(one, 0, 'of a new producer')
      await write(one, 3, 'after a batch of three records')
      if (other.producerId !== one.producerId) await write(other, 0, 'of a second producer')
      if (topic.partitions.length > 1) await write(one, 0, 'in a second partition', topic.second)
      await write(one, 6, 'after two batches of three records')
      // After an error, the Java client raises its epoch by itself (KIP-360).
      await write({ ...one, producerEpoch: one.producerEpoch + 1 }, 0, 'in the next epoch')
    },
  },
  {
    id: 'retry',
    expected: 'A repeated batch of an idempotent producer is stored once, and a batch after a gap is refused.',
    after: ['producer-id', 'offsets'],
    unless: ['sequence'],
    run: (probe) => expectRetries(probe).catch(softenRetryFault),
  },
]
