/** The characters of a field in every text format, and the edits of frames while the text changes. */
import { beforeEach, expect, it } from 'vitest'
import { decodeAs } from '../../../../codec/index.ts'
import { Paste } from '../../../features/paste/paste.ts'
import { PASTE_SAMPLES } from '../../../features/paste/sample-texts.ts'
import { readInput } from '../../../workers/engine.ts'
import { ignoredRanges, rangesOfField } from './text-ranges.ts'

const read = (text: string) => readInput(text, undefined, () => undefined)
let paste = new Paste()
beforeEach(() => void (paste = new Paste()))
const HEX = '0000000b 0012 0000 00000007 0001 63'

it.each([
  `# a request\n0000000b 0012 0000 «00000007» 0001 63`,
  '> 00000000: 0000 000b 0012 0000 «0000 0007» 0001 63    ..............c',
  '10:00:00 sent 00 00 00 0b 00 12 00 00 «00 00 00 07» 00 01 63 to the broker',
  '[]byte{0, 0, 0, 11, 0, 18, 0, 0, «0, 0», // the id\n «0, 7», 0, 1, 99}',
  '<<11:32, 18:16, 0:16, «7:32», 1:16, "c">>',
  "b'\\x00\\x00\\x00\\x0b\\x00\\x12\\x00\\x00«\\x00\\x00\\x00\\x07»\\x00\\x01c'",
  'AAAACwASAA«AAAAAH»AAFj',
  '<Buffer 00 00 00 0b 00 12 00 00 «00 00 00 07» 00 01 63>',
  'write(5, "\\0\\0\\0\\v\\0\\22\\0\\0«\\0\\0»", 10) = 10\nwrite(5, "«\\0\\7»\\0\\1c", 5) = 5',
  '0x0000:  4500 0037 0000 4000 4006 0000 0a00 0001\n0x0010:  0a00 0002 9c40 2384 0000 0000 0000 0000\n0x0020:  5008 ffff 0000 0000 0000 000b 0012 0000\n0x0030:  «0000 0007» 0001 63',
  '{"dir":"request","apiKey":18,"version":0,"hex":"0000000b00120000«00000007»000163"}',
  'INFO {"requestHeader":{"requestApiKey":18,"requestApiVersion":0,«"correlationId":7»},"request":{}}',
  'Sending RequestHeader(apiKey=API_VERSIONS, apiVersion=0, clientId=c, «correlationId=7», headerVersion=1): ApiVersionsRequestData()',
])('finds the correlation id in %j', async (marked) => {
  const text = marked.replace(/[«»]/g, '')
  const found = await read(text)
  const frame = found.frames[0]!
  const ranges = rangesOfField(
    paste.showText({ ...paste.state, text, found, status: 'read' }),
    frame,
    decodeAs(frame.bytes, frame.spec),
    'header.correlationId',
  )
  expect(
    ranges.reduceRight(
      (all, { start, end }) => `${all.slice(0, start)}«${all.slice(start, end)}»${all.slice(end)}`,
      text,
    ),
  ).toBe(marked)
})

it('dims the offsets and characters of a dump', async () => {
  const text = '00000000: 0000 000b 0012 0000 0000 0007 0001 63    ..............c'
  expect(ignoredRanges(text, await read(text)).map(({ start, end }) => text.slice(start, end).trim())).toEqual([
    '00000000:',
    '..............c',
  ])
})

it('has samples of a sound exchange, a mistake, error messages, a batch and records', async () => {
  const samples = PASTE_SAMPLES.flatMap((sample) => (sample.related ? [sample.related, sample] : sample))
  const found = await Promise.all(samples.map(({ text }) => read(text)))
  expect(found[2]!.explanation?.answers.map(({ code }) => code)).toEqual([25, 27, null])
  expect(found.map(({ frames }) => frames.map(({ worst, spec }) => `${spec.side ?? spec.format} ${worst}`))).toEqual([
    ['request none', 'response none'],
    ['request none', 'response error'],
    [],
    ['recordset none'],
    Array<string>(3).fill('reading:record-value info'),
  ])
})

async function type(input: string): Promise<void> {
  paste.change({ input })
  await paste.settled()
}
const hasDiscarded = () => paste.state.discarded !== undefined
const shownFrame = () => paste.state.lastRead!.found!.frames[0]!

it('keeps edits while their frame is unchanged, and restores those that are discarded', async () => {
  const list = '[0, 0, 0, 11, 0, 18, 0, 0, 0, 0, 0, 7, 0, 1, 99]'
  await type(list)
  const bytes = shownFrame().bytes.with(-1, 0x64)
  paste.documents.of(shownFrame()).replace({ bytes })
  for (const text of [list.replace('99', '999'), `${list} # a note`]) {
    await type(text)
    expect([paste.documents.bytesOf(shownFrame()), hasDiscarded()]).toEqual([bytes, false])
  }
  await type(list.replace('7', '8'))
  expect(paste.documents.bytesOf(shownFrame())[11]).toBe(8)
  paste.undoDiscarding()
  expect([paste.documents.bytesOf(shownFrame()), paste.state.text]).toEqual([bytes, `${list} # a note`])
  expect(hasDiscarded()).toBe(false)
  paste.history.redo()
  expect([paste.documents.bytesOf(shownFrame())[11], hasDiscarded()]).toEqual([8, true])
})

it('keeps a chosen API while a frame is retyped', async () => {
  await type('0000000a 00000007 00000000 0000')
  const spec = { format: 'size+header+body', side: 'response', apiKey: 26, version: 1 } as const
  paste.documents.of(shownFrame()).amend({ spec })
  await type('0000000a 00000007 00000000 0010')
  expect(paste.documents.of(shownFrame()).store.getState().spec).toEqual(spec)
})

it.each([
  [HEX, 'cok', '0000000d 0012 0000 00000007 0003 636f6b'],
  [HEX, '', '0000000a 0012 0000 00000007 0000'],
  ['00:00:00:0B:00:12:00:00:00:00:00:07:00:01:63', 'co', '00:00:00:0C:00:12:00:00:00:00:00:07:00:02:63:6F'],
  ['0000000b # size\n0012 0000 00000007 0001 # length\n63', '', '0000000a # size\n0012 0000 00000007 0000 # length\n'],
  [`I sent this:\n${HEX}\nWhy?`, 'co', 'I sent this:\n0000000c 0012 0000 00000007 0002 636f\nWhy?'],
])('writes an edit into %j as that is written, and undo restores it', async (text, value, edited) => {
  await type(text)
  await paste.documents.of(shownFrame()).edit({ op: 'set', path: 'header.clientId', value })
  expect(paste.showText().text).toBe(edited)
  paste.documents.of(shownFrame()).undo()
  expect(paste.showText().text).toBe(text)
})

it('counts an error on both sides of a frame', async () => {
  const error = 'org.apache.kafka.common.errors.RecordTooLargeException: too big'
  const record =
    'ProducerRecord(topic=t, partition=null, headers=RecordHeaders(headers = [], isReadOnly = false), key=1, value=v1, timestamp=null)'
  const { explanation, lines } = await read([record, error, HEX.replaceAll(' ', ''), error].join('\n'))
  expect([explanation?.answers[0]?.count, lines?.unread]).toEqual([2, 0])
})

it('writes no edit beside a note that would then be read as a byte', async () => {
  const text = '00 00 00 0f  15\n00 12  key\n00 00  version\n00 00 00 2a  42\n00 05  length\n68 65 6c 6c 6f  client'
  const found = await read(text)
  await paste.documents.of(found.frames[0]!).edit({ op: 'set', path: 'header.correlationId', value: 7 })
  expect(paste.showText({ ...paste.state, text, found, status: 'read' })).toMatchObject({
    text,
    outdated: [found.frames[0]],
  })
})
