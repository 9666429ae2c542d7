/** The laws of a stored paste: its frames reopen as they were, and a secret costs nothing but itself. */
import { afterEach, describe, expect, it, onTestFinished } from 'vitest'
import {
  base64Encode,
  encodeFrame,
  exampleFrame,
  formatValue,
  getApi,
  hexEncode,
  hexText,
  secretsIn,
  utf8Encode,
} from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { schemaStore } from '../document/schema-store.ts'
import { isGuessed } from '../features/paste/chosen-spec.ts'
import type { Paste } from '../features/paste/paste.ts'
import { PASTE_SAMPLES } from '../features/paste/sample-texts.ts'
import { loadSample } from '../features/paste/samples.ts'
import { loadSchemaLibrary } from '../features/schemas/start-schemas.ts'
import { changeText } from '../pages/conversation/paste/insert-text.ts'
import { listDocuments } from '../testing/browser-tab.ts'
import { openDecode } from '../testing/stored-decode.ts'
import { FORMS, java, packet } from '../testing/written-frames.ts'
import { flushWrites } from '../ui/flush-writes.ts'
import { withAsterisks } from '../workers/masked-text.ts'

type Page = Awaited<ReturnType<typeof openDecode>>

const PASSWORD = 'Zq7madeUpVcNpjH9xKw4'
const request = (apiKey: number, version: number, body: object, correlationId = 0x77) =>
  encodeFrame({ side: 'request', apiKey, version, header: { correlationId, clientId: 'app' }, body: body as never })
const LOGIN = request(36, 1, { authBytes: utf8Encode(`\0alice\0${PASSWORD}`) })
const LOGIN_RESPONSE = encodeFrame({
  side: 'response',
  apiKey: 36,
  version: 1,
  header: { correlationId: 0x77 },
  body: {},
})
const brokerConfig = (name: string) =>
  request(44, 1, { resources: [{ resourceType: 4, resourceName: '1', configs: [{ name, value: PASSWORD }] }] })
const HEARTBEAT = exampleFrame(getApi('Heartbeat')!, 'request', 4)
const ERROR = '10:30:51 INFO [Consumer clientId=billing-1] Heartbeat failed: REBALANCE_IN_PROGRESS'

/** What the user sees of each frame, apart from its secrets. */
const describeFrames = (paste: Paste, keep = (_: object) => true) =>
  paste.state.found!.frames.filter(keep).map((frame) => {
    const { spec, layout } = paste.documents.of(frame).store.getState()
    const { topic, offset, key } = frame.printed?.record ?? {}
    return {
      reading: [spec.format, spec.side, spec.apiKey, spec.version, spec.gap, isGuessed(spec, frame), frame.holes],
      context: [frame.time, frame.connection?.id, paste.state.found!.frames[frame.partner ?? -1]?.correlationId],
      record: [topic, offset, key],
      problems: layout.problems.map(({ code }) => code),
      rows: Array.from({ length: layout.rowCount }, (_, row) => row)
        .filter((row) => layout.isLeaf(row))
        .map((row) => `${layout.path(row)} ${secretsIn(layout, row).length > 0 || formatValue(layout, row).text}`),
    }
  })

const drawn = (paste: Paste) => withAsterisks(paste.showText().text, paste.showText().masks)
const listErrors = (paste: Paste) => paste.state.found!.explanation?.answers.map(({ name }) => name) ?? []
const listBytes = (paste: Paste) => listDocuments(paste).map((document) => hexEncode(document.source().bytes))

/** As the box reports a key. Returns whether it was taken. */
async function typeAt(page: Page, at: number, key: string, replacedLength = 0) {
  const before = drawn(page.paste)
  const value = before.slice(0, at) + key + before.slice(at + replacedLength)
  const replaced = { start: at, end: at + replacedLength }
  const refusedAt = changeText(page.paste, { drawn: before, value, caret: at + key.length, replaced, isTyped: true })
  await page.paste.settled()
  await flushWrites()
  return refusedAt === undefined
}

async function pasted(text: string) {
  const page = await openDecode()
  await page.change(text, 'all')
  return page
}

/** No four characters of the password, in any way in which the forms write them. */
function expectMasked(text: string) {
  const digits = text.toLowerCase().replace(/0?x|\W/g, '')
  for (let at = 0; at + 4 <= PASSWORD.length; at++) {
    const part = utf8Encode(PASSWORD.slice(at, at + 4))
    expect(text).not.toContain(PASSWORD.slice(at, at + 4))
    expect(text).not.toContain(part.join(', '))
    expect(text).not.toContain(base64Encode(part.subarray(0, 3)))
    expect(digits).not.toContain(hexEncode(part))
  }
}

afterEach(() => sessionStorage.clear())

const body = (name: string, version: number, headerLength = 8) =>
  exampleFrame(getApi(name)!, 'response', version).subarray(headerLength)
const BODIES = [
  java('listOffsetsResponseV1', body('ListOffsets', 1)),
  java('apiVersionsResponseV4', body('ApiVersions', 4)),
]
const TEXTS = [
  ...PASTE_SAMPLES.flatMap(({ text, related }) => [text, related?.text ?? []].flat()),
  ...BODIES,
  `# shortened\n${FORMS.xxd!(exampleFrame(getApi('Metadata')!, 'response', 4)).replace(/^00000020.*/m, '...')}`,
  `sent ${hexText(HEARTBEAT.subarray(0, 30))} ... (truncated)`,
  `from a capture\n${packet(HEARTBEAT, 1)}`,
  FORMS.Java!(LOGIN),
  FORMS['JSON Lines']!(HEARTBEAT),
]
const ALONE_AND_IN_PAIRS = [
  BODIES.join('\n'),
  ...TEXTS,
  ...TEXTS.flatMap((first) => TEXTS.map((second) => `${first}\n\n${second}`)),
]

it.each(sweep(ALONE_AND_IN_PAIRS, { quick: 6, landing: Infinity }).map((text, i) => [i, text] as const))(
  'reopens the frames of text %i as they were, in a new tab and after a reload',
  async (_, text) => {
    const page = await pasted(text)
    const [all, errors] = [describeFrames(page.paste), listErrors(page.paste)]
    const stored = describeFrames(page.paste, (frame) => !('isWords' in frame))
    expect(
      (await page.openAll()).flatMap((paste) => describeFrames(paste)),
      text,
    ).toEqual(stored)
    await page.tab.reload()
    expect([describeFrames(page.paste), listErrors(page.paste)], text).toEqual([all, errors])
  },
)

it('keeps two edited bodies apart, also through a keystroke and a further paste in the new tab', async () => {
  const page = await pasted(BODIES[0]!)
  await page.edit('typed-1', 0, 'body.Topics[0].Name')
  await page.insert(`\n${BODIES[1]!}`)
  const frames = describeFrames(page.paste)
  expect(frames.map(({ reading }) => reading[2])).toEqual([2, 18])
  const [info] = await page.list()
  expect(info!.values).toEqual(['Name "typed-1"'])
  sessionStorage.clear()
  await page.tab.reload()
  expect(describeFrames(page.paste)).toEqual(frames)
  await typeAt(page, 0, '\n')
  await page.insert(`\n${hexText(HEARTBEAT)}`)
  expect(describeFrames(page.paste).slice(0, 2)).toEqual(frames)
  expect(listBytes(page.paste)[2]).toBe(hexEncode(HEARTBEAT))
})

it('reopens an edited record with its key, topic and offset', { tags: 'landing' }, async () => {
  const line = (offset: string, payload: string) =>
    `{"topic":"pins","partition":0,"offset":${offset},"key":"k1","payload":${JSON.stringify(payload)}}`
  const page = await pasted(`${line('9007199254740993', '{"n":1,"pw":"kept"}')}\n${line('2', 'other')}`)
  await page.edit('5', 0, 'payload.n')
  const [edited] = describeFrames(page.paste)
  expect(edited!.record).toEqual(['pins', 9007199254740993n, utf8Encode('k1')])
  expect((await page.list())[0]!.values).toEqual(['n 5'])
  expect((await page.openAll()).flatMap((paste) => describeFrames(paste))).toEqual([edited])
  await page.tab.reload()
  expect(describeFrames(page.paste)[0]).toEqual(edited)
})

describe.each(sweep(Object.keys(FORMS), { quick: 2, landing: Infinity }))('a secret frame as %s', (form) => {
  it.each([
    ['a login', LOGIN],
    ['an unknown broker config', brokerConfig('ldap.bind.pw')],
  ])('costs only the secret of %s', async (_, frame) => {
    const page = await pasted(`// first line\n${FORMS[form]!(frame)}\n\n${java('other', HEARTBEAT)}\n${ERROR}`)
    await page.edit('typed-1', 1)
    const [frames, text] = [describeFrames(page.paste), drawn(page.paste)]
    expect([frames.length, listErrors(page.paste)]).toEqual([2, ['REBALANCE_IN_PROGRESS']])
    expectMasked(text)
    expect(text).toContain(java('other', HEARTBEAT))
    expect([page.isStored(PASSWORD), page.isInTab(PASSWORD)]).toEqual([false, false])
    expect((await page.openAll()).map((paste) => describeFrames(paste))).toEqual([frames])

    await page.tab.reload()
    expectMasked(page.paste.state.text)
    const bytes = listBytes(page.paste)
    const expectAsBefore = () => {
      expect([describeFrames(page.paste).slice(0, 2), listErrors(page.paste)]).toEqual([
        frames,
        ['REBALANCE_IN_PROGRESS'],
      ])
      expect(listBytes(page.paste).slice(0, 2)).toEqual(bytes)
    }
    expect(drawn(page.paste)).toBe(text)
    expectAsBefore()
    expect(await typeAt(page, 3, 'a')).toBe(true)
    expectAsBefore()
    expect(listBytes(page.paste)).toHaveLength(2)
    await page.insert(`\n${hexText(LOGIN_RESPONSE)}`)
    expectAsBefore()
    expect(listBytes(page.paste)).toHaveLength(3)
    if (frame === LOGIN) expect(page.paste.state.found!.frames[2]).toMatchObject({ partner: 0, spec: { apiKey: 36 } })
    await page.tab.reload()
    expectAsBefore()
  })

  it('is masked wherever the text is truncated or mistyped', { tags: 'landing' }, async () => {
    const text = FORMS[form]!(LOGIN)
    const { masks } = (await pasted(text)).paste.state
    const middle = masks.length > 2 ? masks[Math.floor(masks.length / 3)]!.start : masks[0]!.start + 14
    for (const damaged of [text.slice(0, middle + 9), `${text.slice(0, middle)}g${text.slice(middle + 1)}`]) {
      const { paste } = await pasted(damaged)
      if (paste.state.found!.hasSecrets) expectMasked(drawn(paste))
    }
  })
})

it(
  'takes a key inside masked hex after a reload, and refuses one inside masked base64',
  { tags: 'landing' },
  async () => {
    const inHex = await pasted(hexText(LOGIN))
    await inHex.tab.reload()
    expect(await typeAt(inHex, hexText(LOGIN).indexOf('77') + 1, '8', 1)).toBe(true)
    expect(inHex.paste.state.found!.frames[0]!.correlationId).toBe(0x78)
    expect(drawn(inHex.paste)).toContain('** '.repeat(PASSWORD.length).trim())

    const inBase64 = await pasted(`${FORMS.base64!(LOGIN)}\n${ERROR}`)
    await inBase64.tab.reload()
    expect(await typeAt(inBase64, 12, 'B', 1)).toBe(false)
    expect(await typeAt(inBase64, 0, '', FORMS.base64!(LOGIN).length)).toBe(true)
    expect(listBytes(inBase64.paste)).toEqual([])
  },
)

it('keeps the real secret through a key beside it, and masks it after its name is changed', async () => {
  const page = await pasted(`password=${PASSWORD}\n${hexText(HEARTBEAT)}`)
  await typeAt(page, 12, '', 1)
  await typeAt(page, 0, '', 5)
  expect(page.paste.state.text).toBe(`ord=${PASSWORD.replace('m', '')}\n${hexText(HEARTBEAT)}`)
  expect(drawn(page.paste)).toBe(`ord=${'*'.repeat(PASSWORD.length - 1)}\n${hexText(HEARTBEAT)}`)
})

it('masks what a key has made of a secret by shifting its frame', { tags: 'landing' }, async () => {
  for (const at of [1, 5, 9, 14]) {
    const page = await pasted(base64Encode(LOGIN))
    await typeAt(page, at, '', 1)
    const tails = page.paste.state.found!.frames.map(({ bytes }) => hexEncode(bytes.subarray(-12, -2)))
    expect(page.paste.state.found!.frames.filter(({ hasSecrets }) => !hasSecrets)).toEqual([])
    expect(tails.filter(page.isStored)).toEqual([])
  }
})

it('finds no frame after a reload in a line that has not changed', { tags: 'landing' }, async () => {
  const page = await pasted(`${FORMS.base64!(LOGIN)}\n${ERROR}`)
  await page.tab.reload()
  const { text, known, masks } = page.paste.state
  // As if the reading of the whole text had left this line alone.
  page.paste.load({ status: 'reading', text: `${text}\n${java('other', HEARTBEAT)}`, known, masks })
  await page.paste.settled()
  await typeAt(page, 0, '\n')
  expect(listBytes(page.paste)).toHaveLength(1)
  await typeAt(page, page.paste.state.text.indexOf('other'), 'an')
  expect(listBytes(page.paste)).toHaveLength(2)
})

it('reopens an edited record of a sample with the sample’s schema', { tags: 'landing' }, async () => {
  const library = await loadSchemaLibrary()
  onTestFinished(() => library.returnBorrowed())
  const page = await pasted(await loadSample(PASTE_SAMPLES.find(({ schema }) => schema)!))
  const index = page.paste.state.found!.frames.findIndex(({ printed }) => printed?.part === 'value')
  await page.edit('typed-1', index, 'payload.gauge')
  await library.returnBorrowed()
  const [reopened] = await page.openAll()
  await expect.poll(() => schemaStore.getState().schemas.bound.size).toBeGreaterThan(0)
  for (const document of listDocuments(reopened!)) document.applySchemas()
  expect(describeFrames(reopened!).at(-1)!.rows).toContain('payload.gauge "typed-1"')
})

/** The secret parts are in guillemets. */
it.each([
  'export function lookup(key: Key, token: «string)» {',
  'def lookup(key: bytes, token: «str)» -> None:',
  'token = «parts[1]»',
  'char *token = «strtok(buf», ",");',
  '// token: «the» next word',
  'ssl.key.password=«correct horse, battery»\nacks=all',
  'password: «|»\n«  first line»\n«  second line»\nuser: mia',
  'connect(password="«a\\"b c»", user="mia")',
  'INFO props={password=«ab;c,d», user=mia}',
  'password=«Hunter2Hunter2»\nlogin failed for mia:«Hunter2Hunter2»@broker',
  `CLIENT_RANDOM ${'ab'.repeat(32)} «${'cd'.repeat(48)}»`,
])('masks only the value in %j', { tags: 'landing' }, async (marked) => {
  const page = await pasted(`${marked.replace(/[«»]/g, '')}\n${java('other', HEARTBEAT)}`)
  const masked = marked.replace(/«(.*?)»/g, (_, value: string) => '*'.repeat(value.length))
  expect(drawn(page.paste)).toBe(`${masked}\n${java('other', HEARTBEAT)}`)
  await page.tab.reload()
  expect(page.paste.state.text).toBe(`${masked}\n${java('other', HEARTBEAT)}`)
})

it('keeps an error message that has a suspected word as one of its own', { tags: 'landing' }, async () => {
  const page = await pasted(
    'INFO refreshing token: rebalancing\nOffset commit failed since group is rebalancing\nThe group is rebalancing, so a rejoin is needed.',
  )
  const errors = listErrors(page.paste)
  await page.tab.reload()
  expect([errors.length > 0, listErrors(page.paste)]).toEqual([true, errors])
})

it.each([
  [
    'a client log',
    `Sending SASL_AUTHENTICATE request with header RequestHeader(apiKey=SASL_AUTHENTICATE, apiVersion=2, clientId=app, correlationId=7, headerVersion=2) and timeout 30000 to node 1: SaslAuthenticateRequestData(authBytes=[${utf8Encode(`\0alice\0${PASSWORD}`).join(', ')}])`,
  ],
  ['a JSON value', `{"host":"kafka:9092","sasl.password":"${PASSWORD}","retries":3}`],
  [
    'a printed record',
    JSON.stringify({ topic: 't', partition: 0, offset: 1, payload: `{"password":"${PASSWORD}","n":1}` }),
  ],
  ['a retransmitted packet', `${packet(LOGIN, 1)}\n${packet(LOGIN, 1)}`],
  [
    'a long log',
    `${`${ERROR}\n`.repeat(2500)}sent ${hexEncode(LOGIN)}\nsent ${base64Encode(brokerConfig('ssl.key.password'))}`,
  ],
])('masks the secret in %s, which a reload and a key keep', { tags: 'landing' }, async (_, text) => {
  const page = await pasted(text)
  const [frames, shown] = [describeFrames(page.paste), drawn(page.paste)]
  expect(frames.length).toBeGreaterThan(0)
  expectMasked(shown)
  expect(shown.slice(0, 20)).toBe(text.slice(0, 20))
  expect([page.isStored(PASSWORD), page.isInTab(PASSWORD)]).toEqual([false, false])
  await page.tab.reload()
  expect([drawn(page.paste), describeFrames(page.paste)]).toEqual([shown, frames])
  if (!text.startsWith('{"host')) await typeAt(page, text.length, '\n')
  expect(describeFrames(page.paste)).toEqual(frames)
})

it('masks a value in the text once an edit has given it the name of a secret', { tags: 'landing' }, async () => {
  const frame = request(44, 1, {
    resources: [{ resourceType: 2, resourceName: 't', configs: [{ name: 'a', value: PASSWORD }] }],
  })
  const page = await pasted(FORMS.xxd!(frame))
  await page.edit('ssl.key.password', 0, 'body.Resources[0].Configs[0].Name')
  expectMasked(drawn(page.paste))
  expect([page.isStored(PASSWORD), page.isInTab(PASSWORD)]).toEqual([false, false])
  const frames = describeFrames(page.paste)
  await page.tab.reload()
  expect(describeFrames(page.paste)).toEqual(frames)
})

describe('a value that is not known to be harmless', { tags: 'landing' }, () => {
  const VALUE = 'body.Resources[0].Configs[0].Value'

  it('is stored masked, also beside an edit, until it is typed', async () => {
    const page = await pasted(hexText(brokerConfig('ldap.bind.pw')))
    await page.edit('2', 0, 'body.Resources[0].ResourceName')
    expect(page.isStored(PASSWORD)).toBe(false)
    await page.edit('typed-1', 0, VALUE)
    await page.tab.reload()
    await page.edit('3', 0, 'body.Resources[0].ResourceName')
    expect([page.isStored(PASSWORD), page.isStored('typed-1')]).toEqual([false, true])
  })

  it('is stored with a kept text', async () => {
    const page = await pasted(hexText(brokerConfig('ldap.bind.pw')))
    page.paste.keepText()
    await flushWrites()
    expect((await page.openAll()).map(listBytes)).toEqual([[hexEncode(brokerConfig('ldap.bind.pw'))]])
  })
})

it('counts the dump of a text as words, and plain base64 and dumps as bytes', { tags: 'landing' }, async () => {
  const properties = await pasted(FORMS.hexdump!(utf8Encode(`acks=all\nsasl.pw=${PASSWORD}\n`)))
  expect([properties.isStored(PASSWORD.slice(0, 8)), await properties.list()]).toEqual([false, []])
  const pair = (['request', 'response'] as const).map((side) => exampleFrame(getApi('Metadata')!, side, 4))
  for (const text of [pair.map((bytes) => base64Encode(bytes)), pair.map(FORMS.hexdump!)].flatMap((lines) =>
    ['\n', '\n\n'].map((gap) => lines.join(gap)),
  ))
    expect((await (await pasted(text)).openAll()).map(({ state }) => state.text)).toEqual([text])
})

it('lists only the typed member of a JSON value, also after a reload', { tags: 'landing' }, async () => {
  const page = await pasted('{"host":"kafka:9092","user":"alice","pw":"Hunter2Hunter2","retries":3}')
  await page.edit('5', 0, 'payload.retries')
  expect((await page.list())[0]!.values).toEqual(['retries 5'])
  sessionStorage.clear()
  await page.tab.reload()
  await page.edit('bob', 0, 'payload.user')
  expect((await page.list())[0]!.values).toEqual(['user "bob"', 'retries 5'])
})
