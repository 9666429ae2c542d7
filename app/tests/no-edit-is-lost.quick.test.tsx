/**
 * The law of documents. A state with typed values opens from Recent documents, in any tab, until its user edits it further,
 * undoes that edit or removes it. Nothing else is listed as edited.
 */
import * as fc from 'fast-check'
import { expect, it, vi } from 'vitest'
import { decodeAs, exampleFrame, getApi, hexText, type Side, SIDES } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import type { ByteDocument } from '../document/byte-document.ts'
import { createStoredDocuments, type StoredInfo } from '../document/stored-documents.ts'
import { convertFrame } from '../features/compare/convert-frame.ts'
import { Paste } from '../features/paste/paste.ts'
import type { WholeFrame } from '../features/share/open-exchange.ts'
import { ComparisonModel, exampleOf, SLOTS } from '../pages/compare/comparison.ts'
import { BrowserTab, listDocuments, type Model } from '../testing/browser-tab.ts'
import { createMemoryStorage } from '../testing/memory-storage.ts'
import { flushWrites } from '../ui/flush-writes.ts'

const HEARTBEAT = getApi('Heartbeat')!
const NEWEST = 4
const PATHS = {
  request: ['body.GroupId', 'body.MemberId', 'body.GroupInstanceId'],
  response: ['body.ThrottleTimeMs'],
}
/** No sample has a value this large. */
const FIRST_VALUE = 7_000_000
const HREFS = [`api/Heartbeat/?v=${NEWEST}&values=example`, 'compare/', 'decode/']

const sampleOf = (side: Side) => exampleOf({ side, apiKey: HEARTBEAT.apiKey, version: NEWEST })
const SAMPLE_HEX = hexText(sampleOf('request').bytes)
const TEXTS = [SAMPLE_HEX, `sent b'${SAMPLE_HEX.replace(/ ?(..)/g, '\\x$1')}' to the broker`]

/** The typed values of a frame, with those that its version hides. */
function listTyped(document: ByteDocument): string[] {
  const { bytes, spec } = convertFrame(document.source() as WholeFrame, NEWEST)!
  const layout = decodeAs(bytes, spec)
  const values = PATHS[spec.side].map((path) => `${path}=${layout.value(layout.row(path)) as string}`)
  return values.filter((value) => Number(value.split('=')[1]) >= FIRST_VALUE)
}

const stateOf = (model: Model): string => listDocuments(model).flatMap(listTyped).sort().join(' ')

type Kind = 'continues' | 'replaces'

/** What must be listed, and what may be. */
class Oracle {
  readonly held = new Set<string>()
  /** States that two documents have had at once. Editing one of them leaves the other. */
  readonly doubled = new Set<string>()
  readonly #steps = new WeakMap<Model, Record<'undo' | 'redo', { state: string; kind: Kind }[]>>()

  stepsOf(model: Model) {
    if (!this.#steps.has(model) || !Object.values(model.history.store.getState()).includes(true))
      this.#steps.set(model, { undo: [], redo: [] })
    return this.#steps.get(model)!
  }

  move(from: string, to: string, kind: Kind, isReturn = false): void {
    if (this.held.has(to) && !isReturn && (to !== from || kind === 'replaces')) this.doubled.add(to)
    if (to === from) this.doubled.add(to)
    if (kind === 'continues') this.held.delete(from)
    if (to !== '') this.held.add(to)
  }
}

async function createBrowser(oldCount: number) {
  const storage = createMemoryStorage()
  const oracle = new Oracle()
  let nextValue = FIRST_VALUE
  const tabs = [new BrowserTab(storage), new BrowserTab(storage)]
  const openedStates = new Set<string>()
  const opened = new Map<string, string>()
  const list = async () => (await createStoredDocuments(storage).list()).filter(({ kind }) => kind === 'edited')
  const readState = async (info: StoredInfo): Promise<string> => {
    if (!opened.has(info.id)) opened.set(info.id, stateOf(await new BrowserTab(storage).openRecent(info)))
    return opened.get(info.id)!
  }

  // As 2.0.0 has stored them.
  for (let i = 0; i < oldCount; i++) {
    const bytes = exampleFrame(HEARTBEAT, 'response', NEWEST)
    new DataView(bytes.buffer, bytes.byteOffset).setInt32(9, nextValue)
    const info = {
      id: `old-${i}`,
      href: HREFS[0]!,
      title: '',
      about: '',
      size: 40,
      changedAt: i,
      kind: 'edited',
    } as const
    storage.held.set(info.id, {
      info,
      content: { version: NEWEST, filling: 'example', response: { bytes, formats: new Map() } },
    })
    oracle.held.add(`body.ThrottleTimeMs=${nextValue++}`)
  }

  /** `replaced` are the frames that the command replaces. */
  async function run(tab: BrowserTab, command: () => unknown, replaced: readonly (ByteDocument | undefined)[] = []) {
    const { model, history } = tab
    const [before, steps] = [stateOf(model), oracle.stepsOf(model)]
    const kind = replaced.some((one) => one?.source().unedited) ? 'replaces' : 'continues'
    expect(replaced.filter((one) => one && listTyped(one).length > 0 && !one.source().unedited)).toEqual([])
    const onStep = vi.fn()
    const stop = history.store.subscribe(onStep)
    await command()
    if (model instanceof Paste) await model.settled()
    history.endRun()
    stop()
    if (onStep.mock.calls.length === 0) {
      expect(stateOf(model)).toBe(before)
      return
    }
    steps.undo.push({ state: before, kind })
    steps.redo = []
    oracle.move(before, stateOf(model), kind)
    // The new document can keep a state that the other tab still shows as its own, and may edit further.
    const isShownTwice = tabs.some((other) => other !== tab && stateOf(other.model) === stateOf(model))
    if (kind === 'replaces' && isShownTwice) oracle.doubled.add(stateOf(model))
  }

  async function travel(tab: BrowserTab, direction: 'undo' | 'redo'): Promise<void> {
    const [before, steps] = [stateOf(tab.model), oracle.stepsOf(tab.model)]
    const step = steps[direction].pop()
    expect(tab.history[direction]()).toBe(step !== undefined)
    if (!step) return
    if (tab.model instanceof Paste) await tab.model.settled()
    expect(stateOf(tab.model)).toBe(step.state)
    // Another page that has opened the same record continues that one, and not the record of this return.
    if (openedStates.has(step.state)) oracle.doubled.add(step.state)
    steps[direction === 'undo' ? 'redo' : 'undo'].push({ state: before, kind: step.kind })
    oracle.move(
      before,
      step.state,
      direction === 'undo' ? 'continues' : step.kind,
      direction === 'undo' && step.kind === 'replaces',
    )
  }

  async function type(tab: BrowserTab, n: number): Promise<void> {
    const documents = listDocuments(tab.model)
    const document = documents[n % documents.length]
    if (!document) return
    const { layout, spec } = document.store.getState()
    const paths = PATHS[spec.side!].filter((path) => layout.row(path) >= 0)
    const [path, value] = [paths[(n >> 1) % paths.length], nextValue++]
    if (path === undefined) return
    await run(tab, async () => {
      await document.edit({ op: 'set', path, value: spec.side === 'request' ? String(value) : value })
      document.settle()
      await document.flush()
    })
    expect(stateOf(tab.model)).toContain(`${path}=${value}`)
  }

  async function stepVersion(tab: BrowserTab, n: number): Promise<void> {
    const { model } = tab
    const [before, version] = [stateOf(model), n % (NEWEST + 1)]
    if (model instanceof ComparisonModel)
      await run(tab, () => (n % 7 === 0 ? model.swap() : model.convert(SLOTS[n % 2]!, version)))
    else if (!(model instanceof Paste)) await run(tab, () => model.setVersion(version))
    expect(stateOf(model)).toBe(before)
  }

  function replace(tab: BrowserTab, n: number): Promise<void> {
    const { model } = tab
    const [all, side] = [listDocuments(model), SIDES[n % 2]!]
    if (model instanceof ComparisonModel)
      return run(tab, () => model.enter(SLOTS[n % 2]!, sampleOf('request')), [model.store.getState()[SLOTS[n % 2]!]])
    if (model instanceof Paste) {
      if (n % 4 === 3) return run(tab, () => all[0]?.replace(sampleOf('request')), all.slice(0, 1))
      return run(
        tab,
        () => model.change(n % 4 === 2 ? { input: '' } : { input: TEXTS[n % 2]!, pasted: 'all', foreign: 'all' }),
        all,
      )
    }
    const commands = [
      () => run(tab, () => model.fillBoth((['example', 'smallest', 'nulls'] as const)[n % 3]!), all),
      () => run(tab, () => model.fill(side, 'defaults'), [model[side]]),
      () => run(tab, () => model.reset(), all),
      () => run(tab, () => model.fillError(model.original('response').bytes, () => undefined), [model.response]),
    ]
    return commands[(n >> 1) % commands.length]!()
  }

  const listStates = async (): Promise<string[]> => Promise.all((await list()).map(readState))

  /** Lets the storage work again, and checks the law. */
  async function save(): Promise<void> {
    for (const { session } of tabs) session.serve('works')
    await flushWrites()
    await flushWrites()
    const listed = (await listStates()).filter((state) => state !== '')
    expect(
      [...oracle.held].filter((state) => !listed.includes(state)),
      'lost',
    ).toEqual([])
    expect(
      listed.filter((state) => !oracle.held.has(state) && !oracle.doubled.has(state)),
      'left over',
    ).toEqual([])
  }

  /** Opening shows a state that is held, or the one that this tab had, and writes nothing. */
  async function look(go: () => Promise<unknown>): Promise<void> {
    await save()
    const ids = [...storage.held.keys()]
    await go()
    await save()
    expect([...storage.held.keys()]).toEqual(ids)
  }

  const pick = async (n: number) => (await list()).at(n % Math.max(1, Math.min(6, (await list()).length)))

  const actions: Record<string, (tab: BrowserTab, n: number) => unknown> = {
    type,
    stepVersion,
    replace,
    undo: (tab) => travel(tab, 'undo'),
    redo: (tab) => travel(tab, 'redo'),
    async go(tab, n) {
      await tab.go(HREFS[n % HREFS.length]!)
      for (const one of 'api' in tab.model ? [] : [0, 1]) await replace(tab, one)
    },
    back: (tab, n) => (n % 2 === 0 ? tab.move(-1) : look(() => tab.move(-1))),
    forward: (tab) => tab.move(1),
    reload: (tab) =>
      look(async () => {
        const before = stateOf(tab.model)
        const isHeld = oracle.held.has(before) && !oracle.doubled.has(before)
        await tab.reload()
        if (isHeld) expect(stateOf(tab.model)).toBe(before)
      }),
    /** The URL has the edit whose write is lost with the page. */
    async crash(tab, n) {
      if (!('api' in tab.model) || tab.model.version() !== NEWEST) return
      await save()
      tab.session.serve('waits')
      await type(tab, n)
      const before = stateOf(tab.model)
      expect(stateOf(await tab.reload())).toBe(before)
    },
    duplicate: (tab) => look(async () => (tabs[1 - tabs.indexOf(tab)] = await tab.duplicate())),
    openRecent: (tab, n) =>
      look(async () => {
        const info = await pick(n)
        if (info) expect(stateOf(await tab.openRecent(info))).toBe(await readState(info))
      }),
    async remove(tab, n) {
      await save()
      const info = await pick(n)
      if (!info) return
      const state = await readState(info)
      const [removed] = (await tab.session.documents.remove([info]))!
      if (n % 3 === 0) await tab.session.documents.add(removed!.info, removed!.content)
      else oracle.held.delete(state)
    },
    delay: (tab) => tab.session.serve('waits'),
    /** A failed write keeps the last stored version. */
    async fail(tab, n) {
      await save()
      const before = await listStates()
      tab.session.serve('fails')
      await (n % 3 === 0 ? replace(tab, n) : type(tab, n))
      await flushWrites()
      expect(await listStates()).toEqual(before)
    },
    beginWrites: () => void flushWrites(),
    save,
  }
  for (const tab of tabs) await tab.go(HREFS[0]!)
  const close = async (): Promise<void> => {
    for (const { session } of tabs) session.serve('closed')
    await flushWrites()
  }
  const seen = new WeakSet<Model>()
  const act = async (name: string, tab: number, n: number): Promise<void> => {
    await actions[name]!(tabs[tab]!, n)
    const isOpening = ['back', 'forward', 'reload', 'crash', 'duplicate', 'openRecent'].includes(name)
    for (const { model } of tabs) {
      if (isOpening && (!seen.has(model) || !model.history.store.getState().canUndo)) openedStates.add(stateOf(model))
      seen.add(model)
    }
  }
  return { act, save, close }
}

const WEIGHTS = {
  type: 8,
  stepVersion: 3,
  replace: 4,
  undo: 4,
  redo: 2,
  go: 2,
  back: 2,
  forward: 1,
  reload: 2,
  crash: 1,
  duplicate: 1,
  openRecent: 3,
  remove: 1,
  delay: 1,
  fail: 1,
  beginWrites: 1,
  save: 2,
}
const action = fc.tuple(
  fc.constantFrom(...Object.entries(WEIGHTS).flatMap(([name, weight]) => Array<string>(weight).fill(name))),
  fc.constantFrom(0, 0, 1),
  fc.nat(47),
)

it.each([1, 3, 500])('loses no edit and lists no other state, in two tabs, from %i stored documents', async (count) => {
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 50, size: 'max' }), async (actions) => {
      const browser = await createBrowser(count)
      try {
        for (const one of actions) await browser.act(...one)
        await browser.save()
      } finally {
        await browser.close()
      }
    }),
    { numRuns: sweep(count === 500 ? 16 : 480, { quick: count === 500 ? 1 : 8 }) },
  )
})

it.each(['duplicate', 'reload'])(
  'a removed document stays removed after Back and a %s',
  { tags: 'landing' },
  async (load) => {
    const browser = await createBrowser(1)
    const steps = { type: 0, go: 0, remove: 20, reload: 0, back: 0 }
    try {
      for (const [name, n] of [...Object.entries(steps), [load, 0] as const]) await browser.act(name, 0, n)
      await expect(browser.save()).resolves.toBeUndefined()
    } finally {
      await browser.close()
    }
  },
)
