/**
 * A random walk over the site: ordinary actions, chosen by a seed, with the rules checked after each one.
 *
 *   choose an action -> run it -> the rule for its kind (look, edit, undo or move) -> the rules for every state
 *
 * For each document it keeps the states that undo and redo must return to.
 */
import type { BrowserContext } from '@playwright/test'
import { action, type Action, oneOf, type Random } from './action.ts'
import { EDITS } from './edits.ts'
import { differsFrom, hasUnreadableGrid, isSameContent } from './frames.ts'
import { APIS, STARTS } from './inputs.ts'
import { LOOKS } from './looks.ts'
import { MOVES } from './moves.ts'
import type { PageState } from './probe.ts'
import { RULES } from './rules.ts'
import { prepareContext, Tab, Unavailable } from './tab.ts'

export type Step = readonly [action: string, args: unknown]

/** Between two steps. It is long enough that their keystrokes are separate undo steps. */
const PAUSE_MS = 1500

const hasHistory = ({ kind }: PageState): boolean => kind === 'editor' || kind === 'decode' || kind === 'compare'

const travel = (name: string, keys: string, weight: number): Action =>
  action(
    (now) => hasHistory(now) && (now.buttons.includes(name) ? weight : 2),
    oneOf('key', 'button'),
    (tab, how) => (how === 'key' ? tab.press(keys) : tab.clickButton(`^${name}$`)),
  )

const TRAVELS = { undo: travel('Undo', 'ControlOrMeta+z', 20), redo: travel('Redo', 'ControlOrMeta+Shift+z', 24) }

const ACTIONS: Readonly<Record<string, Action>> = { ...LOOKS, ...EDITS, ...MOVES, ...TRAVELS }

/** These can make an undo step that changes nothing that the walk can see. */
const QUIET_EDITS = new Set(['chooseValues', 'replaceText', 'typeText', 'swap', 'startAgain', 'updateText', 'applyFix'])

/** A new page starts without a focus, Escape in the search box gives it up, and a narrow window hides parts. */
const FOCUS_MOVERS = new Set([...Object.keys(MOVES), 'pressReadingKey', 'resize'])

/** What the walk expects of a document's history. */
class ExpectedHistory {
  undo: PageState[] = []
  redo: PageState[] = []
  /** Whether the page has no steps beyond these. */
  isComplete = true

  /** The document when it was last seen. */
  constructor(public last: PageState) {}

  forget(): void {
    Object.assign(this, { undo: [], redo: [], isComplete: false })
  }
}

export class Walk {
  readonly steps: Step[] = []
  readonly #histories = new Map<string, ExpectedHistory>()

  private constructor(readonly tab: Tab) {
    tab.page.on('load', () => this.#histories.forEach((history) => history.forget()))
  }

  static async start(context: BrowserContext, url: string): Promise<Walk> {
    return new Walk(await Tab.open(await prepareContext(context), url))
  }

  /** Takes a step, unless the page has nothing for it. */
  async take(step: Step): Promise<void> {
    const { tab } = this
    const [name, args] = step
    const before = tab.now
    const history = this.#histories.get(before.document) ?? new ExpectedHistory(before)
    this.#histories.set(before.document, Object.assign(history, { last: before }))
    this.steps.push(step)
    await tab.page.evaluate((pause) => clock.advance(pause), PAUSE_MS)
    try {
      await ACTIONS[name]!.run(tab, args)
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error
      if (tab.now === before) return void this.steps.pop()
      if (tab.now.hasMenu) await tab.press('Escape')
    }
    if (name in LOOKS) await tab.check('looking changes nothing', differsFrom(before))
    else if (name === 'undo' || name === 'redo') await this.#checkTravel(history, name)
    else if (name in MOVES || tab.now.document !== before.document) await this.#checkReturn()
    else this.#recordEdit(history, name)
    for (const [rule, findFault] of Object.entries(RULES)) await tab.check(rule, findFault)
    if (!FOCUS_MOVERS.has(name))
      await tab.check('the focus is not lost', ({ focus }) => focus === 'body' && before.focus !== 'body')
  }

  async #checkTravel(history: ExpectedHistory, direction: 'undo' | 'redo'): Promise<void> {
    const expected = history[direction].pop()
    if (expected) {
      await this.tab.check(`${direction} is exact`, differsFrom(expected))
      history[direction === 'undo' ? 'redo' : 'undo'].push(history.last)
    } else if (history.isComplete) await this.tab.check(`${direction} stops at the end`, differsFrom(history.last))
    else history.forget()
  }

  async #checkReturn(): Promise<void> {
    const { last } = this.#histories.get(this.tab.now.document) ?? {}
    // The edits of a capture are not stored.
    if (last && hasHistory(last) && last.kind === this.tab.now.kind)
      await this.tab.check('coming back loses nothing', differsFrom(last))
  }

  #recordEdit(history: ExpectedHistory, name: string): void {
    const [before, now] = [history.last, this.tab.now]
    const isFirstFrame = before.kind === 'compare' && before.panes.length === 0
    const mayBeHidden = QUIET_EDITS.has(name) || hasUnreadableGrid(now) || hasUnreadableGrid(before)
    if (isFirstFrame || now.kind !== before.kind) history.forget()
    else if (!isSameContent(now, before)) Object.assign(history, { undo: [...history.undo, before], redo: [] })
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
      const names = Object.entries(ACTIONS).flatMap(([name, one]) => Array<string>(one.weight(now) || 0).fill(name))
      const name = random.pick(names)
      return [name, ACTIONS[name]!.choose(random, now)]
    },
  }
}
