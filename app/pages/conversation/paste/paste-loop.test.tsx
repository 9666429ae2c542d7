/** Random sequences of an author's actions on the page's stores. After each, text, heading, verdict and bytes agree. */
import fc from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { exampleFrame, getApi, hexEncode, isBroken, spliced } from '../../../../codec/index.ts'
import { runs } from '../../../../codec/testdata/runs.ts'
import { EMPTY_PASTE, findSelectedItem, pasteStore } from '../../../features/paste/paste-store.ts'
import { storedDocuments } from '../../../features/recent/site-storage.ts'
import { newId } from '../../../routing/router.ts'
import { flushWrites } from '../../../ui/flush-writes.ts'
import { diagnoseFrame, readInput } from '../../../workers/engine.ts'
import { bytesNow, documentOf, withEdits } from '../frame-documents.ts'
import { nameFound } from './describe-paste.ts'
import { appendText, changeText } from './insert-text.ts'
import { followText } from './live-paste.ts'
import { showText } from './shown-text.ts'
import { syncPaste } from './stored-paste.ts'
import { clearTextHistory, hasDiscardedEdits, textHistory, undoInText } from './text-history.ts'

const example = (name: string, side: 'request' | 'response', version: number) =>
  hexEncode(exampleFrame(getApi(name)!, side, version), ' ')

const TEXTS = [
  '000000130012000000000001000568656c6c6f',
  '0000000F 0012 0000 00000002 0005 68656C6C6F',
  '0000002f0003000c000000050a676f2d636c69656e74000200000000000000000000000000000000076f726465727300010000',
  `${example('Metadata', 'request', 4)}\n${example('Metadata', 'response', 4)}`,
  example('Heartbeat', 'request', 4),
  'org.apache.kafka.common.errors.TopicAuthorizationException: Not authorized to access topics: [orders]',
]

const state = () => pasteStore.getState()
const inBox = () => showText(state()).text
const selectedItem = () => findSelectedItem(state().found!.items, state())!
const current = () =>
  selectedItem().kind === 'frame' ? documentOf(state().found!.frames[state().selected]!) : undefined
const snapshot = () => [inBox(), selectedItem().kind, selectedItem().index]

let leave = (): void => undefined
let documentId = ''

function visit(document: string, isReturn: boolean): Promise<void> {
  leave()
  state().restore(EMPTY_PASTE)
  documentId = document
  return new Promise((resolve) => {
    const arrival = { id: 1, document, isReturn, route: { page: 'paste' }, handover: {} } as const
    const stops = [syncPaste(arrival, () => undefined, resolve), followText(), clearTextHistory]
    leave = () => stops.forEach((stop) => stop())
  })
}

const ACTIONS = {
  replace: (n: number) => changeText(TEXTS[n % TEXTS.length]!, { start: 0, end: inBox().length }),
  async paste(n: number) {
    const before = inBox()
    expect(appendText(TEXTS[n % TEXTS.length]!)).toBe(true)
    await state().settled()
    expect(inBox().startsWith(before)).toBe(true)
    expect(selectedItem().ranges.at(-1)!.start).toBeGreaterThanOrEqual(before.length)
  },
  type: () => changeText(`${inBox()}\n`),
  select: (n: number) => state().selectItem(state().found!.items[n % state().found!.items.length]!),
  fix() {
    const now = current()?.store.getState()
    const fix = now && diagnoseFrame(now.bytes, now.spec).explanations[0]?.fix
    if (fix) current()!.replace({ bytes: spliced(now.bytes, [fix]) })
  },
  async edit(n: number) {
    const document = current()
    if (!document || document.store.getState().layout.problems.length > 0) return
    const path = document.store.getState().spec.side === 'request' ? 'header.clientId' : 'body.ClusterId'
    await document.edit({ op: 'set', path, value: 'shop'.repeat(1 + (n % 4)) })
    document.settle()
    await document.flush()
  },
  undo: () => current()?.undo(),
  undoInBox(n: number) {
    undoInText(n % 3 === 0)
    if (inBox() === '') undoInText(true)
  },
  redo: () => current()?.redo(),
  async back() {
    const before = snapshot()
    await visit(documentId, true)
    expect(snapshot()).toEqual(before)
  },
  async reload() {
    const before = snapshot()
    await flushWrites()
    // Under another id, it can only come from the storage.
    const [{ info, content }, id] = [(await storedDocuments.read(documentId))!, newId()]
    await storedDocuments.write({ ...info, id }, content)
    await visit(id, true)
    expect(snapshot()).toEqual(before)
  },
}

async function expectAgreement(): Promise<void> {
  await state().settled()
  const [found, shown] = [state().found!, showText(state())]
  const fresh = await readInput(shown.text, undefined, () => undefined)
  const summarise = ({ frames }: typeof found) =>
    frames.map(withEdits).map(({ bytes, worst }) => `${hexEncode(bytes)} ${isBroken(worst)}`)
  expect(summarise(found), shown.text).toEqual(summarise(fresh))
  expect(nameFound(found)).toBe(nameFound(fresh))
  expect([shown.outdated, hasDiscardedEdits(textHistory.getState())]).toEqual([[], false])
  for (const frame of found.frames) {
    const digits = shown.spansOf(frame).flatMap((at, i) => (i % 2 === 0 ? shown.text.slice(at, at + 2) : []))
    expect(digits.join('').toLowerCase()).toBe(hexEncode(bytesNow(frame)))
  }
}

it('keeps text and frames in agreement through any sequence of actions', async () => {
  const stored = new Map<string, Awaited<ReturnType<typeof storedDocuments.read>>>()
  vi.spyOn(storedDocuments, 'read').mockImplementation((id) => Promise.resolve(stored.get(id)))
  vi.spyOn(storedDocuments, 'write').mockImplementation((info, content) =>
    Promise.resolve(stored.set(info.id, { info, content }).has(info.id)),
  )
  // happy-dom has no locks, and a document without its lock is saved as a copy.
  vi.stubGlobal('navigator', {
    locks: { request: (_name: string, _how: object, hold: (lock: object) => unknown) => hold({}) },
  })
  onTestFinished(async () => {
    leave()
    await flushWrites()
    state().restore(EMPTY_PASTE)
    vi.restoreAllMocks()
    vi.unstubAllGlobals()
  })
  const action = fc.tuple(
    fc.constantFrom(...(Object.keys(ACTIONS) as (keyof typeof ACTIONS)[]), 'paste', 'fix'),
    fc.nat(11),
  )
  await fc.assert(
    fc.asyncProperty(fc.nat(11), fc.array(action, { maxLength: 14, size: 'max' }), async (first, actions) => {
      await visit(newId(), false)
      for (const [name, n] of [['replace', first] as const, ...actions]) {
        await ACTIONS[name](n)
        await expectAgreement()
      }
    }),
    { numRuns: runs(80) },
  )
})
