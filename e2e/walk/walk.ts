/**
 * A random walk over the site in two tabs: ordinary actions, chosen by a seed, with the rules checked after each one.
 *
 *   choose an action -> run it -> the rule for its kind (look, edit, undo or move) -> the rules for every state
 *
 * Each tab has the states that undo and redo must return to. What is stored is expected in both, also after a load.
 */
import type { BrowserContext } from '@playwright/test'
import { action, type Action, noArgs, oneOf, type Random } from './action.ts'
import { EDITS } from './edits.ts'
import { type ExpectedHistory, TabHistories } from './expected-history.ts'
import { ExpectedRecords } from './expected-records.ts'
import { findTypedValues } from './find-typed-values.ts'
import { differsFrom, hasDocument, hasUnreadableGrid, isSameContent } from './frames.ts'
import { APIS, STARTS } from './inputs.ts'
import { LOOKS } from './looks.ts'
import { anyRecent, MOVES } from './moves.ts'
import type { PageState } from './probe.ts'
import { RULES } from './rules.ts'
import { prepareContext, Tab, Unavailable } from './tab.ts'
import { TypedValues } from './typed-values.ts'

export type Step = readonly [action: string, args: unknown]

/** Between two steps. It is long enough that their keystrokes are separate undo steps. */
const PAUSE_MS = 1500

const travel = (name: string, keys: string, weight: number): Action =>
  action(
    (now) => hasDocument(now) && (now.buttons.includes(name) ? weight : 2),
    oneOf('key', 'button'),
    (tab, how) => (how === 'key' ? tab.press(keys) : tab.clickButton(`^${name}$`)),
  )

const TRAVELS = { undo: travel('Undo', 'ControlOrMeta+z', 20), redo: travel('Redo', 'ControlOrMeta+Shift+z', 24) }

const ACTIONS: Readonly<Record<string, Action>> = { ...LOOKS, ...EDITS, ...MOVES, ...TRAVELS }

interface Removal {
  readonly nth: number
  readonly isUndone: boolean
}

/** With the steps that concern both tabs, which `Walk` takes itself. */
const CHOICES: Readonly<Record<string, Omit<Action, 'run'>>> = {
  ...ACTIONS,
  switchTab: { weight: ({ record }) => (record === undefined ? 3 : 12), choose: noArgs },
  findTypedValues: { weight: () => 4, choose: noArgs },
  removeRecent: {
    weight: ({ recent }) => recent.length > 0 && 30,
    choose: (random): Removal => ({ nth: anyRecent(random), isUndone: random.pick([true, false]) }),
  },
}

/** These can make an undo step that changes nothing that the walk can see. */
const QUIET_EDITS = new Set(['chooseValues', 'replaceText', 'typeText', 'swap', 'startAgain', 'updateText', 'applyFix'])

/** A new page starts without a focus, Escape in the search box gives it up, and a narrow window hides parts. */
const FOCUS_MOVERS = new Set([...Object.keys(MOVES), 'pressReadingKey', 'resize'])

export class Walk {
  readonly steps: Step[] = []
  readonly #records = new ExpectedRecords()
  readonly #typed = new TypedValues()
  readonly #histories = new Map<Tab, TabHistories>()
  /** It is opened when it is first needed. */
  #otherTab: Tab | undefined

  private constructor(public tab: Tab) {
    this.#add(tab)
  }

  static async start(context: BrowserContext, url: string): Promise<Walk> {
    return new Walk(await Tab.open(await prepareContext(context), url))
  }

  /** Takes a step, unless the page has nothing for it. */
  async take(step: Step): Promise<void> {
    const [name, args] = step
    this.steps.push(step)
    if (name === 'switchTab') await this.#switchTab()
    else if (name === 'findTypedValues') await this.#findTypedValues()
    else if (name === 'removeRecent') await this.#removeRecent(args as Removal)
    else if (!(await this.#act(step))) this.steps.pop()
  }

  #add(tab: Tab): Tab {
    const histories = new TabHistories()
    this.#histories.set(tab, histories)
    tab.page.on('load', () => histories.clear())
    this.#records.note(tab.now)
    return tab
  }

  async #switchTab(): Promise<void> {
    const left = this.tab
    const time = await left.page.evaluate(() => Date.now())
    this.tab = this.#otherTab ?? this.#add(await Tab.open(left.page.context(), './'))
    this.#otherTab = left
    const before = this.tab.now
    await this.tab.page.bringToFront()
    await this.tab.page.evaluate((later) => clock.advance(later - Date.now()), time)
    await this.tab.settle()
    await this.tab.check('a tab stays as it was left', differsFrom(before))
  }

  async #findTypedValues(): Promise<void> {
    if (this.#typed.held.length === 0) return
    await this.#switchTab()
    await findTypedValues(this.tab, this.#typed.held, (step) => this.#act(step))
    await this.#switchTab()
  }

  async #removeRecent({ nth, isUndone }: Removal): Promise<void> {
    const { tab } = this
    await this.#act(['showRecent', null])
    const { recent } = tab.now
    const { record } = recent[nth % recent.length] ?? {}
    if (record === undefined) return
    await tab.click({ selector: '.recent li button', nth })
    if (isUndone) await tab.click({ selector: '.recent-removed button' })
    const expected = recent.map((one) => one.record).filter((one) => isUndone || one !== record)
    await tab.check(isUndone ? 'Undo brings a removed document back' : 'Remove takes one document', (now) => {
      const listed = now.recent.map((one) => one.record)
      return String(listed) !== String(expected) && `expected ${String(expected)}, but found ${String(listed)}`
    })
    if (!isUndone) this.#typed.releaseDocument(this.#records.remove(record))
  }

  /** Runs an action in the current tab, and checks the rules. Returns false if the page has nothing for it. */
  async #act(step: Step): Promise<boolean> {
    const { tab } = this
    const [name, args] = step
    const before = tab.now
    const histories = this.#histories.get(tab)!
    const history = histories.of(before)
    await tab.page.evaluate((pause) => clock.advance(pause), PAUSE_MS)
    try {
      await ACTIONS[name]!.run(tab, args)
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error
      if (tab.now === before) return false
      if (tab.now.hasMenu) await tab.press('Escape')
    }
    const isMove = name in MOVES || tab.now.visit !== before.visit
    if (name in LOOKS) await tab.check('looking changes nothing', differsFrom(before))
    else if (name === 'undo' || name === 'redo') await this.#checkTravel(history, name)
    else if (isMove) await tab.check('coming back loses nothing', (now) => this.#records.findLoss(now))
    else await this.#recordEdit(history, step)
    if (name === 'reloadAtOtherVersion') histories.of(tab.now).forget()
    if (!isMove) for (const record of history.follow(tab.now, name === 'undo')) this.#records.link(record, tab.now)
    else if (name === 'reloadAtOtherVersion') this.#records.link(before.record, tab.now)
    this.#records.note(tab.now)
    for (const [rule, findFault] of Object.entries(RULES)) await tab.check(rule, findFault)
    if (!FOCUS_MOVERS.has(name))
      await tab.check('the focus is not lost', ({ focus }) => focus === 'body' && before.focus !== 'body')
    return true
  }

  async #checkTravel(history: ExpectedHistory, direction: 'undo' | 'redo'): Promise<void> {
    const expected = history[direction].pop()
    if (expected) {
      await this.tab.check(`${direction} is exact`, differsFrom(expected.state))
      history[direction === 'undo' ? 'redo' : 'undo'].push({ ...expected, state: history.last })
      this.#typed[direction](expected.change)
    } else if (history.isComplete) await this.tab.check(`${direction} stops at the end`, differsFrom(history.last))
    else {
      history.forget()
      await this.#typed.edit([direction, null], history, this.tab.now)
    }
  }

  async #recordEdit(history: ExpectedHistory, step: Step): Promise<void> {
    const [before, now] = [history.last, this.tab.now]
    const change = await this.#typed.edit(step, history, now)
    const isFirstFrame = before.kind === 'compare' && before.panes.length === 0
    const mayBeHidden = QUIET_EDITS.has(step[0]) || hasUnreadableGrid(now) || hasUnreadableGrid(before)
    if (isFirstFrame || now.kind !== before.kind) history.forget()
    else if (!isSameContent(now, before)) history.push({ state: before, change })
    else if (mayBeHidden) history.forget()
  }
}

/** Mulberry32. */
function createRandom(seed: number): Random {
  let state = seed
  const below = (count: number): number => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return Math.floor((((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32) * count)
  }
  return { below, pick: (choices) => choices[below(choices.length)]! }
}

/** The start of a seed's walk, and the source of its steps. */
export function planWalk(seed: number): { readonly url: string; readonly chooseStep: (now: PageState) => Step } {
  const random = createRandom(seed)
  return {
    url: STARTS[seed % STARTS.length]!(random.pick(APIS)),
    chooseStep(now) {
      const names = Object.entries(CHOICES).flatMap(([name, one]) => Array<string>(one.weight(now) || 0).fill(name))
      const name = random.pick(names)
      return [name, CHOICES[name]!.choose(random, now)]
    },
  }
}
