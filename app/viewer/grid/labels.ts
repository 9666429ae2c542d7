/**
 * The labels above the bytes: where elements and regions start.
 *
 *     body        |TopicData[0]      PartitionData[0]|
 *     00 ff ff 02 |bc 2e 71 43 48 0c 4d 61 a7 5a 02  |00 00
 *
 * Widths are estimated in cells, so the HTML does not depend on a measurement. The style sheet keeps the font in proportion.
 */
import { elementName, type Layout, type Region, REGION_NAMES } from '../../../codec/index.ts'
import type { Columns } from './columns.ts'
import { firstRowFrom } from './leaves.ts'

export interface GridLabel {
  readonly offset: number
  readonly text: string
  /** An element has a tick, and its label wins over that of a region. */
  readonly isElement: boolean
}

export interface PlacedLabel {
  /** Shortened or empty where there is no room. */
  readonly text: string
  readonly isLeft: boolean
}

const REGION_LABELS: Partial<Record<Region, string>> = {
  frame: REGION_NAMES.frame,
  header: REGION_NAMES.header,
  request: 'body',
  response: 'body',
}

function labelOf(layout: Layout, row: number): GridLabel | undefined {
  const { role, region } = layout.shape(row)
  const offset = layout.start(row)
  if (layout.end(row) === offset || role === 'undecoded') return undefined
  if (role === 'batch' || role === 'message' || role === 'record' || (role === 'element' && layout.shape(row).struct))
    return { offset, text: elementName(layout, row), isElement: true }
  if (role === 'tagCount' && layout.value(row) !== 0) return { offset, text: layout.name(row), isElement: false }
  const text = layout.subject.kind === 'frame' && layout.depth(row) === 1 ? REGION_LABELS[region] : undefined
  return text === undefined ? undefined : { offset, text, isElement: false }
}

/** The labels of the bytes from `start` to before `end`, in order. A byte has one at most. */
export function findLabels(layout: Layout, start: number, end: number): GridLabel[] {
  const labels: GridLabel[] = []
  for (let row = firstRowFrom(layout, start); row < layout.rowCount && layout.start(row) < end; row++) {
    const label = labelOf(layout, row)
    const last = labels.at(-1)
    if (!label) continue
    if (last?.offset !== label.offset) labels.push(label)
    else if (label.isElement && !last.isElement) labels[labels.length - 1] = label
  }
  return labels
}

/** A cell is at least this many ems of a label wide; see `--f-label` in byte-grid.css. */
const EMS_PER_CELL = 2.06
const PADDING_EMS = 0.38

/** How much narrower a region's label may be than its estimate, in cells. */
const REGION_SLACK = 0.25

function measureLetter(letter: string): number {
  if ('ijlI'.includes(letter)) return 0.28
  if ('frt[]'.includes(letter)) return 0.37
  if ('mwMW'.includes(letter) || letter > '~') return letter > '~' ? 1 : 0.85
  return letter >= 'A' && letter <= 'Z' ? 0.61 : 0.53
}

/** Estimates the width of a label, in cells. */
export const measureLabel = (text: string): number =>
  Array.from(text).reduce((ems, letter) => ems + measureLetter(letter), PADDING_EMS) / EMS_PER_CELL

/**
 * Places labels in rows of `columns` bytes, so that none leaves the grid or touches another label or a tick. The result
 * is keyed by offset.
 */
export function placeLabels(labels: readonly GridLabel[], columns: Columns): Map<number, PlacedLabel> {
  const placed = new Map<number, PlacedLabel>()
  const elements = labels.filter(({ isElement }) => isElement)
  const taken = elements.map(({ offset }): readonly [number, number] => [offset, offset])
  for (const { offset, text, isElement } of [...elements, ...labels.filter((label) => !label.isElement)]) {
    const rowStart = offset - (offset % columns)
    const texts = isElement ? [text, text.slice(text.lastIndexOf('['))] : [text]
    const choices = texts.flatMap((choice) => {
      const full = measureLabel(choice)
      // A region's label has no padding, so `body` fits above the last byte.
      const width = isElement ? full : Math.max(full - REGION_SLACK, Math.min(full, rowStart + columns - offset))
      const right = { text: choice, isLeft: false, from: offset, to: offset + width }
      return isElement ? [right, { text: choice, isLeft: true, from: offset - width, to: offset }] : [right]
    })
    const choice = choices.find(
      ({ from, to }) =>
        from >= rowStart && to <= rowStart + columns && taken.every(([start, end]) => to <= start || from >= end),
    )
    if (choice) taken.push([choice.from, choice.to])
    placed.set(offset, { text: choice?.text ?? '', isLeft: choice?.isLeft ?? false })
  }
  return placed
}
