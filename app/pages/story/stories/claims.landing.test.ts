/** What the stories say in words is what their recordings show. codec/testdata/state-text.ts explains the notation of states. */
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { readRecording } from '../../../../scripts/stories/load-stories.ts'
import { arrowsOf, pin, valuesOf } from '../../../../scripts/stories/story-claims.ts'
import { readStep } from '../../../../scripts/stories/story-text.ts'

describe('replication', () => {
  pin('replication', {
    followers: ['node 2 at 0', 'node 3 at 0'],
    produce: ['Acks = -1\n'],
    copy: ['end 1 hw 0', 'shipping at 0'],
    'first-follower': ['hw 0 lso 0', 'node 2 at 1', 'node 3 at 0'],
    'last-follower': ['node 2 at 1', 'node 3 at 1'],
    'high-watermark': ['end 1 hw 1', 'node 2 at 1 hw 0; node 3 at 1 hw 0', 'BaseOffset = 0\n'],
    'followers-learn': ['node 2 at 1 hw 1; node 3 at 1 hw 1'],
    'acks-1': ['Acks = 1\n', 'end 2 hw 1', 'node 2 at 1', 'node 3 at 1'],
    'consumer-waits': ['end 2 hw 2', 'node 2 at 2', 'node 3 at 2'],
  })

  it('has three replicas in sync', async () =>
    expect((await readStep('replication', 'isr')).text).toContain('brokers 1, 2 and 3'))

  it('serves the consumer after both followers, also with acks=1', async () =>
    expect((await readStep('replication', 'consumer-waits')).arrows.at(-1)).toMatch(/^Broker 1 to shipping/))
})

describe('retry', () => {
  pin('retry/idempotent', {
    sequence: ['producerEpoch = 0\n', 'baseSequence = 0\n'],
    lost: ['Produce gets no response', '; records order-1001\n'],
    resend: ['producerEpoch = 0\n', 'baseSequence = 0\n', 'try 2'],
    recognised: ['ErrorCode = 0\n', 'BaseOffset = 0\n', '; records order-1001\n'],
    next: ['baseSequence = 1\n', 'BaseOffset 1'],
    read: ['; records order-1001 order-1002\n'],
  })
  pin('retry/duplicate', {
    send: ['producerId = -1\n', 'producerEpoch = -1\n', 'baseSequence = -1\n'],
    lost: ['Produce gets no response', '; records order-1001\n'],
    'stored-twice': ['ErrorCode = 0\n', 'BaseOffset = 1\n'],
    read: ['; records order-1001 order-1001 order-1002\n'],
  })

  it.each(['retry-idempotent', 'retry-duplicate'])('%s sends the broker three batches, two equal', async (name) => {
    const sent = (await arrowsOf(name, 'request', 'Produce')).filter(({ to }) => to === 'Broker 1')
    const [first, second, third] = sent.map((arrow) => arrow.get('crc'))
    expect([sent.length, first === second, first === third]).toEqual([3, true, false])
  })
})

describe('group', () => {
  const RESUMED = ['Stable', 'CommittedOffset = 1\n', 'FetchOffset = 1\n']
  pin('group/eager', {
    find: ['Stable 1; shipping-1 1 orders: 0-2\n'],
    'member-id': ['MEMBER_ID_REQUIRED', 'Stable 1; shipping-1 1 orders: 0-2\n'],
    join: ['PreparingRebalance 1', '"range"'],
    commit: [
      'OffsetCommit orders [0, 1, 2] at 1',
      'shipping-1 to Broker 2: JoinGroup owns []',
      'shipping-1 1 no partitions',
    ],
    generation: [
      'to shipping-1: JoinGroup response GenerationId 2, leader, 2 members',
      'to shipping-2: JoinGroup response GenerationId 2\n',
      'CompletingRebalance 2',
    ],
    assign: ['Stable 2; shipping-1 2 orders: 0-1; shipping-2 2 orders: 2'],
    resume: RESUMED,
  })
  pin('group/cooperative', {
    join: ['"cooperative-sticky"'],
    keep: ['JoinGroup owns orders [0, 1, 2]', 'to shipping-1: JoinGroup response GenerationId 2, leader'],
    'first-round': ['Stable 2; shipping-1 2 orders: 0-1; shipping-2 2 no partitions'],
    revoke: ['JoinGroup owns orders [0, 1]', 'PreparingRebalance 2'],
    'keep-reading': ['Fetch forgets orders [2]', 'PreparingRebalance 2'],
    assign: ['Stable 3; shipping-1 3 orders: 0-1; shipping-2 3 orders: 2'],
    resume: RESUMED,
  })
  pin('group/kip-848', {
    target: ['shipping-1 2 orders: 0-2', 'shipping-2 3 no partitions'],
    revoke: ['shipping-1 2 orders: 0-1 owns orders: 0-2'],
    commit: ['OffsetCommit orders [0, 1, 2] at 1'],
    confirm: ['shipping-1 3 orders: 0-1 owns orders: 0-1', 'shipping-2 3 no partitions'],
    assign: ['shipping-2 3 orders: 2'],
    resume: [...RESUMED, 'shipping-2 3 orders: 2 owns orders: 2'],
  })
})

describe('transaction', () => {
  pin('transaction', {
    write: ['Broker 1 to Broker 2: AddPartitionsToTxn', '0 open, 1 open'],
    wait: ['Fetch response LastStableOffset 0', 'hw 2 lso 0', 'ledger at 0'],
    commit: ['EndTxn response epoch 1', 'WriteTxnMarkers commit'],
    marker: ['2 records, commit marker', 'lso 3; 0 committed, 1 committed, 2 commit;'],
    abort: ['WriteTxnMarkers abort', '3 aborted'],
    'aborted-records': ['1 record, abort marker', 'FirstOffset = 3\n', '4 abort'],
    stall: ['hw 6 lso 5', '5 open'],
    takeover: ['CONCURRENT_TRANSACTIONS', 'WriteTxnMarkers abort', 'epoch 4 Empty'],
    fenced: ['producerEpoch = 2\n', 'Produce response INVALID_PRODUCER_EPOCH', 'EndTxn response PRODUCER_FENCED'],
    redo: ['hw 10 lso 10', '2 commit, 3 aborted, 4 abort, 5 aborted, 6 abort', 'committed, 9 commit;'],
  })

  it('gives the successor the same producer id', async () =>
    expect(await valuesOf('transaction', 'takeover', 'ProducerId')).toEqual(
      (await valuesOf('transaction', 'init', 'ProducerId')).slice(0, 1),
    ))
})

describe('leader change', () => {
  pin('leader-change', {
    metadata: ['LeaderId = 1\n', 'LeaderEpoch = 0\n'],
    fetch: ['CurrentLeaderEpoch = 0\n'],
    fenced: ['FENCED_LEADER_EPOCH, LeaderId 2, LeaderEpoch 1', 'leader 2', 'NodeEndpoints[0].Port'],
    validate: ['EndOffset = 1\n', 'shipping to Broker 2: Fetch FetchOffset 1', 'CurrentLeaderEpoch = 1\n'],
    'not-leader': ['Broker 1 to checkout: Produce response NOT_LEADER_OR_FOLLOWER, LeaderId 2', 'end 1 '],
    retry: ['checkout to Broker 2: Produce', '; records order-1001 order-1002\n'],
  })
})

describe('KRaft', () => {
  pin('kraft', {
    quorum: ['Observers[0].ReplicaId = 4\n'],
    resign: ['leader -1', 'Resigned'],
    'pre-vote': ['Prospective'],
    vote: ['Candidate'],
    begin: ['to Broker 4: Fetch response LeaderChangeMessage'],
    create: ['Broker 4 to Controller'],
    records: ['value.Leader = 4\n'],
    apply: ['CreateTopics response no error'],
    describe: ['LeaderId = 4\n'],
  })

  it('raises the epoch for the vote, not for the pre-vote', async () => {
    const [before] = await valuesOf('kraft', 'quorum', 'LeaderEpoch')
    expect(await valuesOf('kraft', 'pre-vote', 'ReplicaEpoch')).toEqual([before])
    expect(await valuesOf('kraft', 'vote', 'ReplicaEpoch')).toEqual([String(Number(before) + 1)])
    expect(await valuesOf('kraft', 'begin', 'LeaderEpoch')).toEqual([String(Number(before) + 1)])
  })

  it('elects the voter that asked first', async () => {
    const [winner] = await valuesOf('kraft', 'begin', 'LeaderId')
    expect((await readStep('kraft', 'pre-vote')).arrows[0]).toMatch(new RegExp(`^Controller ${winner} to`))
  })

  it('sends the broker both records before they are committed', async () => {
    const [first] = await valuesOf('kraft', 'records', 'baseOffset')
    expect(await valuesOf('kraft', 'records', 'HighWatermark')).toEqual([first])
    expect(await valuesOf('kraft', 'apply', 'HighWatermark')).toEqual([String(Number(first) + 2)])
  })
})

describe('share group', () => {
  pin('share-group', {
    jobs: ['3 records', 'BaseOffset 0'],
    acquire: ['0-2 acquired 1'],
    'second-worker': ['assigned emails [0]', '0-2 acquired 1'],
    overtake: ['0-2 acquired 1 none; 3-3 acknowledged 1'],
    acknowledge: ['ACCEPT, RELEASE, REJECT 0-2'],
    state: ['0-0 acknowledged 1 accept; 1-1 available 1 release; 2-2 archived 1 reject'],
    redeliver: ['3 records, acquired 1, DeliveryCount 2'],
    done: ['0-0 acknowledged 1 accept; 1-1 acknowledged 2 accept; 2-2 archived 1 reject; 3-3 acknowledged 1'],
  })

  it('saves the state before it responds', async () =>
    expect((await readStep('share-group', 'state')).arrows.at(-1)).toContain('ShareAcknowledge response'))
})

describe('SASL', () => {
  const REFUSED = ['SASL_AUTHENTICATION_FAILED', 'Closed by']
  pin('sasl/plain', {
    password: ['"alice"', '"throwaway"'],
    again: ['"throwaway"'],
    refused: [...REFUSED, '"thowaway"', 'Invalid username or password'],
  })
  pin('sasl/scram', { refused: REFUSED })

  it('has the password in no frame of SCRAM', async () => {
    const has = async (name: string) =>
      (await readRecording(name)).frames.some((frame) => Buffer.from(frame).includes('owaway'))
    expect([await has('sasl-plain'), await has('sasl-scram')]).toEqual([true, false])
  })

  it('lets an eavesdropper test a guessed password against the proof and the signature', async () => {
    const read = async (id: string, field: string) => (await valuesOf('sasl/scram', id, field))[0]!
    const [own, nonce] = [await read('client-first', 'nonce'), await read('server-first', 'nonce')]
    const [salt, iterations] = [await read('server-first', 'salt'), await read('server-first', 'iterations')]
    // RFC 5802, section 3.
    const messages = `n=alice,r=${own},r=${nonce},s=${salt},i=${iterations},c=biws,r=${nonce}`
    const hmac = (key: Buffer, text: string) => createHmac('sha256', key).update(text).digest()
    const salted = pbkdf2Sync('throwaway', Buffer.from(salt, 'base64'), Number(iterations), 32, 'sha256')
    const clientKey = hmac(salted, 'Client Key')
    const signature = hmac(createHash('sha256').update(clientKey).digest(), messages)
    const proof = Buffer.from(clientKey.map((byte, i) => byte ^ signature[i]!)).toString('base64')
    expect(nonce.startsWith(own)).toBe(true)
    expect(await read('proof', 'proof')).toBe(proof)
    expect(await read('verifier', 'verifier')).toBe(hmac(hmac(salted, 'Server Key'), messages).toString('base64'))
    expect(await read('again', 'proof')).not.toBe(proof)
  })
})

describe('compaction', () => {
  pin('compaction', {
    before: ['; records apple=1.20 pear=0.90 apple=1.35 plum=2.10 pear=null fig=3.00\n'],
    cleaned: ['0 removed, 1 removed, 2 data', '; records apple=1.35 plum=2.10 pear=null fig=3.00 fig=3.20\n'],
    range: ['baseOffset = 0\n', 'lastOffsetDelta = 5\n', 'FetchOffset = 6\n'],
    'active-segment': ['"fig"', '"3.20"'],
    tombstone: ['attributes = 64\n', 'timestampDelta = -', '"pear"'],
    'second-pass': ['2 data, 3 data, 4 removed, 5 removed', 'lastOffsetDelta = 5\n', 'recordCount = 2\n'],
  })

  it('writes the last record after the delete horizon', async () => {
    const [horizon] = await valuesOf('compaction', 'tombstone', 'baseTimestamp')
    const last = (await arrowsOf('compaction', 'request', 'Produce')).at(-1)!
    expect(last.get('baseTimestamp')).toBeGreaterThan(Number(horizon))
  })
})

/** The recording cannot show these: each claim was false in a run with another setting, or on a busy topic. */
it.each([
  ['group/eager', 'commit', 'Because `enable.auto.commit` is on'],
  ['group/cooperative', 'heartbeat', 'Because `enable.auto.commit` is on'],
  ['group/cooperative', 'resume', 'only because the topic is idle'],
  ['group/kip-848', 'commit', 'Because `enable.auto.commit` is on'],
  ['transaction', 'marker', 'since they are in one partition'],
  ['transaction', 'write', '`transaction.version` 2'],
])('%s#%s names its condition', async (name, id, condition) =>
  expect((await readStep(name, id)).text).toContain(condition),
)
