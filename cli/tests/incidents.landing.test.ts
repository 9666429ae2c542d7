/** Incidents and healthy workloads on real brokers. The README of the recordings says what happened in each. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { FINDING_CODES } from '../../codec/analysis/findings/codes.ts'
import { decodeFrame, hexDecode, type Side, type Summary } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { memoize } from '../../codec/testdata/memoize.ts'
import { listFolder } from '../process/folders.ts'
import { runWith } from '../testing/fake-io.ts'

const FOLDER = 'codec/testdata/incidents'
const FILES = listFolder(FOLDER).filter((file) => file.includes('.pcap'))
const read = (name: string): Buffer => readFileSync(`${FOLDER}/${FILES.find((file) => file.startsWith(`${name}.`))!}`)
const summaryOf = memoize(
  async (name) => JSON.parse((await runWith(['summary', '-f', 'json'], read(name))).out) as Summary,
)
const alarmsOf = ({ findings }: Summary) => findings.filter(({ severity }) => severity !== 'info')

/** The severity, code and message of the first finding. */
const INCIDENTS: Readonly<Record<string, readonly [string, RegExp]>> = {
  'assign-in-live-group': [
    'error error-response',
    /^returns-export got UNKNOWN_MEMBER_ID [^;]* without having joined group refunds/,
  ],
  'bad-record': [
    'warning consumer-stalled',
    /^loyalty stopped fetching customers-0 at 23\.4 s.* committed offset .* is 27\./,
  ],
  'below-minimum': [
    'warning high-watermark-stalled',
    /^Consumers could not get \d+ acknowledged records .* levels-0 stayed at 30 .* chart and siren waited\. .* min\.insync\.replicas/,
  ],
  'below-minimum-outage': [
    'warning broker-down',
    /^Broker 3 .* could not get \d+ acknowledged records that gauge .* flows-0 stayed .* lacked broker 3.* min\.insync\.replicas/,
  ],
  'blocked-loop': ['error session-timed-out', /^thumbnailer-b was removed .* 3 times.* session timeout of 6\.0 s/],
  'broker-frozen': ['warning slow-broker', /^Broker 2 stalled for 4\.8 s/],
  'broker-killed': [
    'warning broker-down',
    /^Broker 3 .* at 9\.3 s.* stalled for 12\.0 s\. Partition orders-2 moved to broker 1/,
  ],
  'broker-killed-go': ['warning broker-down', /^Broker 3 .* trips-2 moved to broker 1/],
  'broker-killed-java': ['warning broker-down', /^Broker 2 .* rides-1 moved to broker 3/],
  'broker-killed-followers': ['warning broker-down', /^The broker at 127\.0\.0\.1:42275 went down/],
  'broker-killed-transactions': ['warning broker-down', /^Broker 2 .* stalled for 9\.0 s/],
  'broker-lost-on-broker-2': [
    'error broker-down',
    /^Broker 3 left the cluster.* stalled for 9\.9 s.* too few replicas .* deposits-0/,
  ],
  'busy-polling': ['warning busy-polling', /^ticker .* MaxWaitMs 0\. Raise fetch\.max\.wait\.ms/],
  'certificate-expired': ['error tls-failed', /certificate of 127\.0\.0\.1:22114: it has expired/],
  'certificate-untrusted-java': ['error tls-failed', /127\.0\.0\.1:36173 .* likely does not trust/],
  'certificate-untrusted-java-tls12': ['error tls-failed', /does not trust it.*certificate_unknown/],
  'certificate-untrusted-kcat': ['error tls-failed', /does not trust its CA/],
  'certificate-untrusted-kafkajs': ['error tls-failed', /with 127\.0\.0\.1:39967, .* likely does not trust/],
  'client-certificate-missing': [
    'error tls-failed',
    /^127\.0\.0\.1:22113 ends 15 .* likely requires a client certificate/,
  ],
  'commit-last-record': [
    'warning read-again',
    /^refund-job read offset 11 .* It commits 11, (?!.*fails).* 12 would mark that record as read\.$/,
  ],
  'commit-off-by-one': [
    'warning read-again',
    /^After restarts, receipt-job read the last record .* 8 times.* plus 1\.$/,
  ],
  'connection-leak': ['error closed-by-broker', /of web-shop .* max\.connections\.per\.ip/],
  'connection-lifetime': ['warning no-response', /^Connections of fulfilment, checkout end at an age of about 7\.0 s/],
  'consumer-lag': ['warning consumer-lag', /^click-sink falls behind on clicks: its lag grew from 350 to 2,180/],
  'consumer-lag-go': ['warning consumer-lag', /^kgo falls behind .* It reads 10 records a second/],
  'consumer-lag-java': ['warning consumer-lag', /^scan-sink falls behind on scans/],
  'coordinator-dies': ['warning broker-down', /^(?!.*replicas)Broker 2 .* The broker was the transaction coordinator/],
  'dead-consumer': [
    'warning consumer-stalled',
    /^analytics stopped fetching clicks-0, .* by 26\.5 s.* 514 offsets are waiting/,
  ],
  duplicates: ['error duplicate-records', /^charger duplicated a record: it is at offsets 1 to 4 of charges-0/],
  'hanging-transaction': ['warning open-transaction', /^refund-reader waited 14\.8 s .* 29 offsets are held back/],
  'hot-partition': ['info hot-partition', /^Partition 0 of events gets 94%.* have the key "anonymous"/],
  'idle-drop': [
    'warning no-response',
    /^Connections of till die when they are idle.* Lower connections\.max\.idle\.ms/,
  ],
  'large-broker-fenced': ['warning broker-down', /^Broker 3 left the cluster.* It was listed again/],
  'large-size-limit': ['error error-response', /^6 clients .* got MESSAGE_TOO_LARGE for Produce\. For example, /],
  'latest-nothing': [
    'info starts-at-end',
    /^indexer gets no records: .* end of catalog, at offsets 80, 103, 17.* 200 offsets/,
  ],
  'member-crash-loop': ['warning rebalance-loop', /^stock-2 vanished and rejoined 3 times/],
  'member-crash-loop-kip848': ['warning rebalance-loop', /^resize-2 vanished and rejoined 3 times/],
  'min-bytes': ['info fetch-held', /^Records wait up to 9\.0 s for chat-push: it asks for MinBytes 10,000/],
  'never-commits': ['warning read-again', /^printer read the same records again 3 times.* never commits/],
  'new-partitions': ['error offsets-skipped', /^dispatcher .* partition is new.* skipped 72 offsets of shipments/],
  'offsets-skipped': ['error offsets-skipped', /^archiver skipped 130 offsets of metrics-0, from 20 to 150/],
  'offsets-skipped-sarama': ['error offsets-skipped', /^sarama skipped 55 offsets .* from 20 to 75/],
  'one-address': ['error shared-address', /^Brokers 1, 2, 3 all advertise 127\.0\.0\.20:23350/],
  'partition-offline': ['warning partition-offline', /^coupons-2 has had no leader/],
  'partitions-added': [
    'warning wrong-assignment',
    /^No member of group welcome-mail is assigned signups-3, signups-4, signups-5/,
  ],
  'paused-partition': ['warning consumer-stalled', /^triage-0 stopped fetching tickets-1 at offset 57.* has paused it/],
  'poison-record': [
    'warning read-again',
    /^invoicer is stuck at offset 7 of invoices-0, which it fetched 29 times.* dead-letter topic\.$/,
  ],
  'poison-record-java': ['warning read-again', /^payer is stuck at offset 42 of payouts-0/],
  'poison-record-crash': ['warning read-again', /^rdkafka is stuck at offset 23 .* also after restarts/],
  'poison-record-kafkajs': ['warning read-again', /^kafkajs is stuck at offset 23 .* 4 times in 11\.3 s/],
  'poison-record-python': ['warning read-again', /^kafka-python-3\.0\.13 is stuck at offset 23 .* 8 times/],
  'poll-interval-kip848': ['warning poll-interval-exceeded', /^reports-2 .* 3 times .* Lower max\.poll\.records/],
  'poll-interval-librdkafka': ['warning poll-interval-exceeded', /^exports-2 .* 3 times .* Poll more often/],
  'producer-per-record': ['warning producer-churn', /^login-hook .* 48 connections for 22 records/],
  'rebalance-held': [
    'warning slow-rebalance',
    /^A rebalance of group reporters took 29\.5 s\. The group waited for reporter-2/,
  ],
  recreated: ['warning topic-deleted', /^prices was likely deleted .* At 6\.2 s it exists again/],
  'same-instance': [
    'error instance-fenced',
    /^stock-blue and stock-green shared an instance id .* stock-0 \(UNKNOWN_MEMBER_ID\)/,
  ],
  'sasl-session-expired': ['warning sasl-session-expired', /^alert-tail cannot re-authenticate.* about 5\.0 s/],
  'scram-nonce': ['error sasl-failed', /^ops-kcat .* another nonce .* Upgrade librdkafka/],
  'shared-group': [
    'warning wrong-assignment',
    /^No member .* credits-0.* credit-notes is assigned invoices-1.* own group id/,
  ],
  'short-request-timeout': [
    'warning no-response',
    /^audit-reader gave up 5 Fetch requests after about 5\.2 s .* 10\.0 s .* Keep request\.timeout\.ms above fetch\.max\.wait\.ms\.$/,
  ],
  'slow-follower': ['warning slow-replication', /^Produce of trader for trades took up to 4\.0 s at broker 1, twice/],
  'slow-link': ['warning slow-broker', /^Each of the 65 responses from 127\.0\.0\.1:27612 took 1\.5 s or more/],
  'storm-commits': ['warning request-storm', /^indexer sent \d+ OffsetCommit requests/],
  'storm-coordinator': ['warning request-storm', /^lag-monitor sent \d+ FindCoordinator requests/],
  'storm-metadata': ['warning request-storm', /^tracker sent \d+ Metadata requests in 5\.1 s, 45 a second\.$/],
  'timestamp-unit': ['error error-response', /^gateway .* digits, the timestamp is not in milliseconds/],
  'topic-recreated': ['warning topic-deleted', /^terraform deleted stock at 14\.6 s.* exists again/],
  'watermark-stands': [
    'warning high-watermark-stalled',
    /^Consumers could not get 96 acknowledged records .* stayed at 33 .* alarm and dashboard waited\. .* min\.insync\.replicas/,
  ],
  'zombie-producer': [
    'error producer-fenced',
    /^ledger-old was fenced by ledger-new, which took the transactional id ledger-tx/,
  ],
}

/** The recordings with a second incident. */
const FURTHER_ALARMS: Readonly<Record<string, RegExp>> = {
  // The machine was overloaded while these two were recorded.
  'assign-in-live-group': /^Produce, .* took up to 3\.6 s/,
  'partitions-added': /^Produce, .* took up to 4\.0 s/,
  'broker-lost-on-broker-2': /^search-stats falls behind/,
  'connection-leak': /^web-shop likely creates a producer for each send: 72 connections for 29 records/,
  'rebalance-held': /^The subscription of reporter-3 is malformed\. reporter-2, the leader/,
}

interface Line {
  stream: number
  n: number | null
  dir: Side
  apiKey: number
  version: number
  hex: string
}

const PROVEN = sweep(Object.keys(INCIDENTS))

describe.each(Object.entries(INCIDENTS))('%s', (name, [kind, pattern]) => {
  it('is one finding', async () => {
    const summary = await summaryOf(name)
    const { severity, code, message, start, end } = summary.findings[0]!
    expect(`${severity} ${code}`).toBe(kind)
    expect(message).toMatch(pattern)
    const further = FURTHER_ALARMS[name]
    expect(alarmsOf(summary).slice(1)).toMatchObject(
      further ? [{ message: expect.stringMatching(further) as string }] : [],
    )
    expect(0 <= start! && start! <= end! && end! <= summary.duration!).toBe(true)
    for (const { cause, severity, advice } of summary.findings.filter(({ cause }) => cause !== null))
      expect([severity, advice, summary.findings.find(({ id }) => id === cause)!.cause]).toEqual(['info', '', null])
  })

  it.runIf(PROVEN.includes(name) && !kind.endsWith('tls-failed'))('has the field that proves it', async () => {
    const { filter, frames, path } = (await summaryOf(name)).findings[0]!
    const lines = (await runWith(['frames', '-f', 'jsonl', '--show-secrets', `--filter=${filter!}`], read(name))).out
      .trim()
      .split('\n')
    const { dir, apiKey, version, hex } = lines
      .map((line) => JSON.parse(line) as Line)
      .find(({ stream, n }) => stream === frames[0]!.stream && n === frames[0]!.n)!
    expect(decodeFrame(hexDecode(hex)!, { side: dir, apiKey, version }).row(path!), path!).toBeGreaterThanOrEqual(0)
  })
})

it.each([
  ...FILES.filter((file) => file.startsWith('healthy-')).map((file) => file.split('.')[0]!),
  'cluster-start',
  'lost-response',
])('%s gives no warning', async (name) => {
  const summary = await summaryOf(name)
  expect(summary.clients.length).toBeGreaterThan(0)
  expect(alarmsOf(summary)).toEqual([])
})

/** Each has a recording of its name, and a look-alike that must not raise it. */
const LOOK_ALIKES = [
  ['early-commit', /^loader committed offset 60 of imports-0/, 'healthy-skip-backlog'],
  ['instance-fenced', /^blue is shut out .* green has the same instance id, pod-0/, 'healthy-static-restart'],
  ['log-truncated', /^votes-0 lost \d+ records.* to ballot with acks=1/, 'recreated'],
  ['no-partitions', /^worker-2 .* more members than partitions\.$/, 'healthy-scale-out'],
  ['slow-request', /^Produce of sequencer took/, 'healthy-long-poll'],
  ['topic-created', /^The topic parcles .* packer gets no records from parcels/, 'healthy-auto-create'],
] as const

const messagesOf = async (name: string, code: string): Promise<string[]> =>
  (await summaryOf(name)).findings.filter((one) => one.code === code).map(({ message }) => message)

it.each(LOOK_ALIKES)('tells %s from its look-alike', async (code, pattern, lookAlike) => {
  expect(await messagesOf(code, code)).toEqual([expect.stringMatching(pattern)])
  expect(await messagesOf(lookAlike, code)).toEqual([])
})

it.each([
  ['new-partitions', 'key-in-two-partitions', /has got more partitions, which moves keys\.$/],
  ['partitions-added', 'wrong-assignment', /rolling restart\. .* stop all members, set .*auto\.offset\.reset to/],
  ['new-partitions', 'offsets-skipped', /only shipments-2 to offset 0, shipments-3 to offset 0\. Later .* read again/],
  ['latest-nothing', 'starts-at-end', /reset only catalog-\d, catalog-\d, catalog-\d to the earliest offset/],
  ['range-idle', 'consumer-lag', /while 8 arrive\.$/],
  ['consumer-lag', 'consumer-lag', /arrive\. Most of the time passes in the consumer, [^.]*\.$/],
  ['range-idle', 'no-partitions', /^sorter-3, sorter-2 .* read\. The range assignor divides each topic separately/],
  ['shared-group', 'wrong-assignment', /Set a new group's offsets first/],
  ['member-crash-loop-kip848', 'rebalance-loop', /Find out why the member restarts\.$/],
])('in %s, %s has only advice that is safe there', async (name, code, pattern) => {
  expect((await messagesOf(name, code))[0]).toMatch(pattern)
})

it('takes an assignment in an unknown format for no empty one', async () => {
  expect((await summaryOf('healthy-faust')).findings).toEqual([])
})

it('has a recording and a row in the docs for every finding', () => {
  const recorded = [
    ...Object.values(INCIDENTS).map(([kind]) => kind.split(' ')[1]),
    ...listFolder('codec/testdata/captures/findings').map((file) => file.split('.')[0]),
    // cli/tests/responses.test.ts has its recordings.
    'response-mismatch',
    // cli/tests/summary.landing.test.ts has a recording of it.
    'advertised-listener-unreachable',
    ...LOOK_ALIKES.map(([code]) => code),
  ]
  expect(recorded).toEqual(expect.arrayContaining([...FINDING_CODES]))
  for (const code of FINDING_CODES) expect(readFileSync('docs/findings.md', 'utf8')).toContain(`\`${code}\``)
})

it('shows what a dead broker causes under it, and gives no advice that the capture refutes', async () => {
  const { findings } = await summaryOf('broker-killed')
  expect(findings[0]).toMatchObject({ subject: { kind: 'broker', name: 'broker 3' }, outcome: 'delayed' })
  expect(new Set(findings.slice(1).map(({ cause }) => cause))).toEqual(new Set([findings[0]!.id]))
  expect(findings.map(({ code }) => code)).toEqual(expect.arrayContaining(['closed-by-broker', 'retries']))
  const { out } = await runWith(['summary'], read('broker-killed'))
  expect(out).toMatch(
    /^warning broker-down \(9\.3 s to .*\n(?: {2}.*\n)+ {2}- Broker 3 closed 5 connections of order-api and order-reader/m,
  )
  expect(out).not.toContain('advertised.listeners')
})

it('says of a client that gives up after its ClientHello that the handshake is unfinished, not missing', async () => {
  const { notes } = await runWith(['summary'], read('certificate-expired'))
  expect(notes).toContain('ends during the handshake. Stream 8 ')
  expect(notes).not.toContain('was not captured')
})

it('tells a restart from a crash', async () => {
  expect((await summaryOf('healthy-restart-java')).findings[0]).toMatchObject({
    code: 'broker-down',
    outcome: 'recovered',
    message: expect.stringContaining('after it had handed its partitions over') as string,
  })
})

it('lists partitions with their consumers, and counts whole batches only', async () => {
  const { partitions, clients } = await summaryOf('consumer-lag')
  expect(clients).toMatchObject([{ id: 'click-sink', records: 220 }])
  expect(partitions).toMatchObject([
    {
      topic: 'clicks',
      partition: 0,
      leader: 3,
      records: 220,
      highWatermark: 2400,
      lastStableOffset: 2400,
      consumers: [{ client: 'click-sink', group: 'click-sink', position: 220, committed: 213, lag: 2180 }],
    },
  ])
  expect((await summaryOf('hot-partition')).partitions[0]).toMatchObject({
    records: 1411,
    share: 0.9407,
    highWatermark: null,
    produced: 1411,
    fetched: 0,
  })
  expect((await runWith(['summary'], read('consumer-lag'))).out).toMatch(
    /clicks-0 +Broker 3 +click-sink +0 +220 +100% +2,400 +220 +213 +2,180/,
  )
})

it('takes the log end from Produce responses too, and names the present owner', async () => {
  expect(
    (await summaryOf('shared-group')).partitions.find((one) => one.topic === 'invoices' && one.partition === 1),
  ).toMatchObject({
    logEndOffset: 97,
    consumers: [{ client: 'credit-notes', position: null, committed: 55, lag: 42 }],
  })
})

it('says where a client started, how old its records are, and what it waits for', async () => {
  const { clients } = await summaryOf('min-bytes')
  expect(clients.find(({ id }) => id === 'chat-push')).toMatchObject({
    produced: 0,
    fetched: 35,
    activity: [
      'It started at the end of chat, at offset 0, because group chat-push has no committed offset.',
      'By their timestamps, records are 8.6 s old on arrival on average, and up to 8.6 s.',
      'It waits mostly for Fetch: 9.0 s on average, over 3 requests.',
      expect.stringContaining('MinBytes 10,000') as string,
    ],
  })
  expect((await runWith(['summary'], read('min-bytes'))).out).toContain('\n  chat-push: It started at the end of chat')
})

it('counts the listeners and controllers of three nodes as three brokers, and names the metadata topic', async () => {
  for (const name of ['six-stories', 'cluster-start']) {
    const { brokers, topics } = await summaryOf(name)
    expect(brokers.map(({ id }) => id).sort()).toEqual([1, 2, 3])
    expect(topics.map(({ name }) => name)).toContain('__cluster_metadata')
  }
})

it('takes a resend after a lost response for a retry, and not for a duplicate', async () => {
  const { out } = await runWith(['frames', '--filter=retry'], read('lost-response'))
  expect(out.trim().split('\n')).toEqual([expect.stringMatching(/Produce .* Retry after no response/)])
  expect((await summaryOf('lost-response')).findings.map(({ code }) => code)).toEqual(['closed-by-broker', 'retries'])
})

it.each([
  ['coordinator-dies', 'jsonl', true],
  ['certificate-expired', 'jsonl', true],
  ['coordinator-dies', 'pcapng', false],
  ['lost-response', 'jsonl', false],
])('says whether %s as %s lacks failed connections', async (name, format, lacksAny) => {
  const { notes } = await runWith(['frames', '-f', format], read(name))
  expect(/lack \d+ failed connection/.test(notes)).toBe(lacksAny)
})

it.each([
  ['retry-duplicate', ['--filter=Produce', '-f', 'pcapng'], true],
  ['retry-duplicate', ['--filter=Produce', '-f', 'jsonl'], true],
  ['retry-duplicate', ['-f', 'pcapng'], false],
  ['retry-duplicate', ['--filter=Produce'], false],
  ['replication', ['--filter=time>=0s', '-f', 'pcapng'], false],
])('says whether saving the story %s with %j reorders the two sides of a proxy', async (name, options, isReordered) => {
  const { notes } = await runWith(['frames', ...options], readFileSync(`public/captures/stories/${name}.pcap.gz`))
  expect(notes.includes('both sides of a proxy')).toBe(isReordered)
})

it("takes a proxy's copy of a request for no retry", async () => {
  const { out } = await runWith(['frames', '--filter=retry Produce client=retry-producer'], read('six-stories'))
  expect(out.trim().split('\n')).toEqual([expect.stringMatching(/:21531 .* Retry after no response/)])
})

it('finds a transaction that is open at the end of a log segment', async () => {
  const [file] = listFolder(`${FOLDER}/paid-0`).filter((name) => name.endsWith('.log'))
  const { out } = await runWith(['summary', `paid-0/${file!}`], readFileSync(`${FOLDER}/paid-0/${file!}`))
  expect(out).toMatch(/open at the end of these files: it began at offset \d+ of paid-0/)
  const alone = await runWith(['summary', file!], readFileSync(`${FOLDER}/paid-0/${file!}`))
  expect(alone.out).toMatch(/open at the end of these files: it began at offset 4 of\s+0+\.log/)
})

it.each([
  ['retry-idempotent', 'closed-by-broker', /^127\.0\.0\.1:\d+, probably a proxy for broker 1, closed/],
  ['kraft', 'broker-down', /^Controller \d .* went down/],
])('the story %s has a finding %s that names the party for what it is', async (name, code, pattern) => {
  const { out } = await runWith(['summary', '-f', 'json'], readFileSync(`public/captures/stories/${name}.pcap.gz`))
  expect((JSON.parse(out) as Summary).findings.find((one) => one.code === code)?.message).toMatch(pattern)
})

it('lists a lost request when its connection closes, before its retry', async () => {
  const { out } = await runWith(['frames', '--filter', 'Produce'], read('idle-drop'))
  expect(out.match(/client closed|Retry after no response/g)).toEqual([
    'client closed',
    'Retry after no response',
    'client closed',
    'Retry after no response',
  ])
})

it('says that no response came, and does not call it late', async () => {
  const input = readFileSync('codec/testdata/responses/one-read.pcapng')
  const { findings } = JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary
  expect(findings).toMatchObject([
    { code: 'slow-broker', message: expect.stringContaining('had not responded after 2.8 s') as string },
  ])
})
