import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import {
  decodeAs,
  encodeFrame,
  encodeMessage,
  encodeRecords,
  findFrameSecrets,
  FrameList,
  getApi,
  getMessage,
  maskFrame,
  readConversation,
  secretsIn,
  specOf,
  utf8Encode,
} from '../index.ts'
import type { Side, Value } from '../index.ts'
import { bytesOf, messageVectors, nameOf } from '../testdata/fixtures.ts'
import { sweep } from '../testdata/levels.ts'
import { chunksOf } from '../testdata/traffic/found-frames.ts'

const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')

/** Masks a frame that is alone in its list. */
function masked(bytes: Uint8Array, side: Side, apiKey: number, version: number): Uint8Array {
  const list = new FrameList()
  const connection = list.connect().index
  const index = list.add({
    ...{ connection, isResponse: side === 'response', isComplete: true, time: 0, size: bytes.length },
    ...{ apiKey, version, correlationId: 0, place: 0, mark: 0 },
  })
  const result = maskFrame(list, index, bytes)
  if (findFrameSecrets(list, index, bytes).length > 0) expect(result).not.toBe(bytes)
  return result
}

function frameOf(name: string, side: Side, version: number, body: Record<string, Value>): [Uint8Array, Uint8Array] {
  const { apiKey } = getApi(name)!
  const bytes = encodeFrame({ side, apiKey, version, header: { correlationId: 1 }, body })
  return [bytes, masked(bytes, side, apiKey, version)]
}

describe('a masked frame', () => {
  it('has asterisks exactly where a secret is found when every frame is read row by row', { tags: 'landing' }, () => {
    let count = 0
    const wrong: string[] = []
    for (const vector of sweep(messageVectors(), {
      always: ({ message }) => /Sasl|Scram|Token|Configs/.test(message),
    })) {
      const { type, apiKey, version, frame } = vector
      if (frame === undefined || (type !== 'request' && type !== 'response')) continue
      const bytes = bytesOf(frame)
      const expected = bytes.slice()
      const layout = decodeAs(bytes, { format: 'size+header+body', side: type, apiKey: apiKey!, version })
      for (const { start, end } of secretsIn(layout)) expected.fill(0x2a, start, end)
      if (textOf(masked(bytes, type, apiKey!, version)) !== textOf(expected)) wrong.push(nameOf(vector))
      if (textOf(bytes) !== textOf(expected)) count++
    }
    expect(wrong).toEqual([])
    expect(count).toBeGreaterThan(20)
  })

  it.each([
    ['sasl-authenticate', /p=[\w+/=]{20}|\0alice\0alice-secret/],
    ['sasl-raw-tokens', /p=[\w+/=]{20}|\0alice\0alice-secret/],
  ])('has no password of the real logins in %s, and has the same rows', { tags: 'landing' }, async (name, secret) => {
    const file = gunzipSync(readFileSync(new URL(`../testdata/captures/${name}.pcap.gz`, import.meta.url)))
    const list = new FrameList()
    const texts = { before: '', after: '' }
    await readConversation({ name, chunks: chunksOf(new Uint8Array(file), 1 << 20) }, list, {
      sink: (index, bytes) => {
        const result = maskFrame(list, index, bytes)
        texts.before += textOf(bytes)
        texts.after += textOf(result)
        const rows = [bytes, result].map((each) => decodeAs(each, specOf(list, index, each)).rowCount)
        expect(rows[1]).toBe(rows[0])
      },
    })
    expect(texts.before).toMatch(secret)
    expect(texts.after).not.toMatch(secret)
    expect(texts.after).toHaveLength(texts.before.length)
  })

  it('has no keys of users from the metadata log, also if its records are compressed', async () => {
    const record = { name: 'alice', mechanism: 1, iterations: 4096 }
    const keys = { salt: utf8Encode('the-salt'), storedKey: utf8Encode('the-key'), serverKey: utf8Encode('server') }
    const content = encodeMessage(getMessage('UserScramCredentialRecord'), 0, { ...record, ...keys })
    const value = Uint8Array.of(1, 11, 0, ...content)
    for (const attributes of [0, 1]) {
      const records = await encodeRecords([{ attributes, records: [{ key: null, value }] }])
      for (const [version, topic] of [
        [12, { topic: '__cluster_metadata' }],
        [17, { topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' }],
      ] as const) {
        const body = { responses: [{ ...topic, partitions: [{ partitionIndex: 0, highWatermark: 1n, records }] }] }
        const [bytes, result] = frameOf('Fetch', 'response', version, body)
        expect(textOf(bytes).includes('the-key')).toBe(attributes === 0)
        const at = textOf(bytes).indexOf(textOf(records))
        const [before, after] = [bytes, result].map((each) => each.subarray(at, at + records.length))
        expect(textOf(after!)).not.toBe(textOf(before!))
        expect(textOf(after!)).not.toContain('the-key')
      }
    }
  })

  it('has no key of a token in a response whose request is not known', () => {
    const hmac = utf8Encode('a key that nobody should see')
    const body = { principalType: 'User', principalName: 'anna', tokenId: 'token-1', hmac }
    const { apiKey, versions } = getApi('CreateDelegationToken')!
    const bytes = encodeFrame({ side: 'response', apiKey, version: versions.hi, header: { correlationId: 1 }, body })
    expect(textOf(masked(bytes, 'response', -1, -1))).not.toContain('nobody should see')
  })

  it('has no passwords in a request that an Envelope carries', () => {
    const upsertions = [{ name: 'alice', mechanism: 1, salt: utf8Encode('salt'), saltedPassword: utf8Encode('secret') }]
    const [inner] = frameOf('AlterUserScramCredentials', 'request', 0, { upsertions })
    const body = { requestData: inner.slice(4), clientHostAddress: Uint8Array.of(1, 2, 3, 4) }
    const [bytes, result] = frameOf('Envelope', 'request', 0, body)
    expect(textOf(bytes)).toContain('secret')
    expect(textOf(result)).not.toContain('secret')
  })
})
