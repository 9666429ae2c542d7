import { expect, it } from 'vitest'
import { Paste } from './paste.ts'

const hello = (id: number): string => `0000000b00120000${id.toString(16).padStart(8, '0')}000163`
const lines = (count: number, first = 1): string => Array.from({ length: count }, (_, i) => hello(first + i)).join('\n')

async function open(input: string): Promise<Paste> {
  const paste = new Paste()
  paste.change({ input, pasted: 'all' })
  await paste.settled()
  return paste
}

const setId = ({ documents, state }: Paste, index: number, value: number): Promise<void> =>
  documents.of(state.found!.frames[index]!).edit({ op: 'set', path: 'header.correlationId', value })

it.each([1, 3, 500])('keeps two pastes of %i frames apart: text, selection, edits and undo', async (count) => {
  const [one, other] = await Promise.all([open(lines(count)), open(lines(count))])
  one.select(count - 1)
  await setId(one, 0, 999)
  other.change({ input: lines(count, 2) })
  await other.settled()
  expect([one.showText().text, one.state.selected]).toEqual([lines(count).replace(hello(1), hello(999)), count - 1])
  expect([other.showText().text, other.state.selected]).toEqual([lines(count, 2), 0])
  other.history.undo()
  expect([other.showText().text, one.showText().text.slice(0, 30)]).toEqual([lines(count), hello(999)])
  one.history.undo()
  expect([one.showText().text, one.state.selected]).toEqual([lines(count), 0])
})

it('makes one undo step of each kind of change', async () => {
  const paste = await open(lines(3))
  const describe = () => [paste.state.text, paste.state.file, paste.state.form, paste.state.part]
  const seen = []
  const file = new File([new Uint8Array(8)], 'zeros')
  for (const change of [
    { form: 'hex' },
    { part: { start: 0, end: 30 } },
    { input: hello(7) },
    { input: file },
  ] as const) {
    seen.push(describe())
    paste.change(change)
    await paste.settled()
    expect(describe()).not.toEqual(seen.at(-1))
  }
  for (const earlier of seen.toReversed()) expect(paste.history.undo() && describe()).toEqual(earlier)
})

it('undoes only the edits of some frames while its history is restricted to them', async () => {
  const paste = await open(lines(3))
  const { history, documents, state } = paste
  await setId(paste, 0, 7)
  await setId(paste, 1, 8)
  const lift = history.restrictTo([documents.of(state.found!.frames[0]!)])
  expect([history.undo(), history.undo(), history.store.getState().canUndo]).toEqual([true, false, false])
  expect(paste.showText().text).toBe([1, 8, 3].map(hello).join('\n'))
  lift()
  while (history.undo());
  expect(paste.state.status).toBe('empty')
})
