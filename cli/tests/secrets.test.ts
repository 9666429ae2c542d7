/** Sends each kind of secret through each output of CLI, tap, page and library, and searches for it as text, hex and base64. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { ConversationReader } from '../../app/workers/conversation/conversation-reader.ts'
import {
  CONVERSATION_FORMATS,
  decodeAs,
  encodeFrame,
  encodeRecords,
  fieldLines,
  FrameList,
  framePicture,
  getApi,
  layoutToText,
  markdownTable,
  maskFrame,
  maskSecrets,
  PcapngWriter,
  PICTURE_LOOKS,
  pictureToSvg,
  readConversation,
  SIDES,
  specOf,
  utf8Encode,
  type Value,
} from '../../codec/index.ts'
import { chunksOf } from '../../codec/testdata/traffic/found-frames.ts'
import { listFolder } from '../process/folders.ts'
import { runWith } from '../testing/fake-io.ts'
import { TappedConversation } from '../tap/tapped-conversation.ts'

/** Also in the captures of the folder, which were made for these tests. */
const SECRET = 'Pw7testQz9abcdefX'
const FOLDER = 'codec/testdata/captures/secrets'

/** Looks for the start of the secret, at every alignment of base64. */
function leaks(output: string | Uint8Array): boolean {
  const text = Buffer.from(output)
    .toString('latin1')
    .replace(/<[^<>]*>(?=[\da-f]{2}|<)|\s/g, (part) => (part.includes('Pw7') ? part : ''))
  const part = (start: number, length: number): Buffer => Buffer.from(SECRET.slice(start, start + length))
  const forms = [
    part(0, 4).toString(),
    part(0, 4).toString('hex'),
    ...[0, 1, 2].map((at) => part(at, 6).toString('base64')),
  ]
  return forms.some((form) => text.includes(form))
}

type Body = Record<string, Value>

function capture(api: string, version: number, request: Body, response: Body = {}): Uint8Array {
  const writer = new PcapngWriter()
  const { apiKey } = getApi(api)!
  const packets = SIDES.map((side, i) => {
    const header = { correlationId: 1, ...(i === 0 && { clientId: 'app' }) }
    const bytes = encodeFrame({ side, apiKey, version, header, body: i === 0 ? request : response })
    return writer.frame({ index: 0, names: ['', ''] }, i === 1, 1e15 + i, bytes)
  })
  return new Uint8Array(Buffer.concat([writer.head, ...packets]))
}

const login = (request: string, response = ''): Uint8Array =>
  capture('SaslAuthenticate', 2, { authBytes: utf8Encode(request) }, { authBytes: utf8Encode(response) })
const config = (name: string): Uint8Array =>
  capture('AlterConfigs', 1, {
    resources: [{ resourceType: 4, resourceName: '1', configs: [{ name, value: SECRET }] }],
  })

const LZ4 = 3
async function fetched(topic: Body, key: string, value: unknown, attributes = 0): Promise<Uint8Array> {
  const records = await encodeRecords([
    { attributes, records: [{ key: utf8Encode(key), value: utf8Encode(JSON.stringify(value)) }] },
  ])
  return capture('Fetch', 'topicId' in topic ? 13 : 12, {}, { responses: [{ ...topic, partitions: [{ records }] }] })
}

const KINDS: Record<string, Uint8Array> = {
  ...Object.fromEntries(listFolder(FOLDER).map((name) => [name, new Uint8Array(readFileSync(`${FOLDER}/${name}`))])),
  OAUTHBEARER: login(`n,,\x01auth=Bearer ${SECRET}\x01\x01`),
  'AWS IAM': login(`{"x-amz-signature":"${SECRET}"}`),
  'SCRAM salt': login('n,,n=app,r=abc', `r=abcdef,s=${SECRET},i=4096`),
  'SCRAM proof': login(`c=biws,r=abcdef,p=${SECRET}`),
  'SCRAM server signature': login('c=biws,r=abcdef,p=AAAA', `v=${SECRET}`),
  'SCRAM credential': capture('AlterUserScramCredentials', 0, { upsertions: [{ saltedPassword: utf8Encode(SECRET) }] }),
  'delegation token': capture('RenewDelegationToken', 2, { hmac: utf8Encode(SECRET) }),
  JAAS: config('sasl.jaas.config'),
  'API key': config('metrics.api_key'),
  'task, by topic id': await fetched({ topicId: 'b3JkZXJzb3JkZXJzb3JkZQ' }, 'task-db-0', {
    properties: { 'connection.url': `postgres://app:${SECRET}@db` },
  }),
  'session key': await fetched({ topic: 'connect-configs' }, 'session-key', { key: SECRET }),
  'compressed connector': await fetched(
    { topic: 'docker-connect-configs' },
    'connector-db',
    { properties: { password: SECRET } },
    LZ4,
  ),
}

async function read(file: Uint8Array) {
  const list = new FrameList()
  const frames: Uint8Array[] = []
  await readConversation({ name: '', chunks: chunksOf(file, 1 << 20) }, list, {
    sink: (_, bytes) => frames.push(bytes.slice()),
  })
  return { list, frames }
}

describe.each(Object.entries(KINDS))('%s', (kind, file) => {
  const clearLines = async (): Promise<string> => (await runWith(['frames', '-f', 'jsonl', '--show-secrets'], file)).out

  it('is masked by frames and Save unless asked for, and is not stored', async () => {
    let hasSecrets = false
    const page = new ConversationReader((reply) => {
      if ('state' in reply) ({ hasSecrets } = reply.state)
    })
    await page.open([new File([new Uint8Array(file)], 'trace.pcap')], '')
    expect(hasSecrets).toBe(true)
    for (const format of CONVERSATION_FORMATS)
      for (const show of [false, true]) {
        const { bytes } = await runWith(['frames', '-f', format, ...(show ? ['--show-secrets'] : [])], file)
        expect(leaks(bytes), format).toBe(show && format !== 'text')
        if (format === 'text') continue
        const saved = Buffer.from(await (await page.export(format, undefined, show)).arrayBuffer())
        expect(saved.toString('latin1'), format).toBe(Buffer.from(bytes).toString('latin1'))
      }
  })

  it('is masked by decode', async () => {
    const lines = await clearLines()
    for (const format of ['tree', 'hex', 'markdown', 'json', 'jsonl']) {
      const { out, notes } = await runWith(['decode', '-f', format], lines)
      expect(out, notes).not.toBe('')
      expect(leaks(out + notes), format).toBe(false)
    }
  })

  it('is masked by the library, in pictures and in the bytes of links', async () => {
    const { list, frames } = await read(file)
    for (const [index, bytes] of frames.entries()) {
      const layout = decodeAs(bytes, specOf(list, index))
      const outputs = [
        maskSecrets(layout),
        layoutToText(layout),
        ...fieldLines(layout),
        ...markdownTable(layout),
        ...PICTURE_LOOKS.map((look) => pictureToSvg(framePicture(layout, { look }))),
      ]
      expect(outputs.filter(leaks)).toEqual([])
    }
  })

  it('is masked in what the tap keeps for all its outputs', async () => {
    const { list, frames } = await read(file)
    const tap = new TappedConversation({ keep: 1 << 20, showSecrets: false, note: () => undefined })
    const watcher = tap.connected({ client: '192.0.2.1:40000', broker: '192.0.2.2:9092' })
    for (const [index, bytes] of frames.entries()) watcher.bytes(list.isResponse(index), bytes)
    expect(frames.map((_, index) => leaks(tap.buffer.bytes(index)))).toEqual(frames.map(() => false))
  })

  it('is masked wherever its frame is truncated', async () => {
    const { list, frames } = await read(file)
    const index = frames.findIndex(leaks)
    const bytes = frames[index]!
    const ends = Array.from(bytes.keys()).filter((end) => leaks(bytes.subarray(0, end)))
    expect(ends.length).toBeGreaterThan(0)
    expect(ends.filter((end) => leaks(maskFrame(list, index, bytes.subarray(0, end))))).toEqual([])
  })

  // A token without a header has no JSON.
  if (!kind.startsWith('bare-token'))
    it('makes encode warn when it was masked', { tags: 'landing' }, async () => {
      for (const show of [false, true]) {
        const { out } = await runWith(['decode', '-f', 'json', ...(show ? ['--show-secrets'] : [])], await clearLines())
        const { bytes, notes } = await runWith(['encode', '--to', 'raw'], out)
        expect([leaks(bytes), notes.includes('has masked secrets')], notes).toEqual([show, !show])
      }
    })
})

it('leaves the records of applications alone', async () => {
  const file = await fetched({ topic: 'maps' }, 'place-1', { properties: { key: SECRET } })
  expect(leaks((await runWith(['frames', '-f', 'raw'], file)).bytes)).toBe(true)
})
