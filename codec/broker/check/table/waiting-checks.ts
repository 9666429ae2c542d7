/** Requests whose response comes late, or never. */
import { listFetched } from '../expectations/records.ts'
import type { WrittenBatch } from '../known-log.ts'
import { expectOk, fail, skip, toGuess } from '../outcomes.ts'
import { OTHER_PRODUCER, REPLICATION_MS } from '../topic-client.ts'
import type { Check, Probe } from './check.ts'

const SHORT_WAIT_MS = 400
/** A sound broker ends this wait early. */
const LONG_WAIT_MS = 5000
/** The time for a request to arrive. */
const PAUSE_MS = 100

async function expectWaking({ session, topic }: Probe): Promise<void> {
  const { host } = session
  const request = session.build(
    'Fetch',
    topic.fetchBody([[topic.first, await topic.findEnd()]], { maxWaitMs: LONG_WAIT_MS }),
  )
  const [channel, batch] = [await session.open(), await topic.makeBatch(1)]
  const deadline = host.now() + LONG_WAIT_MS
  await channel.send([request])
  await host.wait(PAUSE_MS)
  await topic.produce([[topic.first, batch]])
  const wasBlocked = host.now() >= deadline
  const reply = await session.read(channel, request)
  if (host.now() >= deadline && !(reply.get('ThrottleTimeMs').number > 0))
    fail('The Fetch waited for all of MaxWaitMs, although a record was produced.', {
      cause: toGuess(
        wasBlocked ? 'A waiting Fetch blocks the other connections.' : 'An append does not wake a waiting Fetch.',
      ),
    })
}

/** Without a response, only the log tells a batch's offset. */
async function findStored(
  { session: { host, options }, topic }: Probe,
  { records: [first] }: WrittenBatch,
  from: number,
): Promise<number> {
  const deadline = host.now() + options.timeoutMs
  for (let next = from; host.now() < deadline;) {
    const result = await topic.fetch(topic.first, next, { maxWaitMs: REPLICATION_MS })
    expectOk(result)
    const records = listFetched(result).flatMap((batch) => batch.records)
    const found = records.find((record) => topic.log.find(record) === first)
    if (found) return Number(found.offset)
    const last = Number(records.at(-1)?.offset ?? -1)
    if (last < next) break
    next = last + 1
  }
  return fail(`No record of the batch is in the log after offset ${from}.`, {
    cause: 'The batch with Acks 0 was not stored.',
  })
}

export const WAITING_CHECKS: readonly Check[] = [
  {
    id: 'order',
    expected: 'Responses keep the order of their requests, also behind a Fetch that waits.',
    after: ['log-end', 'joined'],
    async run({ session, topic }) {
      const body = topic.fetchBody([[topic.first, await topic.findEnd()]], { maxWaitMs: SHORT_WAIT_MS })
      const [channel, requests] = [
        await session.open(),
        [session.build('Fetch', body), session.buildApiVersions('behind a Fetch that waits')],
      ]
      await channel.send(requests)
      for (const request of requests) await session.read(channel, request)
    },
  },
  {
    id: 'long-poll',
    expected: 'A Fetch without records waits for MaxWaitMs, and ends early when records arrive.',
    after: ['log-end', 'connections'],
    uses: ['offsets'],
    isMild: true,
    async run(probe) {
      const { session, topic } = probe
      const [end, start] = [await topic.findEnd(), session.host.now()]
      const result = await topic.fetch(topic.first, end, { maxWaitMs: SHORT_WAIT_MS })
      const waited = Math.round(session.host.now() - start)
      if (result.get('HighWatermark').number > end) skip(OTHER_PRODUCER)
      if (waited < SHORT_WAIT_MS * 0.75)
        fail(`The empty response came after ${waited} of ${SHORT_WAIT_MS} ms.`, {
          cause:
            waited < SHORT_WAIT_MS / 4
              ? toGuess('MaxWaitMs is ignored, so an idle consumer fetches in a busy loop.')
              : undefined,
        })
      if (probe.usable.has('offsets')) await expectWaking(probe)
    },
  },
  {
    id: 'acks-0',
    expected: 'Produce with Acks 0 is stored, and gets no response.',
    after: ['fetch', 'joined'],
    async run(probe) {
      const { session, topic } = probe
      const [end, batch] = [await topic.findEnd(), await topic.makeBatch(2)]
      const [acks0Request, next] = [
        session.build('Produce', topic.produceBody([[topic.first, batch]], { acks: 0 })),
        session.buildApiVersions('after Produce with Acks 0'),
      ]
      topic.log.ends.delete(topic.first)
      const channel = await session.open()
      await channel.send([acks0Request, next])
      await session.read(channel, next, 'A Produce request with Acks 0 ends the connection, or stops its loop.')
      channel.close()
      await session.host.wait(PAUSE_MS)
      const offset = await findStored(probe, batch, end)
      topic.log.acknowledge(topic.first, batch, offset)
      await topic.readBack(topic.first, offset, offset + 1)
    },
  },
]
