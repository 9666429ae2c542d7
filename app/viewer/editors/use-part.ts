/** Edits a long string or byte array in parts, because an input with all of it would freeze the page. */
import { useRef, useState } from 'react'
import { spliced } from '../../../codec/index.ts'

/** How many characters or bytes an editor shows at once. */
export const PART_SIZE = 4096

export interface ValuePart<T> {
  readonly value: T
  /** Where the part is in the whole, and how long the whole is. */
  readonly start: number
  readonly end: number
  readonly length: number
  /** Replaces the part; resolves when the change is shown. */
  readonly set: (value: T) => Promise<void>
  /** Shows the part that begins at `start`, once the last change is applied. */
  readonly go: (start: number) => void
}

/** The visible part of `whole`, initially its beginning. `set` replaces the whole value. With `isOnePart`, the part is all of it. */
export function usePart<T extends string | Uint8Array>(
  whole: T,
  set: (whole: T) => Promise<void>,
  isOnePart = false,
): ValuePart<T> {
  // After an edit, `behind` counts the part's end from the end of the whole, so that the part grows with typing and
  // shrinks with undo.
  const [chosen, setBounds] = useState<{ readonly start: number; readonly behind?: number }>({ start: 0 })
  const bounds = isOnePart ? { start: 0, behind: 0 } : chosen
  const change = useRef(Promise.resolve())
  const { length } = whole
  const start = safeBoundary(whole, bounds.start)
  const end =
    bounds.behind === undefined ? safeBoundary(whole, start + PART_SIZE) : Math.max(start, length - bounds.behind)
  return {
    value: whole.slice(start, end) as T,
    start,
    end,
    length,
    set(value) {
      setBounds({ start, behind: length - end })
      return (change.current = set(replaceRange(whole, start, end, value)))
    },
    go: (to) => void change.current.then(() => setBounds({ start: to })),
  }
}

/** The whole with `[start, end)` replaced by `value`. */
export function replaceRange<T extends string | Uint8Array>(whole: T, start: number, end: number, value: T): T
export function replaceRange(whole: string | Uint8Array, start: number, end: number, value: string | Uint8Array) {
  if (typeof whole === 'string' || typeof value === 'string')
    return `${whole.slice(0, start) as string}${value as string}${whole.slice(end) as string}`
  return spliced(whole, [{ start, end, bytes: value }])
}

/** The nearest offset at or before `at` that does not split a character or a CR LF. */
export function safeBoundary(whole: string | Uint8Array, at: number): number {
  if (at <= 0 || at >= whole.length) return Math.min(Math.max(at, 0), whole.length)
  const unit = (i: number): number => (typeof whole === 'string' ? whole.charCodeAt(i) : whole[i]!)
  if (unit(at - 1) === 0x0d && unit(at) === 0x0a) return at - 1
  if (typeof whole === 'string') return (unit(at) & 0xfc00) === 0xdc00 ? at - 1 : at
  let start = at
  while (start > at - 4 && start > 0 && (unit(start) & 0xc0) === 0x80) start--
  return (unit(start) & 0xc0) === 0x80 ? at : start
}
