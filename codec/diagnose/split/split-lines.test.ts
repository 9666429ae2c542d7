import { expect, it } from 'vitest'
import { exampleFrame, findFrames, getApi, hexEncode, listApis, stableVersion } from '../../index.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'

async function find(...lines: string[]) {
  return Array.fromAsync((await findFrames(lines.join('\n'))).frames)
}

const split = async (...lines: string[]) => (await find(...lines)).map(({ bytes }) => hexEncode(bytes))
const resized = (hex: string, by: number) => (hex.length / 2 - 4 + by).toString(16).padStart(8, '0') + hex.slice(8)
const wrapped = (hex: string) => hex.replace(/.{32}(?=.)/g, '$&\n')

const examplesOf = (name: string) =>
  (['request', 'response'] as const).map((side) =>
    hexEncode(exampleFrame(getApi(name)!, side, stableVersion(getApi(name)!))),
  ) as [string, string]

const NAMES = sweep(listApis(), { landing: isCommonApi }).map(({ name }) => name)

it.each(NAMES)('lets no %s with a wrong size swallow the next line', { tags: 'landing' }, async (name) => {
  const [request, response] = examplesOf(name)
  for (const by of [4, -1, 1, 1000])
    for (const lines of [
      [resized(request, by), request],
      [resized(request, by), response],
      [request, resized(response, by), request],
    ])
      expect(await split(...lines)).toEqual(lines)
  // Without a request, bytes after a size that is too small can be those of another API's next frame.
  for (const by of [4, -1, 1, 1000]) {
    const frames = await split(resized(response, by), response)
    expect([frames.slice(0, -1).join(''), frames.at(-1)]).toEqual([resized(response, by), response])
  }
})

it.each(NAMES)('does not divide one %s that has a wrong size and several lines', { tags: 'landing' }, async (name) => {
  for (const frame of examplesOf(name).map((hex) => resized(hex, 4)))
    for (const text of [wrapped(frame), frame.replace(/../g, '$&\n')]) expect(await split(text)).toEqual([frame])
})

const FAULTS: readonly ((hex: string) => string)[] = [
  (hex) => resized(hex, 4),
  (hex) => resized(hex, -2),
  (hex) => hex.slice(0, -4),
  (hex) => hex.slice(0, 8).match(/../g)!.reverse().join('') + hex.slice(8),
]

it.each(sweep(['Metadata', 'Heartbeat', 'Produce']))(
  'keeps a broken %s request and its broken response apart',
  { tags: 'landing' },
  async (name) => {
    const [request, response] = examplesOf(name)
    for (const first of FAULTS)
      for (const second of FAULTS) {
        const lines = [first(request), second(response)]
        expect(await split(...lines)).toEqual(lines)
        expect(await split(...lines, ...lines)).toEqual([...lines, ...lines])
      }
  },
)

it.each([
  ['StopReplica', 3, 0, 57],
  ['Fetch', 16, 0, 30],
  ['AlterPartitionReassignments', 0, 1, 53],
  ['Produce', 4, 0, 41],
])('does not divide a broken %s request at a row that has its correlation id', async (name, version, id, width) => {
  const request = Buffer.from(exampleFrame(getApi(name)!, 'request', version))
  request.writeInt32BE(id, 8)
  expect(request.readInt32BE(width + 4)).toBe(id)
  for (const frame of FAULTS.map((damage) => damage(hexEncode(request))))
    expect(await split(...frame.match(new RegExp(`.{1,${2 * width}}`, 'g'))!)).toEqual([frame])
})

const [REQUEST, RESPONSE] = examplesOf('Metadata')

it('keeps attempts apart that are wrapped, truncated or all wrong', async () => {
  const [first, second] = [resized(REQUEST, 4), resized(REQUEST, -2)]
  expect(await split(wrapped(first), wrapped(REQUEST))).toEqual([first, REQUEST])
  expect(await split(REQUEST.slice(0, 60), REQUEST)).toEqual([REQUEST.slice(0, 60), REQUEST])
  expect(await split(resized(RESPONSE, -1), RESPONSE)).toEqual([resized(RESPONSE, -1), RESPONSE])
  expect(await split(first, REQUEST.replace(/../g, '$& '))).toEqual([first, REQUEST])
  expect(await split(first, second, REQUEST)).toEqual([first, second, REQUEST])
})

it('reads a request without a size by itself', async () => {
  const bare = REQUEST.slice(8)
  for (const lines of [
    [bare, bare],
    [REQUEST, bare],
    [bare, resized(REQUEST, 4), REQUEST],
  ]) {
    expect(await split(...lines)).toEqual(lines)
    expect((await find(...lines)).map(({ spec }) => spec.side)).toEqual(lines.map(() => 'request'))
  }
  expect(await split(resized(REQUEST, 4).slice(0, 8), bare)).toEqual([resized(REQUEST, 4)])
})

it.each([
  ['base64', (hex: string) => Buffer.from(hex, 'hex').toString('base64')],
  ['a list', (hex: string) => `[${Buffer.from(hex, 'hex').join(', ')}]`],
  ['a literal', (hex: string) => `b'${hex.replace(/../g, '\\x$&')}'`],
  ['log lines', (hex: string) => `10:00:00 DEBUG sent ${hex}`],
])('keeps two attempts in %s apart', async (_, write) => {
  const frames = [resized(REQUEST, 4), REQUEST]
  expect(await split(...frames.map(write))).toEqual(frames)
})

it('pairs a response with the last attempt at its request, unless each attempt has one', async () => {
  const partners = async (...lines: string[]) => (await find(...lines)).slice(2).map(({ partner }) => partner)
  expect(await partners(resized(REQUEST, 4), REQUEST, RESPONSE)).toEqual([1])
  expect(await partners(REQUEST, REQUEST, RESPONSE, RESPONSE)).toEqual([0, 1])
})

it('reads another attempt at a response by the same request', async () => {
  const [request, response] = examplesOf('Heartbeat')
  expect((await find(request, resized(response, 4), response))[2]).toMatchObject({ sure: true, spec: { apiKey: 12 } })
})
