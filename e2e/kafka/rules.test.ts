/** Every rule against a real broker: a request that breaks it gets the reaction of its verdict, and its sound twin is accepted. */
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  checkResponse,
  decodeFrame,
  errorName,
  getApi,
  judgeFrame,
  valueOf,
  type StructValue,
} from '../../codec/index.ts'
import { listFrameCases } from '../../codec/testdata/rules/frame-cases.ts'
import { listRuleCases, OVERSIZED_CASE, type RuleCase } from '../../codec/testdata/rules/rule-cases.ts'
import { batch, encodeRequest, TOPIC, type Cluster } from '../../codec/testdata/rules/sound-requests.ts'
import { startKafka } from '../../scripts/kafka/brokers.mjs'

const TIMEOUT_MS = 300_000
const CASE_TIMEOUT_MS = 30_000
const MAX_RETRIES = 200
/** How long a broker must be silent. Where a response is expected, the test waits for it. */
const SILENCE_MS = 1500

/** The broker is not ready yet. */
const TRANSIENT = /COORDINATOR|NOT_LEADER|LEADER_NOT|CONCURRENT_TRANSACTIONS/
/** It has created something, but has not yet read that from the metadata log. */
const NOT_YET = /UNKNOWN_TOPIC|RESOURCE_NOT_FOUND/

const OBSERVED_AS: Readonly<Record<string, string>> = { tolerated: 'accepted', waiting: 'silent' }

let kafka: Awaited<ReturnType<typeof startKafka>>
let topicId = ''
let names = 0

/** The names of all errors in a response. One broker needs no election. */
function listErrors(value: unknown, key = ''): string[] {
  if (typeof value === 'number') return /errorCode$/i.test(key) && value !== 0 ? [errorName(value)] : []
  if (value === null || typeof value !== 'object' || value instanceof Uint8Array) return []
  return Object.entries(value)
    .flatMap(([own, part]) => listErrors(part, own))
    .filter((error) => error !== 'ELECTION_NOT_NEEDED')
}

/** Resolves to the response, or to undefined if the broker closes the connection. */
const exchange = (socket: Socket, frame: Uint8Array): Promise<Buffer | undefined> =>
  new Promise((resolve) => {
    let bytes = Buffer.alloc(0)
    socket.removeAllListeners('data').removeAllListeners('close')
    socket.on('close', () => resolve(undefined))
    socket.on('data', (chunk: Buffer) => {
      bytes = Buffer.concat([bytes, chunk])
      if (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE()) resolve(bytes)
    })
    socket.write(frame)
  })

async function send(socket: Socket, api: string, version: number, frame: Uint8Array, retries: RegExp[]) {
  for (let attempt = 0; ; attempt++) {
    const response = await exchange(socket, frame)
    if (!response) return undefined
    // ApiVersions refuses a version in v0.
    const isRefusal = api === 'ApiVersions' && response.readInt16BE(8) === 35
    const spec = { side: 'response', apiKey: getApi(api)!.apiKey, version: isRefusal ? 0 : version } as const
    const layout = decodeFrame(response, spec)
    // Most of these are error responses, and all must keep the rules for a response.
    expect(checkResponse(layout, decodeFrame(frame))).toEqual([])
    const { body } = valueOf(layout) as { body: StructValue }
    if (attempt === MAX_RETRIES || !retries.some((pattern) => pattern.test(listErrors(body).join()))) return body
    await sleep(100)
  }
}

/** One connection for all that a case sends, because a share session ends with its connection. */
async function withCluster<T>(run: (cluster: Cluster, socket: Socket) => Promise<T>): Promise<T> {
  const [host, port] = kafka.addresses[0]!.split(':')
  const socket = connect({ port: Number(port), host, noDelay: true }).on('error', () => socket.destroy())
  const sendRequest: Cluster['request'] = async (api, version, body) => {
    const response = await send(socket, api, version, await encodeRequest(api, version, body), [TRANSIENT, NOT_YET])
    if (!response || listErrors(response).length > 0) throw new Error(`${api} failed: ${listErrors(response).join()}`)
    return response
  }
  try {
    return await run({ topicId, name: `case-${names++}`, request: sendRequest }, socket)
  } finally {
    socket.destroy()
  }
}

/** What the verdict says, and what the broker does: `accepted`, `closed`, `silent`, or its errors. */
const observe = ({ api, version, encode }: RuleCase, isBroken: boolean) =>
  withCluster(async (cluster, socket) => {
    const frame = await encode(cluster, isBroken)
    const { reaction, violations } = await judgeFrame(frame, { format: 'size+header+body', side: 'request' })
    const sent = send(socket, api, version, frame, isBroken ? [TRANSIENT] : [TRANSIENT, NOT_YET])
    const body = await (/silent|waiting/.test(reaction?.kind ?? '')
      ? Promise.race([sent, sleep(SILENCE_MS, null)])
      : sent)
    // The quorum is static, which a controller says only after it has validated the voter.
    const isStaticQuorum = (error: string): boolean => api.endsWith('RaftVoter') && error === 'UNSUPPORTED_VERSION'
    const errors = [...new Set(listErrors(body))].filter((error) => !isStaticQuorum(error))
    return {
      reaction,
      violations,
      actual: body === null ? ['silent'] : !body ? ['closed'] : errors.length > 0 ? errors : ['accepted'],
    }
  })

beforeAll(async () => {
  // Without an authorizer, no ACL is validated.
  const authorizer = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer'
  kafka = await startKafka({ settings: { 'authorizer.class.name': authorizer, 'super.users': 'User:ANONYMOUS' } })
  await withCluster(async ({ request: sendRequest }) => {
    const topics = [
      { name: TOPIC, numPartitions: 2, replicationFactor: 1, configs: [{ name: 'retention.ms', value: '-1' }] },
    ]
    topicId = ((await sendRequest('CreateTopics', 7, { topics, timeoutMs: 30_000 })).topics as StructValue[])[0]!
      .topicId as string
    const partitionData = [0, 1].map((index) => ({ index, records: [batch()] }))
    await sendRequest('Produce', 9, { acks: 1, topicData: [{ name: TOPIC, partitionData }] })
    // Each coordinator's topic is created at the first lookup.
    for (const keyType of [0, 1, 2])
      await sendRequest('FindCoordinator', 6, { keyType, coordinatorKeys: [`a:${topicId}:0`] })
  })
}, TIMEOUT_MS)

afterAll(() => kafka.stop(), TIMEOUT_MS)

describe.concurrent('a broker reacts as the verdict says', { timeout: CASE_TIMEOUT_MS }, () => {
  it.for([...listRuleCases(), ...listFrameCases(), OVERSIZED_CASE].map((one) => [one.title, one] as const))(
    '%s',
    async ([, one]) => {
      expect(await observe(one, false), 'the sound twin').toEqual({
        reaction: undefined,
        violations: [],
        actual: ['accepted'],
      })
      const { violations, actual, ...verdict } = await observe(one, true)
      // The broker has the default of every limit.
      const reaction = verdict.reaction ?? violations[0]?.byDefault?.reaction
      // The rule says that brokers may reject it, and one with default settings does.
      if (!reaction && violations.length > 0) return expect(actual).not.toEqual(['accepted'])
      const { kind, error, otherError } = reaction ?? {}
      const expected = kind === 'error' ? [error, otherError] : [OBSERVED_AS[kind ?? ''] ?? kind]
      expect(expected, actual.join()).toEqual(expect.arrayContaining(actual))
    },
  )
})
