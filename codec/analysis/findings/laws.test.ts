/** The four laws of findings, on all recordings. incidents.landing.test.ts has the last two on made-up traffic of any size. */
import { describe, expect, it } from 'vitest'
import { groupBy } from '../../bytes/lists.ts'
import {
  ConversationAnalysis,
  type Finding,
  FrameList,
  Inspection,
  listPartitions,
  nestFindings,
  readConversation,
  summarise,
  Traffic,
} from '../../index.ts'
import { ALL_CAPTURES, cutStart, readPackets } from '../../testdata/cut-captures.ts'
import { sweep } from '../../testdata/levels.ts'
import { memoize } from '../../testdata/memoize.ts'
import { hasCode } from './codes.ts'
import { sharedTime } from './episodes.ts'
import { rankOf } from './finding.ts'
import { isMoveSymptom } from './rules/leader-moves.ts'

const CHUNKS = 12
const CUTS = sweep([0.15, 0.3, 0.45, 0.6, 0.8], { landing: (_, i) => i % 2 === 1 })

async function* inChunks(file: Buffer, afterEach?: () => void): AsyncGenerator<Uint8Array> {
  // The first chunks are small, because the directions of connections are then still unknown.
  for (
    let at = 0, size = 256;
    at < file.length;
    at += size, size = Math.min(2 * size, Math.ceil(file.length / CHUNKS))
  ) {
    yield await Promise.resolve(new Uint8Array(file.subarray(at, at + size)))
    afterEach?.()
  }
}

/** A live page also judges each connection as soon as it has ended. */
function ask(inspection: Inspection): void {
  inspection.settle()
  inspection.findings.report()
  new Traffic(inspection).tables()
  listPartitions(inspection.model)
}

async function analyse(file: Buffer) {
  const inspection = new Inspection(new FrameList())
  await readConversation({ name: 'recording', chunks: inChunks(file) }, inspection.list, { sink: inspection.add })
  const summary = summarise(inspection)
  expect([...inspection.findings.failures]).toEqual([])
  return { summary, findings: inspection.findings.report() }
}

const wholeOf = memoize((path) => analyse(readPackets(path)))
const nameOf = (path: string): string => /([^/]+)\.pcap/.exec(path)![1]!

/** What a part's own frames prove, whatever came before: an error code, a close, a wait or a habit. */
const isSelfEvident = (finding: Finding): boolean =>
  hasCode(finding, 'error-response', 'stale-leader', 'retries', 'closed-by-broker', 'response-mismatch') ||
  hasCode(finding, 'slow-broker', 'slow-replication', 'slow-request', 'small-batches') ||
  (finding.severity === 'info' && hasCode(finding, 'open-transaction', 'advertised-listener-unreachable'))

/** Findings that are true of a part, and that the whole has a better name for. */
const WITHOUT_THEIR_CAUSE: Readonly<Record<string, string>> = {
  // The consumer goes back after OFFSET_OUT_OF_RANGE, and the deletion is cut off.
  recreated: 'read-again',
  'topic-recreated': 'read-again',
  // A batch is resent after no response, and the offsets that refute a copy are cut off.
  'log-truncated': 'duplicate-records',
  // The broker refuses connections, and its stop is cut off.
  'coordinator-dies': 'advertised-listener-unreachable',
  'zookeeper-stop': 'advertised-listener-unreachable',
}

const PINNED =
  /busy-cluster|failing-clients|tls12-chacha20|sasl-session-expired|healthy-skip-backlog|captures\/transaction/

describe.each(sweep(ALL_CAPTURES, { quick: 3, always: (path) => PINNED.test(path) }))('%s', (path) => {
  it('has the same summary if the page asks after every chunk', async () => {
    const analysis = new ConversationAnalysis(new FrameList())
    const { inspection, list } = analysis
    const chunks = inChunks(readPackets(path), () => ask(inspection))
    await readConversation({ name: 'recording', chunks }, list, { sink: (...frame) => analysis.search(...frame) })
    expect(summarise(inspection)).toEqual((await wholeOf(path)).summary)
  })

  it.each(CUTS)('accuses nobody of more without the first %d of its packets', async (share) => {
    const whole = (await wholeOf(path)).findings
    const rootOf = (one: Finding): Finding => whole.find(({ id }) => id === one.cause) ?? one
    const isInWhole = (one: Finding): boolean => {
      const same = whole.filter((other) => other.code === one.code && rankOf(rootOf(other)) <= rankOf(one))
      const blamesConsumer = hasCode(one, 'offsets-skipped', 'consumer-stalled', 'read-again', 'early-commit')
      return blamesConsumer
        ? one.clients.every((name) => same.some(({ clients }) => clients.includes(name)))
        : same.length > 0
    }
    const { findings } = await analyse(cutStart(readPackets(path), share))
    const gained = findings.filter(
      (one) => !isInWhole(one) && !isSelfEvident(one) && one.code !== WITHOUT_THEIR_CAUSE[nameOf(path)],
    )
    expect(gained.map(({ what }) => what)).toEqual([])
  })

  it('tells nothing once for each client or topic', async () => {
    const findings = (await wholeOf(path)).findings.filter(
      (one) => !hasCode(one, 'hot-partition', 'key-in-two-partitions', 'response-mismatch', 'malformed-frame'),
    )
    // One error can hit three APIs, and one fault three brokers. Each of these closes idle and busy connections.
    for (const alike of groupBy(findings, ({ code, error, cause }) => [code, error, cause].join()))
      for (const one of alike)
        expect(alike.filter((other) => sharedTime(one, other) >= 0).length, one.what).toBeLessThanOrEqual(
          one.code === 'closed-by-broker' ? 6 : 3,
        )
  })

  it('has no effect that its cause cannot have', async () => {
    for (const { finding, effects } of nestFindings((await wholeOf(path)).findings)) {
      const isBeyondSlowWrites = (one: Finding): boolean =>
        hasCode(one, 'consumer-lag', 'consumer-stalled') || isMoveSymptom(one)
      if (finding.code === 'slow-replication') expect(effects.filter(isBeyondSlowWrites)).toEqual([])
      if (finding.code === 'broker-down') expect(effects.filter(({ end }) => end < finding.start - 35e6)).toEqual([])
    }
  })
})

const onBusyCluster = async (name: string): Promise<Finding[]> =>
  (await wholeOf(`codec/testdata/busy-cluster/${name}.pcap.gz`)).findings

it.each([
  ['hang', ['open-transaction']],
  ['lag', ['consumer-lag', 'slow-replication', 'slow-replication']],
  ['rebalance', []],
  ['rolling', ['broker-down', 'broker-down', 'broker-down', 'broker-down']],
])('finds in %s only %j', { tags: 'landing' }, async (name, codes) => {
  expect(nestFindings(await onBusyCluster(name)).map(({ finding }) => finding.code)).toEqual(codes)
})

it('takes a failed verification for no lack of replicas', { tags: 'landing' }, async () => {
  const text = (await onBusyCluster('rolling')).map(({ what }) => what).join('\n')
  expect(text).toContain('Unable to verify')
  expect(text).not.toMatch(/few(?:er)? replicas/)
})

it('names the producer of a hung transaction where that is proven', { tags: 'landing' }, async () => {
  const [finding] = await onBusyCluster('hang')
  expect(finding!.what).toMatch(/(?:It|On \S+, it) is transaction ledger-tx/)
})

it('counts no incident more often under a filter', { tags: 'landing' }, async () => {
  const inspection = new Inspection(new FrameList())
  const chunks = inChunks(readPackets('codec/testdata/busy-cluster/rolling.pcap.gz'))
  await readConversation({ name: 'recording', chunks }, inspection.list, { sink: inspection.add })
  const outages = inspection.findings.report(({ frame }) => frame % 3 !== 0).filter(({ cause }) => cause === null)
  expect(outages.map(({ count }) => count)).toEqual([1, 1, 1, 1])
})
