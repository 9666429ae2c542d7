/** A few rows of the grid: drawn again when the bytes change, but not for hover, selection or another width. */
import { memo, type ReactNode, useLayoutEffect, useRef } from 'react'
import { hexDigits, type Layout } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { offsetDigits } from './columns.ts'
import { findLabels, type PlacedLabel, placeLabels } from './labels.ts'
import { asciiOf, hexOf, maskedHex, type ByteRun, runsOfRows } from './runs.ts'

/**
 * Dims zero bytes and unprintable characters. A CSS highlight colours text without extra elements. Null in browsers
 * without highlights, which show all bytes alike.
 */
const highlight = typeof Highlight === 'undefined' ? null : new Highlight()
if (highlight !== null) {
  // Forced colours draw every highlight as a selection, whatever its style.
  const forced = matchMedia('(forced-colors: active)')
  const register = (): unknown => (forced.matches ? CSS.highlights.delete('dim') : CSS.highlights.set('dim', highlight))
  forced.addEventListener('change', register)
  register()
}

/** Stretches of zero bytes in spaced hexadecimal. */
const ZEROS = /00(?: +00)*/g
const DOTS = /·+/g

/** Dims zeros in `.run`, except in prefixes, and dots in `.ascii`. Returns a function that undoes it. */
function dimText(root: Element): () => void {
  if (highlight === null) return () => undefined
  const ranges: StaticRange[] = []
  const dim = (selector: string, pattern: RegExp): void => {
    for (const element of root.querySelectorAll(selector)) {
      const text = element.firstChild
      if (!(text instanceof Text)) continue
      for (const match of text.data.matchAll(pattern)) {
        const startOffset = match.index
        const endOffset = startOffset + match[0].length
        ranges.push(new StaticRange({ startContainer: text, startOffset, endContainer: text, endOffset }))
      }
    }
  }
  dim('.run:not(.run-prefix)', ZEROS)
  dim('.ascii', DOTS)
  for (const range of ranges) highlight.add(range)
  return () => {
    for (const range of ranges) highlight.delete(range)
  }
}

/** Rows of sixteen bytes that are mounted and unmounted together. */
const CHUNK_ROWS = 2
export const CHUNK_BYTES = CHUNK_ROWS * 16

interface ByteRowsProps {
  readonly layout: Layout
  /** Whether passwords and tokens are shown. */
  readonly secretsShown: boolean
  /** The index of the chunk. */
  readonly chunk: number
}

/**
 * The rows of one chunk. A row has two halves of eight bytes. The style sheet places them side by side or below each other,
 * so the elements do not depend on the width of the grid.
 */
export const ByteRows = memo(function ByteRows({ layout, secretsShown, chunk }: ByteRowsProps) {
  const element = useRef<HTMLDivElement>(null)
  useLayoutEffect(
    () => (element.current === null ? undefined : dimText(element.current)),
    [layout, secretsShown, chunk],
  )

  const { isSame } = useShownBytes()
  const { bytes } = layout
  const digits = offsetDigits(bytes.length)
  const isMasked = (run: ByteRun): boolean => run.secret && !secretsShown
  const firstHalf = chunk * CHUNK_ROWS * 2
  const halves = runsOfRows(layout, 8, firstHalf, firstHalf + CHUNK_ROWS * 2)
  const labels = findLabels(layout, chunk * CHUNK_BYTES, (chunk + 1) * CHUNK_BYTES)
  const [wide, narrow] = [placeLabels(labels, 16), placeLabels(labels, 8)]
  const labelAt = (offset: number): RunLabel | undefined => {
    const label = labels.find((one) => one.offset === offset)
    return label && { isElement: label.isElement, wide: wide.get(offset)!, narrow: narrow.get(offset)! }
  }
  const rows = Array.from({ length: Math.ceil(halves.length / 2) }, (_, i) => halves.slice(2 * i, 2 * i + 2))
  return (
    <div ref={element} className="byte-rows" role="rowgroup">
      {rows.map((row, i) => {
        const start = chunk * CHUNK_BYTES + i * 16
        return (
          <div key={start} className="byte-row" role="row" aria-rowindex={start / 16 + 1}>
            <span className="offset" role="rowheader">
              {hexDigits(start, digits)}
            </span>
            {row.map((runs, half) => (
              <span key={half} className="bytes" role="gridcell">
                {runs.map((run) => [
                  run.start % 8 === 0 ? '' : ' ',
                  runElement(run, bytes, isMasked(run), labelAt(run.start), isSame?.(layout, run.start)),
                ])}
              </span>
            ))}
            {row.map((runs, half) => (
              <span key={half} className="ascii" role="gridcell">
                {runs.some(isMasked)
                  ? runs.map((run) =>
                      isMasked(run) ? '\u2022'.repeat(run.end - run.start) : asciiOf(bytes, run.start, run.end),
                    )
                  : asciiOf(bytes, start + 8 * half, Math.min(start + 8 * half + 8, bytes.length))}
              </span>
            ))}
            {row.length > 1 && (
              <span className="offset is-second" aria-hidden="true">
                {hexDigits(start + 8, digits)}
              </span>
            )}
          </div>
        )
      })}
    </div>
  )
})

/** A run's label, placed for rows of sixteen bytes (`wide`) and of eight (`narrow`). */
interface RunLabel {
  readonly isElement: boolean
  readonly wide: PlacedLabel
  readonly narrow: PlacedLabel
}

function runElement(
  run: ByteRun,
  bytes: Uint8Array,
  masked: boolean,
  label: RunLabel | undefined,
  isSame = false,
): ReactNode {
  const text = masked ? maskedHex(run.start, run.end) : hexOf(bytes, run.start, run.end)
  const classes = [
    'run',
    `run-${run.shade}`,
    label?.isElement && 'run-start',
    label?.wide.isLeft && 'label-left',
    label?.narrow.isLeft && 'narrow-label-left',
    run.continued && run.start % 16 === 8 && 'run-on',
    isSame && 'run-same',
  ]
  return (
    <span
      // A constant key: with the offset as its key, an insertion before the run would replace the element.
      key="run"
      className={classes.filter(Boolean).join(' ')}
      data-region={run.region ?? undefined}
      data-label={label?.wide.text}
      data-narrow-label={label?.narrow.text}
    >
      {text}
    </span>
  )
}
