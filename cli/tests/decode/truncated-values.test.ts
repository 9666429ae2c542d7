/** What the commands and the library make of a value inside which the input ends. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { applyEdit, decodeFrame, encodeFrame, encodeRecords, hexDecode, hexEncode } from '../../../codec/index.ts'
import { findLeak, MESSAGE_KINDS, plantRecord, RECORD_KINDS } from '../../../codec/testdata/planted-secrets.ts'
import { runWith } from '../../testing/fake-io.ts'

const read = (name: string) => readFileSync(`codec/testdata/truncated/${name}`, 'utf8')
const CUT_IN_VALUE = read('cut-in-value.hex')
const CUT_BYTES = hexDecode(CUT_IN_VALUE.replace(/\s/g, ''))!
const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]'
const START = String.raw`41 of 268 bytes: "{\"item\":\"lantern\",\"note\":\"fragile`

interface JsonFrame {
  body: { responses: { partitions: object[] }[] } | null
  nodes: { path: string }[]
  problems: { code: string }[]
}

const decodeJson = async (input: string) =>
  (JSON.parse((await runWith(['decode', '-f', 'json'], input)).out) as { frames: JsonFrame[] }).frames.at(-1)!

const DELETE_GROUPS = encodeFrame({
  side: 'request',
  apiKey: 42,
  version: 2,
  header: { correlationId: 7, clientId: 'admin' },
  body: { groupsNames: ['billing', 'größe'] },
})

describe('a value that is truncated', () => {
  it('shows its start, with both lengths', async () => {
    const { out, status } = await runWith(['decode'], CUT_IN_VALUE)
    expect(out).toContain(`+-- value bytes = ${START}`)
    expect(out).toContain('+-- valueLength varint = 268')
    expect(out).toContain('+-- Records compact_nullable_records = 117 of 345 bytes')
    expect(out).not.toContain('undecoded')
    expect(status).toBe(1)
    expect((await runWith(['decode', '-f', 'hex'], CUT_IN_VALUE)).out).toContain(`${RECORD}.value bytes = ${START}`)
  })

  it('is named like its element, and loses no more than half a character', async () => {
    const { out } = await runWith(['decode', '-f', 'hex'], hexEncode(DELETE_GROUPS.subarray(0, -3)))
    expect(out).toContain('body.GroupsNames[1] compact_string = 5 of 7 bytes: "grö"…')
  })

  it('is undecoded bytes in JSON, which say what they begin', async () => {
    const { nodes, body, problems } = await decodeJson(CUT_IN_VALUE)
    const node = (path: string) => nodes.find((one) => one.path === path)
    expect(body).toBeNull()
    expect(node(`${RECORD}.value`)).toBeUndefined()
    expect(node(`${RECORD}.undecoded`)).toMatchObject({ complete: false, startOf: `${RECORD}.value` })
    expect(node('body.TopicData[0].PartitionData[0].Records')).toMatchObject({ complete: false, value: null })
    expect(node(`${RECORD}.key`)).not.toHaveProperty('complete')
    expect(problems.map(({ code }) => code)).toEqual(['size-mismatch', 'length-exceeds', 'partial-batch'])
  })

  it('cannot be edited', async () => {
    const layout = decodeFrame(CUT_BYTES)
    for (const name of ['value', 'undecoded'])
      await expect(
        applyEdit(layout, { op: 'set', path: `${RECORD}.${name}`, value: Uint8Array.of(1) }),
      ).rejects.toThrow(`${RECORD}.value`)
  })

  it('gets no neighbour, and does not move', async () => {
    const layout = decodeFrame(DELETE_GROUPS.subarray(0, -3))
    const path = 'body.GroupsNames'
    await expect(applyEdit(layout, { op: 'insert', path, follow: true })).rejects.toThrow('truncated')
    await expect(applyEdit(layout, { op: 'move', path: `${path}[0]`, to: 1 })).rejects.toThrow('truncated')
  })

  it('stays truncated by as much if another field is edited', async () => {
    const layout = decodeFrame(CUT_BYTES)
    const edited = await applyEdit(layout, { op: 'set', path: `${RECORD}.key`, value: Uint8Array.of(1), follow: true })
    expect((await runWith(['decode'], hexEncode(edited))).out).toContain(START)
    expect(new DataView(edited.buffer, edited.byteOffset).getInt32(0) + 4 - edited.length).toBe(391 - 160)
  })

  it.each([
    ['attributes', 1],
    ['magic', 1],
  ])('keeps its records as they are if the batch gets other %s', async (name, value) => {
    const path = RECORD.replace('records[0]', name)
    const edited = await applyEdit(decodeFrame(CUT_BYTES), { op: 'set', path, value, follow: true })
    expect(edited.filter((byte, at) => byte !== CUT_BYTES[at])).toEqual(Uint8Array.of(value))
  })

  it('is not assumed after a length that no frame of this size can hold', async () => {
    const broken = DELETE_GROUPS.with(-9, 0x7f)
    expect((await runWith(['decode'], hexEncode(broken))).out).toContain('+-- undecoded bytes = 9 bytes')
  })

  const SECRET = 'GjQqWwXxZzJgQvWjXqZw'
  const planted = [
    ...Object.entries(MESSAGE_KINDS).map(
      ([kind, plant]) => [kind, async () => Promise.resolve(plant(SECRET))] as const,
    ),
    ...Object.entries(RECORD_KINDS).map(
      ([kind, plant]) => [kind, () => plantRecord('Produce', plant(SECRET), 0, 2)] as const,
    ),
  ]

  it.each(planted)('is masked if it is a secret: %s', async (_, plant) => {
    const bytes = Buffer.concat((await plant()).frames)
    for (const length of [4, 11, SECRET.length - 1]) {
      const input = hexEncode(bytes.subarray(0, bytes.lastIndexOf(SECRET) + length))
      for (const command of ['decode', 'decode -f json', 'decode -f hex', 'decode -f markdown', 'picture'])
        expect(findLeak((await runWith(command.split(' '), input)).out, SECRET), `${command} ${input}`).toBeUndefined()
      expect((await runWith(['decode', '--show-secrets'], input)).out).toMatch(/= \d+ of \d+ bytes: /)
    }
  })
})

describe('a frame with a gap', () => {
  it('has no body in JSON, but a header', async () => {
    expect(await decodeJson(read('commit-gap.txt'))).toMatchObject({ header: { correlationId: 9 }, body: null })
  })

  it('is left out of raw frames, where the bytes after the gap would fill it', async () => {
    const { bytes, notes } = await runWith(['frames', '-f', 'raw'], read('commit-gap.txt'))
    expect(bytes).toHaveLength(0)
    expect(notes).toContain('Left out 1 incomplete frame')
  })

  it('is compared with no release', async () => {
    const { out } = await runWith(['decode'], read('api-versions-gap.txt'))
    expect(out).toContain('ApiVersions response')
    expect(out).not.toMatch(/Not announced|Kafka release|Looks like|undefined/)
  })
})

describe('a logged frame without its records', () => {
  const LOG = gunzipSync(readFileSync('codec/testdata/logs/omitted-records.log.gz')).toString()
  const LINE = LOG.split('\n').find((line) => /Received FETCH.*correlationId=11,.*373/.test(line))!

  it('has all other fields in JSON, and no empty records in their place', async () => {
    const partition = (await decodeJson(LINE)).body!.responses[0]!.partitions[0]
    expect(partition).toMatchObject({ partitionIndex: 1, highWatermark: 68 })
    expect(partition).not.toHaveProperty('records')
  })
})

describe('a dump that just ends', () => {
  it('is listed as truncated, with its own size and a minimum of records', async () => {
    const { out } = await runWith(['frames', '--filter', 'incomplete'], CUT_IN_VALUE)
    expect(out).toContain('391 B, truncated')
    expect(out).toContain('0 records (+1 or more truncated)')
    const line: unknown = JSON.parse((await runWith(['frames', '-f', 'jsonl'], CUT_IN_VALUE)).out)
    expect(line).toMatchObject({ size: 391, complete: false, hasMoreRecords: true })
  })

  it('gives only a minimum for the size of compressed records', async () => {
    const records = [{ key: null, value: CUT_BYTES }]
    const batch = await encodeRecords([{ attributes: 1, records }])
    const decodeStart = async (end: number) => (await runWith(['decode'], hexEncode(batch.subarray(0, end)))).out
    expect(await decodeStart(66)).toContain('5 bytes on the wire, too few to decompress')
    expect(await decodeStart(-4)).toMatch(/on the wire, at least \d+ uncompressed/)
  })
})

describe('a Produce request that ends early', () => {
  it('is not surely something else after 16 bytes, which could be two offsets', async () => {
    expect((await runWith(['decode'], '000000f5 0000 0003 00000000 000a 7361')).out).toMatch(/^Could be /)
  })

  it('is not surely a broken body, if its zeros can be the key and version of Produce v0', async () => {
    const options = ['--api', 'Produce', '--version', '0', '--side', 'request']
    expect((await runWith(['decode', ...options], '000000aa 0000 0000 000000')).out).toMatch(/^Could be /)
  })

  it('is not encoded from a list that guessed another API for it', async () => {
    const { out: line } = await runWith(['frames', '-f', 'jsonl'], '0000007f 0000 000d 00000004 0009 666f722d73686172')
    expect(await runWith(['encode', '--layout', 'header+body'], line)).toMatchObject({ status: 1, out: '' })
  })

  it('is not confused with a whole one that has too large a size and an unknown tag', async () => {
    const hex = '0000001a 0000 0009 00000004 0001 61 00 00 ffff 00007530 01 01 07 01 2a'.replaceAll(' ', '')
    const { out: line } = await runWith(['frames', '-f', 'jsonl'], hex)
    expect(await runWith(['encode'], line)).toMatchObject({ status: 0, out: expect.stringContaining(hex) as string })
  })

  it('has no null Records if it ends before their length', async () => {
    const header = '00000087 0000 0007 00000011 000d 6b61666b616a732d61646d696e'
    const body = '0008 74782d6b6a732d31 ffff 00007530 00000001 0002 6131 00000001 00000002'
    const { out } = await runWith(['decode'], `${header} ${body}`)
    expect(out).toContain('Index int32 = 2')
    expect(out).not.toMatch(/Records.* = null/)
  })
})
