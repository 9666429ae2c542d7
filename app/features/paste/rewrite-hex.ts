/** Writes edited bytes into the hex that they came from. Spacing and case stay, and each note stays beside its field. */
import { hexEncode, type Layout } from '../../../codec/index.ts'

interface WrittenHex {
  readonly text: string
  /** Start and end in `text` of each byte in turn. */
  readonly spans: readonly number[]
  readonly bytes: Uint8Array
}

/** A byte's digits, and the text before them. What is left of removed bytes has no digits. */
interface Cell {
  readonly gap: string
  readonly digits: string
}

interface Change {
  readonly before: Uint8Array
  /** The text before each byte of `before`. */
  readonly gaps: readonly string[]
  readonly after: Uint8Array
  readonly fieldStarts: ReadonlySet<number>
}

const hasNote = (gap = ''): boolean => /[^\s,:|-]/.test(gap)

export function rewriteHex({ text, spans, bytes: before }: WrittenHex, edited: Layout): Cell[] {
  const after = edited.bytes
  const gaps = Array.from(before, (_, i) => (i === 0 ? '' : text.slice(spans[2 * i - 1], spans[2 * i])))
  const fieldStarts = findFieldStarts(edited)
  const isUpperCase = before.some((_, i) => /[A-F]/.test(text.slice(spans[2 * i], spans[2 * i + 1])))
  const hex = isUpperCase ? hexEncode(after).toUpperCase() : hexEncode(after)
  const separator = /^[ ,:-]*/.exec(gaps[1] ?? '')![0]
  const cells: Cell[] = []
  let [read, written] = [0, 0]
  for (const [from, to] of alignBytes({ before, gaps, after, fieldStarts })) {
    const lost = gaps.slice(read, from)
    if (to === after.length) cells.push({ gap: lost.filter(hasNote).join(''), digits: '' })
    const gap = joinGaps(lost, gaps[from] ?? '', separator)
    // A number that became wider begins among the inserted bytes.
    let fieldStart = to
    while (fieldStart > written && !fieldStarts.has(fieldStart)) fieldStart--
    const gapAt = fieldStarts.has(fieldStart) ? fieldStart : to
    for (; written <= to && written < after.length; written++)
      cells.push({ gap: written === gapAt ? gap : separator, digits: hex.slice(2 * written, 2 * written + 2) })
    read = from + 1
  }
  return cells
}

/** With the end of the bytes. A string's content counts as a field, since its length often has a note of its own. */
function findFieldStarts(layout: Layout): Set<number> {
  const starts = new Set([layout.bytes.length])
  for (let row = 0; row < layout.rowCount; row++) {
    starts.add(layout.start(row))
    const content = layout.content(row)
    if (content) starts.add(layout.end(row) - content.length)
  }
  return starts
}

/** The text before a byte that follows removed ones. Their notes stay, and so does the start of their group. */
function joinGaps(lost: readonly string[], own: string, separator: string): string {
  const notes = lost.filter(hasNote).join('')
  if (notes !== '') return own === separator ? notes : notes + own
  return own || (lost.findLast(Boolean) ?? '')
}

/** A field or a group of digits rather comes, stays or goes as a whole. */
const COSTS = { changedByte: 10, noteInsideField: 5, splitField: 2, splitGroup: 2, splice: 1 }
/** Bytes times possible shifts. A larger change is taken as a single splice. */
const MAX_STATES = 100_000

/**
 * The old and new offset of each byte that stays, and then of the end. Each byte of the shorter side is shifted at least
 * as far as the one before, and the cheapest series of shifts wins. Among equals, splices come as late as possible.
 */
function alignBytes({ before, gaps, after, fieldStarts }: Change): (readonly [from: number, to: number])[] {
  const length = Math.min(before.length, after.length)
  const total = Math.abs(after.length - before.length)
  const shifts = length * total > MAX_STATES ? [0, total] : Array.from({ length: total + 1 }, (_, i) => i)
  const offsetsOf = (i: number, shift: number): readonly [number, number] =>
    after.length > before.length ? [i, i + shift] : [i + shift, i]
  // Nothing goes before the first byte, which has no separator.
  const costs = shifts.map((shift): number => (shift === 0 ? 0 : Infinity))
  const previous = new Uint32Array((length + 1) * shifts.length)
  for (let i = 1; i <= length; i++) {
    let [cheapestExit, exitState] = [Infinity, 0]
    for (const [state, shift] of shifts.entries()) {
      const [from, to] = offsetsOf(i, shift)
      const isInField = !fieldStarts.has(to)
      const split = (gaps[from] === '' ? COSTS.splitGroup : 0) + (isInField ? COSTS.splitField : 0)
      const [unspliced, spliced] = [costs[state]!, cheapestExit + COSTS.splice + split]
      const ofByte = before[from] === after[to] ? 0 : COSTS.changedByte
      const ofNote = hasNote(gaps[from]) && isInField ? COSTS.noteInsideField : 0
      previous[i * shifts.length + state] = spliced <= unspliced ? exitState : state
      costs[state] = Math.min(spliced, unspliced) + ofByte + ofNote
      if (unspliced + split < cheapestExit) [cheapestExit, exitState] = [unspliced + split, state]
    }
  }
  const offsets: (readonly [number, number])[] = []
  for (let i = length, state = shifts.length - 1; i >= 0; i--) {
    offsets.push(offsetsOf(i, shifts[state]!))
    state = previous[i * shifts.length + state]!
  }
  return offsets.reverse()
}
