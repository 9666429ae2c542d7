/** The items of a paste's list: which one is selected, and which one a new text opens at. */
import { isBroken, isInputProblem, type Range } from '../../../codec/index.ts'
import type { FoundFrame, InputResult, PasteItem } from '../../workers/paste-types.ts'

export interface PasteSelection {
  /** The index of the frame that is shown. */
  readonly selected: number
  /** The index of the error message that is shown in place of that frame. */
  readonly selectedError: number | null
}

/** A record opens at its value, and a run of them at the first faulty one. */
export function selectionOf({ kind, index, count }: PasteItem, frames: readonly FoundFrame[]): PasteSelection {
  if (kind === 'error') return { selected: 0, selectedError: index }
  const faulty = frames.slice(index, index + count).findIndex(({ worst }) => isBroken(worst))
  const printed = frames[index]?.printed
  const first = printed?.part === 'key' && printed.record.value ? 1 : 0
  return { selected: index + (faulty >= 0 ? faulty : first), selectedError: null }
}

export const findSelectedItem = (
  items: readonly PasteItem[],
  { selected, selectedError }: PasteSelection,
): PasteItem | undefined =>
  items.find(({ kind, index, count }) =>
    kind === 'error'
      ? index === selectedError
      : selectedError === null && selected >= index && selected < index + count,
  )

export const findMostImportant = (items: readonly PasteItem[]): PasteItem | undefined =>
  items.reduce<PasteItem | undefined>((best, item) => (best && best.rank <= item.rank ? best : item), undefined)

export const listItemsIn = (items: readonly PasteItem[], { start, end }: Range): PasteItem[] =>
  items.filter(({ ranges }) => ranges.some((range) => range.start < end && range.end > start))

/** The items in a range. A run of records that began before it counts from there on. */
export function listAdded({ items, frames, parsed }: InputResult, range: Range): PasteItem[] {
  const chunks = isInputProblem(parsed) ? [] : parsed.chunks
  return listItemsIn(items, range).map((item) => {
    const run = item.kind === 'records' ? frames.slice(item.index, item.index + item.count) : []
    const earlier = Math.max(
      0,
      run.findIndex(({ chunk }) => (chunks[chunk]?.extent?.end ?? 0) > range.start),
    )
    return { ...item, index: item.index + earlier, count: item.count - earlier }
  })
}

/** The number of requests and responses among some items. */
export const countMessages = ({ frames, items }: Pick<InputResult, 'frames' | 'items'>): number =>
  items.filter(({ kind, index }) => kind === 'frame' && frames[index]!.spec.side !== undefined).length

/** While this stays the same, so does the selection. */
export const countFound = (found: InputResult | null): string => `${found?.frames.length} ${found?.items.length}`
