/** The parts of a resolved story that a thumbnail can show: arrows, the log of a partition, a group's assignment. */
import type { Drawing, DrawnCell } from '../../app/features/thumbnail/drawing.ts'
import type { ResolvedStep, ResolvedVariant } from '../../app/pages/story/resolved.ts'
import type { ArrowRow, StateSection, StripCell } from '../../codec/index.ts'
import { arrowsAround, arrowsOf, drawArrows, hasError, MAX_ARROWS } from './draw-arrows.ts'

/** The id of a step; the title and kind of its first such arrow, as in `Produce request`; words of the clause to show. */
export type ArrowChoice = readonly [step: string, arrow: string, clause?: string]

function findStep({ steps, recording }: ResolvedVariant, id: string): ResolvedStep {
  const step = steps.find((one) => one.id === id)
  if (!step) throw new RangeError(`The story ${recording} has no step ${id}.`)
  return step
}

export function findArrow(rows: readonly ArrowRow[], name: string): ArrowRow {
  const row = rows.find(({ title, kind }) => `${title} ${kind}`.endsWith(name))
  if (!row) throw new RangeError(`There is no arrow "${name}".`)
  return row
}

export const drawChosen = (story: ResolvedVariant, choices: readonly ArrowChoice[], byRole = true): Drawing =>
  drawArrows(
    story.lanes,
    choices.map(([step, name, clause]) => ({ row: findArrow(arrowsOf(findStep(story, step).rows), name), clause })),
    byRole,
  )

const allArrows = ({ steps }: ResolvedVariant): ArrowRow[] => arrowsOf(steps.flatMap(({ rows }) => rows))

/** The arrows that lead to the story's first failure, or else its first arrows. */
export function drawDefault(story: ResolvedVariant): Drawing {
  const rows = allArrows(story)
  const last = rows.find(({ isFailed }) => isFailed) ?? rows.slice(0, MAX_ARROWS).at(-1)!
  return drawArrows(story.lanes, arrowsAround(rows, last))
}

/** The arrows that lead to the error of a step, or else to its end. A step without arrows shows those before it. */
export function drawStep(story: ResolvedVariant, id: string): Drawing {
  const step = findStep(story, id)
  const rows = allArrows(story)
  const soFar = allArrows({ ...story, steps: story.steps.slice(0, story.steps.indexOf(step) + 1) })
  const last = arrowsOf(step.rows).find(hasError) ?? soFar.at(-1) ?? rows[0]!
  return drawArrows(story.lanes, arrowsAround(rows, last))
}

function findSection<Kind extends StateSection['kind']>(story: ResolvedVariant, id: string, kind: Kind) {
  const section = findStep(story, id).state.find((one) => one.kind === kind)
  if (!section) throw new RangeError(`The step ${id} of ${story.recording} shows no ${kind}.`)
  return section as Extract<StateSection, { kind: Kind }>
}

const CELL_LABELS: Readonly<Partial<Record<StripCell['kind'], string>>> = {
  committed: 'data',
  open: 'open',
  commit: 'commit',
  abort: 'abort',
  aborted: '',
}

/** The cells of a step's strip from `from` to `to`. A record has its key as label, and keeps it once it is removed. */
export function drawLog(story: ResolvedVariant, id: string, from: number, to: number): Drawing {
  const all = story.steps.flatMap(({ state }) => state.flatMap((one) => (one.kind === 'strip' ? one.cells : [])))
  const keyAt = (offset: number): string =>
    all.find(({ first, label }) => first === offset && label !== undefined)?.label!.split('=')[0] ?? ''
  const cells = findSection(story, id, 'strip')
    .cells.slice(from, to)
    .map(({ kind, first }): DrawnCell => ({ kind, label: CELL_LABELS[kind] ?? keyAt(first), above: String(first) }))
  return { kind: 'strip', lines: [{ cells }] }
}

/** A step's log, with the group's committed offset and the end of the log. */
export function drawLag(story: ResolvedVariant, id: string): Drawing {
  const { cells, consumers } = findSection(story, id, 'strip')
  const pinAt = ({ first }: StripCell, i: number): DrawnCell['pin'] => {
    if (first === consumers[0]!.committed!.value) return { label: 'committed', edge: 'start' }
    return i === cells.length - 1 ? { label: 'log end', edge: 'end' } : undefined
  }
  const drawn = cells.map((cell, i) => ({ kind: cell.kind, label: '', above: String(cell.first), pin: pinAt(cell, i) }))
  return { kind: 'strip', lines: [{ cells: drawn }] }
}

/** The logs of the leaders of two steps. A record that the later one lacks is drawn as removed. */
export function drawLeaders(story: ResolvedVariant, before: string, after: string): Drawing {
  const strips = [before, after].map((id) => findSection(story, id, 'strip'))
  const surviving = new Set(strips[1]!.cells.map(({ label }) => label))
  const lines = strips.map(({ leader, cells }, line) => ({
    label: story.lanes.find(({ name }) => name === `Broker ${leader!.value}`)!.detail,
    cells: cells.map(({ kind, first, label }): DrawnCell => ({
      kind: surviving.has(label) ? kind : 'removed',
      label: label ?? '',
      above: line === 0 ? String(first) : undefined,
    })),
  }))
  return { kind: 'strip', lines }
}

/** Who owns which partition of the group's first topic. Those of the last member are marked as moved. */
export function drawAssignment(story: ResolvedVariant, id: string): Drawing {
  const { topics, members } = findSection(story, id, 'group')
  const lines = members.map(({ name, assignment }, i) => ({
    label: name,
    cells: Array.from({ length: topics[0]!.partitions }, (_, partition): DrawnCell => {
      if (!assignment?.value[0]?.partitions.includes(partition)) return { kind: 'empty', label: '' }
      return { kind: i === members.length - 1 ? 'moved' : 'owned', label: String(partition) }
    }),
  }))
  return { kind: 'strip', lines }
}
