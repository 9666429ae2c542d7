import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeFrame, type Side, type StructValue } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

/** Heartbeat requests of client "a", and their responses. */
const V0 = '00000015000c0000000000070001610001670000000100016d'
const V3 = '00000017000c0003000000070001610001670000000100016dffff'
const STATIC_V3 = '00000018000c0003000000070001610001670000000100016d000169'
const [RESPONSE_V0, RESPONSE_V3] = ['0000000600000007001b', '0000000a0000000700000000001b']
const API_VERSIONS = '0000000b0012000000000008000161'

const list = async (command: string, ...frames: string[]): Promise<string> =>
  (await runWith([command, '-f', 'jsonl'], frames.join('\n'))).out
const encode = (json: string, ...options: string[]) => runWith(['encode', ...options], json)

const frameOf = (side: Side, apiKey: number, version: number, body: StructValue): string =>
  Buffer.from(encodeFrame({ side, apiKey, version, body })).toString('hex')

it('encode takes a body that was edited for another version as it is', async () => {
  const frame = JSON.parse(await list('decode', V0)) as { body: object }
  const edited = JSON.stringify({ ...frame, body: { ...frame.body, groupInstanceId: 'i' } })
  expect((await encode(edited, '--version', '3')).out).toBe(`${STATIC_V3}\n`)
})

describe.each(['frames', 'decode'])('encode with the JSON of %s', (command) => {
  it('applies the options of the header, the side and the layout', async () => {
    const json = await list(command, V0, RESPONSE_V0)
    expect((await encode(json, '--client-id', 'xy', '--correlation-id', '9')).out).toBe(
      '00000016000c000000000009000278790001670000000100016d\n0000000600000009001b\n',
    )
    expect((await encode(json, '--side', 'response', '--layout', 'body')).out).toBe('001b\n')
  })

  it('converts in both directions', async () => {
    expect((await encode(await list(command, V0, RESPONSE_V0), '--version', '3')).out).toBe(`${V3}\n${RESPONSE_V3}\n`)
    expect((await encode(await list(command, V3, RESPONSE_V3), '--version', '0')).out).toBe(`${V0}\n${RESPONSE_V0}\n`)
  })

  it('keeps the meaning of a body that also fits the other version', async () => {
    const all = await encode(await list(command, frameOf('request', 3, 0, { topics: [] })), '--version', '1')
    expect(all.out).toBe(`${frameOf('request', 3, 1, { topics: null })}\n`)
    expect(all.notes).toContain('Topics in Metadata request v1 is derived from the empty array')
    const none = await encode(await list(command, frameOf('request', 3, 1, { topics: [] })), '--version', '0')
    expect(none).toMatchObject({ status: 1, out: '' })

    const partitions = [{ partitionIndex: 0, committedOffset: -1n, errorCode: 16 }]
    const json = await list(
      command,
      frameOf('request', 9, 1, { groupId: 'g', topics: [{ name: 't', partitionIndexes: [0] }] }),
      frameOf('response', 9, 1, { topics: [{ name: 't', partitions }] }),
    )
    const { out, notes } = await encode(json, '--version', '5', '--side', 'response')
    expect(out).toBe(`${frameOf('response', 9, 5, { errorCode: 16 })}\n`)
    expect(notes).toContain('ErrorCode in OffsetFetch response v5 is derived from the partitions, which it replaces.')
  })

  it('lets a response repeat its own request', async () => {
    const coordinator = { nodeId: 1, host: 'k', port: 9092 }
    const exchange = (key: string) => [frameOf('request', 10, 3, { key }), frameOf('response', 10, 3, coordinator)]
    const answer = (key: string) => frameOf('response', 10, 4, { coordinators: [{ key, ...coordinator }] })
    const json = await list(command, ...exchange('billing'), ...exchange('audit'))
    const { out, notes } = await encode(json, '--version', '4', '--side', 'response')
    expect(out).toBe(`${answer('billing')}\n${answer('audit')}\n`)
    expect(notes).toContain('Key in FindCoordinator response v4 repeats the request.')

    const [first, response, second] = json.split('\n')
    const unclear = await encode([first, second, response].join('\n'), '--version', '4', '--side', 'response')
    expect(unclear.out).toBe(`${answer('')}\n`)
    expect(unclear.notes).toContain('also has Key, which gets its default.')
  })

  it.each(command === 'frames' ? [0, 2] : [0])('leaves the refusal of ApiVersions v%i in v0', async (version) => {
    const refusal = frameOf('response', 18, 0, { errorCode: 35 })
    const json = await list(command, frameOf('request', 18, version, {}), refusal)
    expect((await encode(json, '--version', '3', '--side', 'response')).out).toBe(`${refusal}\n`)
  })

  it('refuses to lose a value, or to convert several APIs', async () => {
    const lossy = await encode(await list(command, STATIC_V3), '--version', '2')
    expect(lossy).toMatchObject({ status: 1, out: '' })
    expect(lossy.notes).toContain('would lose .body.groupInstanceId')
    expect(await encode(await list(command, V0, API_VERSIONS), '--version', '1')).toMatchObject({ status: 2, out: '' })
  })

  it('applies an edited version silently', async () => {
    const json = (await list(command, V0)).replace('"version":0', '"version":1')
    expect(await encode(json)).toMatchObject({ out: `${V0.replace('000c0000', '000c0001')}\n`, notes: '' })
  })
})

it('applies the edited version of a line that has problems', async () => {
  const line = JSON.parse(await list('frames', V0)) as object
  const json = JSON.stringify({ ...line, version: 1, problems: ['The group is not known.'] })
  expect((await encode(json)).out).toBe(`${V0.replace('000c0000', '000c0001')}\n`)
})

it('converts a listed response with its edited request', async () => {
  const json = (await list('frames', V0, RESPONSE_V0)).replaceAll('"version":0', '"version":3')
  expect((await encode(json)).out).toBe(`${V3}\n${RESPONSE_V3}\n`)
})

it.each([
  ['"requestApiVersion":0', '"requestApiVersion":1'],
  ['"requestApiKey":12', '"requestApiKey":13'],
  ['"correlationId":7', '"correlationId":"9"'],
])('refuses a header with %s changed to %s', async (from, to) => {
  expect(await encode((await list('decode', V0)).replace(from, to))).toMatchObject({ status: 1, out: '' })
})

it.each(['decode', 'frames', 'picture'])('%s says that it reads the hex of an edited frame', async (command) => {
  const json = await list('decode', V0)
  const notesFor = async (text: string) => (await runWith([command], text)).notes
  for (const [from, to] of [
    ['"groupId":"g"', '"groupId":"h"'],
    ['"groupId":"g"', '"groupId":7'],
    ['"clientId":"a"', '"clientId":"b"'],
  ] as const)
    expect(await notesFor(json.replace(from, to))).toContain('"hex" was read')
  const withHeaderTag = '00000019000c000400000007000161 010501ff 026700000001026d0000'
  for (const untouched of [json, json.replace(/"header":\{.*?\},/, ''), await list('decode', withHeaderTag)])
    expect(await notesFor(untouched)).toBe('')
})

it('sets the correlation id of a response without its request', async () => {
  const json = JSON.stringify({ dir: 'response', apiKey: null, version: null, hex: RESPONSE_V0 })
  expect((await encode(json, '--correlation-id', '9')).out).toBe('0000000600000009001b\n')
})

it('says that an edited client id of a listed frame is not applied', async () => {
  const { out, notes } = await encode((await list('frames', V0)).replace('"clientId":"a"', '"clientId":"b"'))
  expect(out).toBe(`${V0}\n`)
  expect(notes).toContain('--client-id')
})

it('writes the untouched frames of a capture exactly, and silently', async () => {
  const capture = readFileSync(new URL('../../../public/captures/samples/first-steps.pcap', import.meta.url))
  const { out: json } = await runWith(['frames', '-f', 'jsonl'], capture)
  expect(await encode(json)).toMatchObject({ out: `${json.match(/(?<="hex":")\w+/g)!.join('\n')}\n`, notes: '' })
})

it.each([
  ['frames --filter Fetch --filter Heartbeat', 'only the last one counts'],
  ['frames -f mermaid --show-secrets', 'masks secrets'],
  ['decode -f json --explain', 'only to the tree'],
  ['schema FetchRequest --side response', 'is not a response'],
])('says which option of "%s" has no effect', async (line, note) => {
  expect((await runWith(line.split(' '), V0)).notes).toContain(note)
})

describe('encode --version and the rules of brokers', () => {
  const partitions = [{ partitionIndex: 0, timestamp: -3 }]

  it.each([
    ['0000001b000e0003000000010001630001670000000100016dffff00000000', 5, '.body.protocol'],
    ['0000000b0012000200000001000163', 3, '.body.clientSoftwareName'],
    [
      frameOf('request', 68, 0, {
        groupId: 'g',
        rebalanceTimeoutMs: 1,
        subscribedTopicNames: ['a'],
        topicPartitions: [],
      }),
      1,
      '.body.memberId',
    ],
    [frameOf('request', 2, 7, { replicaId: -1, topics: [{ name: 'a', partitions }] }), 6, '.timestamp'],
  ])('refuses %s as v%i, and names %s', async (hex, version, field) => {
    const { status, out, notes } = await encode(await list('decode', hex), '--version', String(version))
    expect([status, out]).toEqual([1, ''])
    expect(notes).toContain(field)
  })

  it('converts a request that was rejected before', async () => {
    const unnamed = frameOf('request', 18, 3, { clientSoftwareName: '', clientSoftwareVersion: '' })
    expect((await encode(await list('decode', unnamed), '--version', '4')).status).toBe(0)
  })

  it('keeps the success of UpdateFeatures', async () => {
    const featureUpdates = [{ feature: 'metadata.version', maxVersionLevel: 20, upgradeType: 1 }]
    const json = await list('frames', frameOf('request', 57, 2, { featureUpdates }), frameOf('response', 57, 2, {}))
    const results = [{ feature: 'metadata.version', errorCode: 0, errorMessage: null }]
    expect((await encode(json, '--version', '1')).out.split('\n')[1]).toBe(frameOf('response', 57, 1, { results }))
  })
})
