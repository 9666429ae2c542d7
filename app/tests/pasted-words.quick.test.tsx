/** The law of pasted words: none reaches lasting storage unless the user keeps the text, and no edit is lost for that. */
import { afterEach, describe, expect, it } from 'vitest'
import { exampleFrame, getApi, hexEncode, hexText, utf8Encode, encodeFrame } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import type { Paste } from '../features/paste/paste.ts'
import { PASTE_SAMPLES } from '../features/paste/sample-texts.ts'
import { BrowserTab, listDocuments, spellOut } from '../testing/browser-tab.ts'
import { createMemoryStorage } from '../testing/memory-storage.ts'
import { openDecode } from '../testing/stored-decode.ts'
import { flushWrites } from '../ui/flush-writes.ts'

const WORDS = ['Zq7wLmPx', 'thistle-marmalade', 'Xk3jR9QpZ2LmVt8sWn4yHu6g']
const WORD = WORDS[0]!
const HEARTBEAT = exampleFrame(getApi('Heartbeat')!, 'request', 4)
const HEX = hexText(HEARTBEAT)
const LITERAL = `b'${hexEncode(HEARTBEAT).replace(/../g, '\\x$&')}'`
const LOGIN = hexText(
  encodeFrame({ side: 'request', apiKey: 36, version: 2, body: { authBytes: utf8Encode(`\0mia\0${WORD}`) } }),
)
const TCPDUMP = `08:00:01.000001 IP 127.0.0.1.50000 > 127.0.0.1.9092: Flags [P.], seq 1:20, ack 1, win 65535, length 19
\t0x0000:  4500 003b 0001 4000 4006 0000 7f00 0001  E..;..@.@.......
\t0x0010:  7f00 0001 c350 2384 5a71 3777 0000 0001  .....P#.Zq7w....
\t0x0020:  5018 ffff 0000 0000 0000 000f 0012 0000  P...............
\t0x0030:  0000 0001 0005 6865 6c6c 6f              ......hello`
const SAMPLES = PASTE_SAMPLES.flatMap(({ text, related }) => [text, related?.text ?? []].flat())

const spellFrames = (pastes: readonly Paste[]): string =>
  spellOut(pastes.flatMap(listDocuments).map((document) => document.source().bytes))

afterEach(() => sessionStorage.clear())

describe.each(
  sweep(
    [...SAMPLES, HEX, TCPDUMP, `sent ${LITERAL}\n`].map((text, i) => [i, text] as const),
    { quick: 3, landing: Infinity },
  ),
)('sample text %i', (_, text) => {
  const places = [...text.matchAll(/^|$|(?<=[ ",])/gm)].map(({ index }) => index)

  it.each(WORDS)('stores %s from no place', async (word) => {
    for (const at of [0, text.length, ...sweep(places, { quick: 3 })])
      for (const isOnePaste of [true, false]) {
        const page = await openDecode()
        const added = ` ${word} `
        if (isOnePaste) await page.change(text.slice(0, at) + added + text.slice(at), 'all')
        else await page.change(text, 'all').then(() => page.insert(added, at))
        // Inside a literal, it has become a part of the frame.
        const isInFrame = text.includes(LITERAL) && spellFrames([page.paste]).includes(word)
        expect(page.isStored(word) && !isInFrame, page.paste.state.text).toBe(false)
      }
  })
})

it.each([
  `KAFKA_PW=${WORD}\n${HEX}`,
  `Map.of("ssl.key.password", "${WORD}")\n${HEX}`,
  `login mia/${WORD}\nsent ${LITERAL}`,
  `# ${WORD}\n${HEX}`,
  `${HEX} // ${WORD}`,
  `{"login":"mia","pin":"${WORD}"}`,
  `Plain(b"mia", b"${WORD}")`,
  `login as mia/${WORD} failed: kafka server: SASL Authentication failed`,
  `{"topic":"pins","partition":0,"offset":1,"key":"k","payload":"${WORD}"}`,
  `${LOGIN}\n${HEX}`,
])('stores the frames, but not the words, of %j', { tags: 'landing' }, async (text) => {
  const page = await openDecode()
  await page.change(text, 'all')
  expect(page.isStored(WORD)).toBe(false)
  expect(spellFrames(await page.openAll()).includes(hexEncode(HEARTBEAT))).toBe(
    text.includes(HEX) || text.includes(LITERAL),
  )
})

it.each([
  HEX,
  hexEncode(HEARTBEAT),
  SAMPLES[0]!,
  SAMPLES.at(-1)!,
  TCPDUMP,
  `[${HEARTBEAT.join(', ')}]`,
  HEX.slice(0, -1),
])('stores %j as it is, also beside typed notes', { tags: 'landing' }, async (text) => {
  const page = await openDecode()
  await page.change(text, 'all')
  await page.change(`# my note\n${text}`)
  expect((await page.openAll()).map(({ state }) => state.text)).toEqual([`# my note\n${text}`])
})

it(
  'keeps a text through a reload, and stores it from Keep until the next words are pasted',
  { tags: 'landing' },
  async () => {
    const page = await openDecode()
    const text = `${WORD} sent ${LITERAL}`
    await page.change(text, 'all')
    await page.edit('typed-1')
    page.paste.keepText()
    await flushWrites()
    await page.insert(`\n${WORDS[1]!}`)
    expect([page.isStored(WORD), page.isStored(WORDS[1]!)]).toEqual([true, false])
    const again = (await page.tab.reload()) as Paste
    expect([again.state.text, spellFrames([again])]).toEqual([
      `${text}\n${WORDS[1]!}`,
      expect.stringContaining('typed-1'),
    ])
  },
)

it('lets Keep override the detector, but not the secret of a frame', { tags: 'landing' }, async () => {
  for (const [text, isKept] of [
    [`password=${WORD}\n${HEX}`, true],
    [LOGIN, false],
  ] as const) {
    const page = await openDecode()
    await page.change(text, 'all')
    expect(page.isInTab(WORD)).toBe(false)
    page.paste.keepText()
    await flushWrites()
    expect(page.isStored(WORD)).toBe(isKept)
  }
})

it('stores only the printed record that is edited, with its topic', { tags: 'landing' }, async () => {
  const page = await openDecode()
  const line = (payload: string) => JSON.stringify({ topic: 'pins', partition: 0, offset: 1, key: 'k', payload })
  await page.change(`${line('first one')}\n${line(WORD)}`, 'all')
  const first = page.paste.state.found!.frames.findIndex(({ printed }) => printed?.part === 'value')
  listDocuments(page.paste)[first]!.amend({ bytes: utf8Encode('typed-1') })
  await flushWrites()
  expect([page.isStored('typed-1'), page.isStored(WORD), page.isStored('pins'), page.isStored('first one')]).toEqual([
    true,
    false,
    true,
    false,
  ])
})

describe.each([1, 3, 500])('an edit among %i frames', { tags: 'landing' }, (count) => {
  const CHANGES: Record<string, (page: Awaited<ReturnType<typeof openDecode>>) => Promise<void>> = {
    'a line of code': (page) => page.insert('\nthis.key = key;'),
    'a password': (page) => page.insert(`\npassword=${WORD}`),
    'a login': (page) => page.insert(`\n${LOGIN}`),
    'another paste': (page) => page.change(HEX, 'all'),
    'words in its place': (page) => page.change('just words', 'all'),
    'an empty box': (page) => page.change(''),
    'the removal of its line': (page) => page.change(`${HEX}\n${page.paste.showText().text.replace(/^.*/, '')}`),
  }
  it.each(Object.keys(CHANGES).flatMap((name) => [HEX, `sent ${LITERAL}`].map((line) => [name, line] as const)))(
    'is in Recent documents after %s (%#)',
    async (name, line) => {
      const page = await openDecode()
      await page.change(Array<string>(count).fill(line).join('\n'), 'all')
      await page.edit('typed-1')
      await CHANGES[name]!(page)
      expect(spellFrames(await page.openAll())).toContain('typed-1')
      expect(page.isStored(WORD)).toBe(false)
    },
  )
})

it.each([`password=${WORD}\n${HEX}`, `# ${WORD}\n${HEX}`, `# ${WORD}\n${LOGIN}\n${HEX}`])(
  'opens what 2.0.0 has stored whole, also after an edit: %j',
  { tags: 'landing' },
  async (input) => {
    const storage = createMemoryStorage()
    const info = {
      id: 'old',
      href: 'decode/',
      title: '',
      about: '',
      size: 9,
      changedAt: Date.now(),
      kind: 'paste',
    } as const
    storage.held.set(info.id, { info, content: { version: 2, input, form: null, selected: 0, edited: [] } })
    const paste = (await new BrowserTab(storage).openRecent(info)) as Paste
    await flushWrites()
    expect([paste.state.text, [...storage.held.keys()]]).toEqual([input, ['old']])
    await listDocuments(paste).at(-1)!.edit({ op: 'set', path: 'body.GroupId', value: 'typed-1' })
    await flushWrites()
    expect([...storage.held.values()].map(({ content }) => (content as { input: string }).input)).toContain(input)
  },
)
