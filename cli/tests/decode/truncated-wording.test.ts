/** What the commands say of an input that lacks bytes has the true cause, and is no surer than its evidence. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { compareFrames } from '../../../codec/compare/compare.ts'
import { captionFor, decodeFrame, hexDecode, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const read = (name: string) => readFileSync(`codec/testdata/truncated/${name}`, 'utf8').trimEnd()
const PRODUCE = read('produce.hex')
const FETCH = read('fetch-exchange.hex')
const LOGIN = read('login.xxd')
const PACKET = read('packet-without-a-row.txt')

const cut = (hex: string, length: number) => hex.slice(0, 2 * length)
const withoutRow = (dump: string, row: number) => dump.split('\n').toSpliced(row, 1).join('\n')
const decode = async (input: string, ...options: string[]) => (await runWith(['decode', ...options], input)).out
async function compare(a: string, b: string): Promise<string> {
  const bytesOf = (file?: string) => Promise.resolve(utf8Encode(file === 'a' ? a : b))
  const chunks = async function* (file?: string) {
    yield await bytesOf(file)
  }
  return (await runWith(['compare', 'a', 'b'], '', { read: bytesOf, chunks })).out
}
const layoutOf = (hex: string) => decodeFrame(hexDecode(hex)!)

describe('a partial batch', () => {
  it('is not put down to a limit or its length if the input ends in its field', async () => {
    for (const input of [cut(FETCH, 256), cut(PRODUCE, 114)]) {
      const out = await decode(input)
      expect(out).toMatch(/is a partial batch, .* The input has only a part of its records field\./)
      expect(out).not.toMatch(/size limit|Check its batchLength/)
    }
  })

  it('is normal in a whole field of a response, also if the frame is truncated after it', async () => {
    // The last 17 bytes of the batch are left out, with the lengths to match.
    const limited = `${FETCH.slice(0, -40).replace('000000bd', '000000ac').replace('ffffffff76', 'ffffffff65')}000000`
    for (const input of [limited, limited.slice(0, -2)])
      expect(await decode(input)).toContain('In a Fetch response this is normal')
  })

  it('is a mistake in a whole request', async () => {
    expect(await decode(PRODUCE.replace('00000069ffff', '00000079ffff'), '-f', 'json')).toContain(
      'Check its batchLength',
    )
  })
})

describe('the size of a frame', () => {
  const SIZES = 'truncated, 114 of 173 bytes'

  it('says that it is truncated', async () => {
    expect(await decode(cut(PRODUCE, 114))).toContain(`Produce request v13, correlation id 5, ${SIZES}\n`)
    expect((await runWith(['picture'], cut(PRODUCE, 114))).out).toContain(`<title>Produce v13 request, ${SIZES}<`)
    const out = await compare(cut(PRODUCE, 114), PRODUCE)
    expect(out).toContain(`A: Produce v13 request, ${SIZES}\nB: Produce v13 request, 173 bytes\n`)
  })

  it('says so in the caption of a part', () => {
    const spec = { format: 'size+header+body', side: 'request', apiKey: 0, version: 13 } as const
    expect(captionFor(spec, layoutOf(cut(PRODUCE, 114)), { name: 'Acks', start: 24, end: 26 })).toBe(
      `Produce v13 request (${SIZES}): Acks, 2 bytes`,
    )
  })

  it.each(['000000a9', '000000ad', 'a9000000'])('does not say so of all its bytes with the size %s', async (size) => {
    const input = size + PRODUCE.slice(8)
    expect(await decode(input)).toMatch(/^[^\n]*correlation id 5, 173 bytes\n/)
    expect((await runWith(['picture'], input)).out).toContain('request, 173 bytes<')
  })

  it.each(['hex', 'markdown'])('leaves the format %s readable', async (format) => {
    expect(await decode(await decode(cut(PRODUCE, 114), '-f', format), '-f', 'json')).toContain(
      `"${cut(PRODUCE, 114)}"`,
    )
  })
})

describe('a login with a gap', () => {
  it("shows the start of its handshake's client id", async () => {
    const out = await decode(withoutRow(LOGIN, 1))
    expect(out).toContain('client_id nullable_string = 2 of 4 bytes: "sh"')
    expect(out).not.toMatch(/Zq7|5a7137/)
  })

  it('masks a client id whose length reaches into a token', async () => {
    const token = hexEncode(utf8Encode('Zq7-madeup'))
    const out = await decode(`00000100 0011 0000 00000001 0080 73686f70 0000000a ${token}`, '--side=request')
    expect(out).toContain('SaslHandshake')
    expect(out).not.toMatch(/Zq7|5a7137/)
  })

  it('says that bytes may be a secret if no field shows one', async () => {
    const out = await decode(withoutRow(LOGIN, 2))
    expect(out).toContain('undecoded bytes = ••••••••')
    expect(out).toContain('this may be part of a password or token')
    expect(out).not.toContain('this is a password')
  })

  it('is sure of a password in its field, also of its start', async () => {
    for (const input of [LOGIN, withoutRow(LOGIN, 4)])
      expect(await decode(input)).toContain('this is a password or token in clear text')
  })
})

describe('a dumped packet', () => {
  const notesOf = async (input: string) => (await runWith(['summary'], input)).notes

  it('has no snap length because the text omits a row', async () => {
    expect(await notesOf(PACKET)).toContain('1 frame is truncated')
    expect(await notesOf(PACKET)).not.toMatch(/snap length|tcpdump -s/)
  })

  it('has one if it also ends early', async () => {
    expect(await notesOf(withoutRow(PACKET, -1))).toContain('1 packet exceeds the snap length')
  })
})

describe('a dump without its first row', () => {
  it('has that as the cause of what is not recognised', async () => {
    const out = await decode(withoutRow(LOGIN, 0))
    expect(out).toContain('begins inside a frame or batch whose start is omitted')
    expect(out).not.toContain('add its schema')
    expect(await decode('c3 9f 81 fe 92 aa b7 e1 f0 9c')).toContain('add its schema')
  })

  it('is refused by encode for that cause', async () => {
    const { notes, status } = await runWith(['encode'], await decode(withoutRow(LOGIN, 0), '-f', 'json'))
    expect(notes).toContain('Frame 1 is truncated: the input lacks its start')
    expect(status).toBe(1)
  })
})

describe('a comparison with a truncated frame', () => {
  it('knows that the whole frame has null', async () => {
    const whole = read('produce-gzip.hex')
    expect(await compare(whole, cut(whole, 160))).toContain('[7].key (letters-0): A has null')
    expect(await compare(cut(whole, 160), whole)).toContain('[7].key (letters-0): B has null')
  })

  // DescribeLogDirs v5, whose Topics are null.
  const HEAD = '00000018002300050000000e000b61646d696e2d61646d696e00'
  const kindOfTopics = async (other: string) =>
    (await compareFrames(layoutOf(`${HEAD}0000`), layoutOf(other))).differences.find(
      ({ path }) => path === 'body.Topics',
    )?.kind

  it('finds no difference between null and an array that lacks its length', async () => {
    expect(await kindOfTopics(HEAD)).toBe('missing')
  })

  it('finds one between null and the start of an array', async () => {
    expect(await kindOfTopics(`00000028${HEAD.slice(8)}02`)).toBe('changed')
  })
})
