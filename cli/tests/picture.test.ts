import { beforeAll, describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, exampleFrame, getApi, hexEncode } from '../../codec/index.ts'
import { runWith } from '../testing/fake-io.ts'
import { withOwnSecrets } from '../../codec/testdata/planted-secrets.ts'

const HELLO = '0000000f00120000000000010005 68656c6c6f'
const PRODUCE = ['--api', 'Produce', '--version', '9', '--side', 'request']

const RECORDS = 'TopicData[0].PartitionData[0].Records'

const produce = () => exampleFrame(getApi('Produce')!, 'request', 9)
const picture = (input: string | Uint8Array, ...options: string[]) => runWith(['picture', ...options], input)

describe('picture', () => {
  it('draws a frame, with its name as the caption and as the title', async () => {
    const { status, out, notes } = await picture(HELLO)
    expect({ status, notes }).toEqual({ status: 0, notes: '' })
    expect(out).toMatch(/^<svg .*<\/svg>\n$/s)
    expect(out).toContain('<title>ApiVersions v0 request, 19 bytes</title>')
    expect(out).toContain('>ApiVersions v0 request, 19 bytes</text>')
    expect(out).toContain('>"hello"</text>')
  })

  it('draws what the other commands make', async () => {
    const sample = await runWith(['schema', 'Produce', ...PRODUCE.slice(2), '--sample', 'example'])
    const encoded = await runWith(['encode', ...PRODUCE], sample.out)
    const { status, out } = await picture(encoded.out, '--at', 'Acks')
    expect(status).toBe(0)
    expect(out).toContain('>ff ff</text>')
    expect(out).toContain('Produce v9 request: Acks, 2 of 239 bytes')
    expect(out).not.toContain('TimeoutMs')
  })

  it.each([
    ['api-versions', 'ApiVersions', '3', []],
    ['produce-header', 'Produce', '9', ['--at', 'header', '--caption', '']],
    ['produce-batch', 'Produce', '9', ['--at', RECORDS, '--to', `${RECORDS}.batch[0].magic`, '--caption', '']],
    ['produce-acks', 'Produce', '9', ['--at', 'Acks', '--caption', '']],
  ])('draws docs/%s.svg', async (name, api, version, options) => {
    const what = [api, '--version', version, '--side', 'request']
    const sample = await runWith(['schema', ...what, '--sample', 'example'])
    const header = ['--client-id', 'shop-1', '--correlation-id', api === 'Produce' ? '7' : '0']
    const encoded = await runWith(['encode', '--api', ...what, ...header], sample.out)
    await expect((await picture(encoded.out, '--theme', 'both', ...options)).out).toMatchFileSnapshot(
      `../../docs/${name}.svg`,
    )
  })

  it('draws the fields from one to another', async () => {
    const { out } = await picture(produce(), '--at', 'Acks', '--to', 'TimeoutMs')
    expect(out).toContain('<title>Produce v9 request: Acks to TimeoutMs, 6 of 245 bytes</title>')
    expect(out).not.toContain('TransactionalId')
  })

  it.each([
    [['--to', 'Acks'], '--to needs --at'],
    [['--at', 'TimeoutMs', '--to', 'Acks'], '"Acks" is before "TimeoutMs"'],
  ])('refuses %j', async (options, message) => {
    const { status, out, notes } = await picture(produce(), ...options)
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(notes).toContain(message)
  })

  it('has the requested look, theme, width and caption', async () => {
    const { out } = await picture(HELLO, '--look', 'diagram', '--theme', 'dark', '--width', '700', '--caption', 'A & B')
    expect(out).toContain('width="700"')
    expect(out).toContain('fill="#16181b"')
    expect(out).toContain('>31</text>')
    expect(out).toContain('>A &amp; B</text>')
  })

  it('has no caption if that is empty, but still a title', async () => {
    const { out } = await picture(HELLO, '--caption', '')
    expect(out.match(/19 bytes/g)).toHaveLength(1)
    expect(out).toContain('<title>ApiVersions')
  })

  it('draws the first of several frames and says how to choose another', async () => {
    const input = `${HELLO}\n${hexEncode(produce())}`
    const first = await picture(input)
    expect(first.out).toContain('<title>ApiVersions')
    expect(first.notes).toContain('2 frames, and this is the first. --frame 2')
    const second = await picture(input, '--frame', '2')
    expect(second).toMatchObject({ status: 0, notes: '' })
    expect(second.out).toContain('<title>Produce')
    expect(await picture(input, '--frame', '3')).toMatchObject({ status: 2, out: '' })
  })

  it.each([
    ['Ack', 'Did you mean body.Acks?'],
    ['TopicData[7].Name', 'Did you mean body.TopicData[0].Name'],
    ['request_api_key', 'Did you mean header.apiKey?'],
    ['xyz', '"wirescope decode --format hex" prints its paths'],
  ])('says for the unknown path %s what there is', async (path, message) => {
    const { status, out, notes } = await picture(produce(), '--at', path)
    expect({ status, out }).toEqual({ status: 2, out: '' })
    expect(notes).toContain(message)
  })

  it('refuses a structure without bytes', async () => {
    expect((await picture(HELLO, '--at', 'body')).notes).toContain('"body" has no bytes')
  })

  it('draws a broken frame, and says what is wrong', async () => {
    const { status, out, notes } = await picture(produce().slice(0, 125))
    expect(status).toBe(1)
    expect(out).toContain('>value</text>')
    expect(out).toContain('5 of 30 bytes')
    expect(notes).toContain('size declares 241 bytes')
  })

  it.each([['hello world'], [''], ['0123456789abcdef0123456789'], ['HTTP/1.1 200 OK\r\n\r\n']])(
    'draws nothing for %j, and says why',
    async (input) => {
      const { status, out, notes } = await picture(input)
      expect({ status, out }).toEqual({ status: 1, out: '' })
      expect(notes).not.toBe('')
    },
  )
})

describe('a picture of a compressed batch', () => {
  const BATCH = 'TopicData[0].PartitionData[0].Records.batch[0]'
  let frame: Uint8Array
  beforeAll(async () => {
    const records = await encodeRecords([{ attributes: 4, records: [{ key: null, value: Buffer.from('a word') }] }])
    const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
    frame = encodeFrame({ side: 'request', apiKey: 0, version: 9, body: { topicData } })
  })

  it('has the decompressed bytes of a record', async () => {
    const { status, out } = await picture(frame, '--at', `${BATCH}.records[0].value`)
    expect(status).toBe(0)
    expect(out).toContain('>61 20 77 6f 72 64</text>')
    expect(out).toMatch(/<title>Produce v9 request, decompressed: value, 6 of \d+ bytes/)
  })

  it('has the bytes of the frame for the batch itself', async () => {
    const { out } = await picture(frame, '--at', BATCH)
    expect(out).toContain('>baseOffset</text>')
    expect(out).not.toContain('decompressed')
  })
})

it('hides a password unless it is asked for', async () => {
  const frame = withOwnSecrets(exampleFrame(getApi('SaslAuthenticate')!, 'request', 2))
  expect((await picture(frame)).out).toContain('** **')
  expect((await picture(frame, '--show-secrets')).out).not.toContain('**')
})

it('draws a slide with legend, brackets and a highlight', async () => {
  const options = ['--slide', '--legend', '--brackets', '--transparent', '--highlight', 'header.clientId']
  const { out } = await runWith(['picture', ...options], '00000010001200000000000100066d792d617070')
  for (const part of ['viewBox="0 0 1920 1080"', '>frame size<', '>header<']) expect(out).toContain(part)
  expect(out).not.toContain('<rect x="0" y="0"')
})

it('draws brackets in a diagram too', async () => {
  const draw = (...flags: string[]) =>
    runWith(['picture', '--look', 'diagram', ...flags], '00000010001200000000000100066d792d617070')
  expect((await draw('--brackets')).out.length).toBeGreaterThan((await draw()).out.length)
})

describe('a worksheet', () => {
  it('has no answer in its title, even without a caption', async () => {
    const { status, out, notes } = await picture(HELLO, '--blank', 'Values, names', '--caption', '')
    expect({ status, notes }).toEqual({ status: 0, notes: '' })
    expect(out).toContain('<title>Worksheet: request</title>')
    expect(out).not.toMatch(/ApiVersions|hello|client_id/)
  })

  it('leaves blank what every --blank lists', async () => {
    const { out } = await picture(HELLO, '--blank', 'names', '--blank', 'bytes')
    expect(out).toBe((await picture(HELLO, '--blank', 'bytes,names')).out)
  })

  it('that exceeds a page says so, and names a part that does not', async () => {
    const { status, notes } = await picture(produce(), '--blank', 'names')
    expect(status).toBe(0)
    const [, path] = /does not fit on one A4 page.*--at '(.*)'/.exec(notes)!
    expect(await picture(produce(), '--blank', 'names', '--at', path!)).toMatchObject({ status: 0, notes: '' })
  })

  it('says if it is too wide to print', async () => {
    const { notes } = await picture(HELLO, '--blank', 'names', '--width', '3000')
    expect(notes).toContain('Choose a smaller --width')
    expect((await picture(HELLO, '--blank', 'names', '--slide')).notes).toContain('leave out --slide')
  })

  it('keeps a given caption, and says if that has an answer', async () => {
    const { out, notes } = await picture(HELLO, '--blank', 'values', '--caption', 'Say hello')
    expect(out).toContain('>Say hello</text>')
    expect(notes).toContain('The caption gives away an answer: hello.')
  })
})
