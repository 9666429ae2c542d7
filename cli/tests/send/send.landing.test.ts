import type { Socket } from 'node:net'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { encodeRecords, type StructValue, utf8Encode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'
import type { Io } from '../../process/io.ts'
import { parseBrokerAddress } from '../../broker/broker-address.ts'
import { TappedConversation } from '../../tap/tapped-conversation.ts'
import { requestOf, type ScriptedBroker, startScriptedBroker } from '../../testing/scripted-broker.ts'
import { Sender } from '../../broker/sender.ts'

let broker: ScriptedBroker
beforeEach(async () => void (broker = await startScriptedBroker()))
afterEach(() => broker.close())

const send = (input: string | Uint8Array, flags = '', io: Partial<Io> = {}) =>
  runWith(['send', '--bootstrap-server', broker.address, ...(flags.match(/\S+/g) ?? [])], input, {
    stopped: () => new Promise(() => undefined),
    ...io,
  })
const convert = async (command: string, bytes: Uint8Array) => (await runWith(command.split(' '), bytes)).out
const closeConnection = (socket: Socket) => void socket.end()

const REQUEST = requestOf('DescribeGroups', 5, { groups: ['billing'] })
const withSize = (change: number) => Buffer.from(REQUEST.with(3, REQUEST[3]! + change))
const HEADER = '--api DescribeGroups --version 5 --client-id test --correlation-id 5'

describe('the input', () => {
  it.each<[string, () => string | Uint8Array | Promise<string | Uint8Array>, string?]>([
    ['raw bytes', () => REQUEST],
    ['gzipped hex', () => gzipSync(REQUEST.toString('hex'))],
    ['base64 in UTF-16', () => Buffer.from(`\ufeff${REQUEST.toString('base64')}\r\n`, 'utf16le')],
    ['a Buffer as JSON', () => JSON.stringify(REQUEST)],
    ['the JSON of decode', () => convert('decode -f json', REQUEST)],
    ['the JSON Lines of frames', () => convert('frames -f jsonl', REQUEST)],
    ['a capture', async () => (await runWith(['frames', '-f', 'pcapng'], REQUEST)).bytes],
    ['a JSON body', () => '{"groups": ["billing"], "includeAuthorizedOperations": false}', HEADER],
    ['bytes without size', () => REQUEST.subarray(4), '--layout header+body'],
    ['the bytes of a body', () => REQUEST.subarray(19).toString('hex'), `--layout body ${HEADER}`],
  ])('can be %s', async (_, input, flags) => {
    const { status, out, notes } = await send(await input(), flags)
    expect(notes).toContain(`${broker.address} responded in`)
    expect([status, broker.received]).toEqual([0, [REQUEST]])
    expect(out).toMatch(/^DescribeGroups response v5, correlation id 5/)
  })

  it('can be a SASL token without a header, whose reply has none either', async () => {
    const token = Buffer.from('\0\0\0\x10\0alice\0secret123', 'latin1')
    broker.respond = (socket) => void socket.write(Buffer.alloc(4))
    const { status, out, notes } = await send(token, '--allow-writes')
    expect([status, broker.received]).toEqual([0, [token]])
    expect(notes).toMatch(/responded in [^.]*\.?\d* .?s\.$/)
    expect(out).toMatch(/^SASL message/)
    expect(out).not.toMatch(/error|malformed/i)
  })

  it('is not sent if its JSON is not UTF-8', async () => {
    const { status, notes } = await send(Buffer.from('{\n"groups": ["café"]}', 'latin1'), HEADER)
    expect([status, broker.received]).toEqual([1, []])
    expect(notes).toContain('Line 2 is not valid UTF-8')
  })

  it('is not sent if an option or an edit contradicts its recorded bytes', async () => {
    const edited = (await convert('frames -f jsonl', REQUEST)).replace('"version":5', '"version":4')
    const outcomes = [await send(REQUEST, '--version 4'), await send(REQUEST, '--api Metadata'), await send(edited)]
    expect([outcomes.map(({ status }) => status), broker.received]).toEqual([[2, 2, 2], []])
    expect((await send(REQUEST, '--api DescribeGroups --version 5')).status).toBe(0)
  })

  it('is the edited body of decoded JSON, and otherwise its exact bytes', async () => {
    const oddBoolean = Buffer.from(REQUEST.with(-2, 2))
    await send(await convert('decode -f jsonl', oddBoolean), '--allow-writes')
    await send((await convert('decode -f jsonl', REQUEST)).replace('["billing"]', '["audit"]'))
    expect(broker.received).toEqual([oddBoolean, requestOf('DescribeGroups', 5, { groups: ['audit'] })])
  })

  it.each(['0000000a0012000000000005000474657374', '0012000000000005000474657374'])(
    'keeps the wrong or missing size of %s in decoded JSON',
    async (hex) => {
      const bytes = Buffer.from(hex, 'hex')
      broker.respond = closeConnection
      await send(await convert('decode -f json', utf8Encode(hex)), '--allow-writes')
      expect(broker.received).toEqual([bytes])
    },
  )

  it('says that an edit of the nodes is not sent', async () => {
    const json = await convert('decode -f jsonl', REQUEST)
    expect((await send(json)).notes).not.toContain('"nodes"')
    const { notes } = await send(json.replace('"value":"billing"', '"value":"orders"'))
    expect(notes).toContain('"nodes" differ at body.Groups[0]. Edits to "nodes" are not applied.')
    expect(broker.received).toEqual([REQUEST, REQUEST])
  })

  it('is the edited hex of decoded JSON, with or without nodes', async () => {
    const [edited, longer] = ['billong', 'accounting'].map((group) =>
      requestOf('DescribeGroups', 5, { groups: [group] }),
    )
    const frame = JSON.parse(await convert('decode -f jsonl', REQUEST)) as object
    for (const bytes of [edited!, longer!])
      for (const rest of [{}, { nodes: undefined }]) {
        const { notes } = await send(JSON.stringify({ ...frame, ...rest, hex: bytes.toString('hex') }))
        expect([broker.received.splice(0), notes]).toEqual([[bytes], expect.stringContaining('"hex" was edited')])
      }
  })

  it('is the edited body if one replacement has changed the nodes too', async () => {
    await send((await convert('decode -f jsonl', REQUEST)).replaceAll('billing', 'billong'))
    expect(broker.received).toEqual([requestOf('DescribeGroups', 5, { groups: ['billong'] })])
  })

  it('keeps its connections apart', async () => {
    const sockets: Socket[] = []
    broker.respond = (socket) => {
      sockets.push(socket)
      return {}
    }
    const line = JSON.parse(await convert('frames -f jsonl', REQUEST)) as object
    await send([0, 1, 0].map((stream) => JSON.stringify({ ...line, stream })).join('\n'))
    expect(sockets.map((socket) => sockets.indexOf(socket))).toEqual([0, 1, 0])
  })

  it('can have responses, which are skipped', async () => {
    const { hex } = JSON.parse((await send(REQUEST, '-f jsonl')).out) as { hex: string }
    const { notes, out } = await send(Buffer.concat([REQUEST, Buffer.from(hex, 'hex'), REQUEST]), '-f json')
    expect(notes).toContain('Skipped 1 response')
    expect(JSON.parse(out)).toMatchObject({ frames: [{ hex }, { hex }] })
  })

  it('is refused as a whole if one request writes', async () => {
    const { status, notes } = await send(Buffer.concat([REQUEST, requestOf('DeleteTopics', 1)]))
    expect(notes).toContain('Request 2 of 2: DeleteTopics is not a read-only API')
    expect([status, broker.received, broker.lookups]).toEqual([1, [], []])
  })

  it.each(['decode -f json', 'decode -f hex', 'frames -f jsonl', 'frames -f raw'])(
    'is refused if %s has masked it',
    async (command) => {
      const login = requestOf('SaslAuthenticate', 1, { authBytes: utf8Encode('\0user\0password') })
      const { status, notes } = await send((await runWith(command.split(' '), login)).bytes, '--allow-writes')
      expect(notes).toContain('mask')
      expect([status, broker.received]).toEqual([1, []])
    },
  )
})

describe('a failure', () => {
  it.each([
    withSize(4),
    withSize(-3),
    Buffer.from(REQUEST.with(3, 8)),
    Buffer.concat([REQUEST, Buffer.alloc(2)]),
    Buffer.from('0000000f0912000000000001000568656c6c6f', 'hex'),
    REQUEST.subarray(4),
    Buffer.from(REQUEST.with(4, 9)),
  ])('of broken request %# comes with a diagnosis', async (bytes) => {
    broker.respond = closeConnection
    const { status, notes } = await send(bytes, '--allow-writes')
    expect(notes).toContain('closed the connection without a response. Likely cause: ')
    expect([status, broker.received]).toEqual([1, [bytes]])
  })

  it('with only a possible cause does not call it likely', async () => {
    broker.respond = closeConnection
    const bytes = Buffer.from(REQUEST.with(20, 99))
    const { status, notes } = await send(bytes, '--allow-writes')
    expect(notes).toContain('closed the connection without a response. One of several possible causes: ')
    expect([status, broker.received]).toEqual([1, [bytes]])
  })

  it('names an unsupported version, and stops the requests after it', async () => {
    broker.respond = closeConnection
    const { notes } = await send(Buffer.concat([requestOf('Metadata', 13), REQUEST]))
    expect(notes).toContain('it supports Metadata v0-12, not v13.\nNot sent: 1 further request.')
    expect(broker.received).toHaveLength(1)
  })

  it.each([
    ['', 'may require SASL'],
    ['000000100000', 'truncated response (6 of 20 bytes)'],
    ['15030300020250', 'expects TLS'],
    ['485454502f312e31', 'responds with HTTP'],
    ['7000000000000000', 'over the limit of 128 MiB'],
  ])('explains the reply "%s"', async (hex, message) => {
    broker.respond = (socket) => void socket.end(hex, 'hex')
    const { status, notes } = await send(REQUEST)
    expect([status, notes]).toEqual([1, expect.stringContaining(message)])
  })

  it('can be a timeout of the response or of connecting', async () => {
    const options = { broker: parseBrokerAddress(broker.address), allowsWrites: false, timeoutMs: 1e6 }
    const [sender, { signal }] = [new Sender(options), new AbortController()]
    await sender.send(REQUEST, undefined, signal)
    // Only once connected, which can take longer on a slow machine.
    options.timeoutMs = 20
    broker.respond = () => undefined
    expect((await sender.send(REQUEST, undefined, signal)).message).toContain(
      'Timed out after 0.02 s without a response',
    )
    expect((await send(REQUEST, '--tls --timeout 20ms')).notes).toMatch(/Cannot connect .* timed out after 0.02 s/)
  })

  it('can be Ctrl+C or a refused connection', async () => {
    const arrived = new Promise<void>((resolve) => {
      broker.respond = () => {
        resolve()
        return undefined
      }
    })
    expect((await send(REQUEST, '', { stopped: () => arrived })).notes).toContain(
      'Cancelled. The request was already sent',
    )
    await broker.close()
    expect((await send(REQUEST)).notes).toBe(`Not sent. Cannot connect to ${broker.address}: connection refused.`)
  })
})

it('expects no response to acks=0, and explains a close', async () => {
  const produce = requestOf('Produce', 9, { acks: 0 })
  broker.respond = () => undefined
  const { status, out, notes } = await send(produce, '--allow-writes')
  expect([status, out, notes]).toEqual([0, '', expect.stringContaining('With acks=0 there is no response')])
  broker.respond = closeConnection
  const sender = new Sender({
    broker: parseBrokerAddress(broker.address),
    allowsWrites: true,
    timeoutMs: 1e6,
    silenceMs: 1e6,
  })
  expect((await sender.send(produce, undefined, new AbortController().signal)).message).toContain('Set Acks to 1')
})

it.each<{ days: number; attributes: number; partition: StructValue; warns: boolean }>([
  { days: 8, attributes: 0, partition: {}, warns: true },
  { days: 8, attributes: 1, partition: {}, warns: true },
  { days: 6, attributes: 0, partition: {}, warns: false },
  { days: 8, attributes: 0, partition: { logAppendTimeMs: 5n }, warns: false },
  { days: 8, attributes: 0, partition: { errorCode: 3 }, warns: false },
])('warns of retention only if old timestamps were stored: %#', async (sent) => {
  const baseTimestamp = BigInt(Date.now() - sent.days * 86_400_000)
  const records = await encodeRecords([
    { attributes: sent.attributes, baseTimestamp, records: [{ key: null, value: null }] },
  ])
  const produce = requestOf('Produce', 9, { acks: 1, topicData: [{ partitionData: [{ records }] }] })
  broker.respond = () => ({ responses: [{ partitionResponses: [sent.partition] }] })
  const { notes } = await send(produce, '--allow-writes')
  expect(notes).toContain('responded in')
  expect(notes.includes('retention can delete them')).toBe(sent.warns)
})

it.each([
  { version: 3, producerIds: [0n], errors: [0], warns: true },
  { version: 13, producerIds: [7n], errors: [0], warns: true },
  { version: 9, producerIds: [-1n], errors: [0], warns: false },
  { version: 9, producerIds: [7n], errors: [45], warns: false },
  { version: 9, producerIds: [-1n, 7n], errors: [3, 0], warns: true },
  { version: 9, producerIds: [-1n, 7n], errors: [0, 3], warns: false },
])('warns of a retry only if a batch with a producer id was accepted: %#', async (sent) => {
  const partitionData = await Promise.all(
    sent.producerIds.map(async (producerId, index) => ({
      index,
      records: await encodeRecords([{ producerId, attributes: 1, records: [{ key: null, value: null }] }]),
    })),
  )
  const partitionResponses = sent.errors.map((errorCode, index) => ({ index, errorCode })).reverse()
  broker.respond = () => ({ responses: [{ partitionResponses }] })
  const { notes } = await send(
    requestOf('Produce', sent.version, { acks: -1, topicData: [{ partitionData }] }),
    '--allow-writes',
  )
  expect(notes).toContain('responded in')
  expect(notes.includes('may not have been stored')).toBe(sent.warns)
})

it('offers the coordinator without retrying, and knows only the nodes of the metadata', async () => {
  broker.respond = () => ({ groups: [{ groupId: 'billing', errorCode: 16 }] })
  expect((await send(REQUEST)).notes).toMatch(/NOT_COORDINATOR. The coordinator of "billing" is node 7 .* --node 7/)
  expect((await send(REQUEST, '--node 8')).notes).toContain('The cluster has no node 8, only 7')
  expect(broker.received).toHaveLength(1)
})

it('records the latency that it reports', async () => {
  const conversation = new TappedConversation({ keep: 1e6, showSecrets: false, note: () => undefined })
  const sender = new Sender(
    { broker: parseBrokerAddress(broker.address), allowsWrites: false, timeoutMs: 1e6 },
    conversation,
  )
  const { response } = await sender.send(REQUEST, undefined, new AbortController().signal)
  sender.close()
  const { list } = conversation
  expect(Math.abs(list.time(1) - list.time(0) - response!.latencyMs * 1000)).toBeLessThan(2)
})

it('keeps its notes and status out of the JSON on a terminal', async () => {
  let screen = ''
  const print = (text: unknown) => void (screen += String(text))
  await send(Buffer.concat([REQUEST, REQUEST]), '-f json', {
    write: (text) => {
      print(text)
      return Promise.resolve()
    },
    note: print,
    status: print,
  })
  const [json, ...notes] = screen.split(/Request \d of 2: /)
  expect(JSON.parse(json!)).toMatchObject({ frames: { length: 2 } })
  expect(notes).toHaveLength(2)
})

it('says what to do about the topic id of an example', async () => {
  broker.respond = () => ({ responses: [{ partitions: [{ errorCode: 100 }] }] })
  expect((await send(requestOf('Fetch', 13))).notes).toContain('UNKNOWN_TOPIC_ID. Topic ids differ between clusters')
})
