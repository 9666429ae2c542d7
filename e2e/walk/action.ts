/** What a walk knows about an action, and helpers for the tables of them. */
import type { PageState, RowState, Target } from './probe.ts'
import type { Tab } from './tab.ts'

/** A seeded source of choices. */
export interface Random {
  below(count: number): number
  pick<T>(choices: readonly T[]): T
}

export interface Action<Args = unknown> {
  /** How often it is chosen, relative to the others; 0 or false if it is not possible on this page. */
  weight(now: PageState): number | false
  /** Its arguments, which must survive JSON. */
  choose(random: Random, now: PageState): Args
  run(tab: Tab, args: Args): Promise<void>
}

/** Infers the arguments of `run` from `choose`. */
export const action = <Args>(
  weight: Action['weight'],
  choose: Action<Args>['choose'],
  run: Action<Args>['run'],
): Action<Args> => ({ weight, choose, run })

export const oneOf =
  <const T>(...choices: readonly T[]) =>
  (random: Random): T =>
    random.pick(choices)

export const noArgs = (): null => null

export interface RowRef {
  readonly pane: number
  readonly path: string
}

type RowFilter = (row: RowState) => boolean

/** Space and Enter are meant to toggle a boolean, and attributes and magic are chosen, not typed. */
export const isTypable: RowFilter = ({ value, path }) =>
  value !== undefined && !/^(true|false)$/.test(value) && !/attributes|magic/i.test(path)

const listRows = ({ panes }: PageState, filter: RowFilter): RowRef[] =>
  panes.flatMap(({ isShown, rows }, pane) =>
    rows.filter((row) => isShown && row.path !== '' && filter(row)).map(({ path }) => ({ pane, path })),
  )

export const ifRow =
  (filter: RowFilter, weight: number): Action['weight'] =>
  (now) =>
    listRows(now, filter).length > 0 && weight

export const anyRow =
  (filter: RowFilter) =>
  (random: Random, now: PageState): RowRef =>
    random.pick(listRows(now, filter))

export const ifFrame =
  (weight: number): Action['weight'] =>
  ({ panes }) =>
    panes.some(({ isShown }) => isShown) && weight

export const ifButton =
  (name: string, weight: number): Action['weight'] =>
  ({ buttons }) =>
    buttons.some((button) => button.startsWith(name)) && weight

export const anyByte = (random: Random, { panes }: PageState): Target => ({
  selector: '.run',
  pane: random.pick(panes.flatMap(({ isShown }, i) => (isShown ? i : []))),
  nth: random.below(40),
})

const selectorOf = (path: string): string => `[role=treeitem][data-path="${path}"]`

/** A table's cell has no name, and is itself the box of its value. */
export const partOf = ({ pane, path }: RowRef, part: 'name' | 'value' | 'add'): Target => ({
  pane,
  selector: `${selectorOf(path)} .row-${part}${part === 'add' ? '' : `, ${selectorOf(path)}.table-cell`}`,
})

/** A list scrolls by whole pixels, but its rows can have fractions. */
const ROUNDING_PX = 1

/** Clicks a part of a row. Returns the check that the row, or its Add button, is still where it was. */
export async function clickRow(tab: Tab, row: RowRef, part: 'name' | 'value' | 'add'): Promise<() => Promise<void>> {
  const target = partOf(row, part)
  const pinned = part === 'add' ? target : { pane: row.pane, selector: selectorOf(row.path) }
  await tab.click(target, { onAimed: () => tab.page.evaluate((one) => probe.pin(one), pinned) })
  const checkSteady = (): Promise<void> =>
    tab.check('nothing jumps', async () => {
      const { y, hasLeftPointer } = await tab.page.evaluate(() => probe.measureJump())
      if (part === 'add' && hasLeftPointer) return `Add of ${row.path} is no longer under the pointer`
      return Math.abs(y) > ROUNDING_PX && `${row.path} has moved by ${y} pixels`
    })
  await checkSteady()
  return checkSteady
}
