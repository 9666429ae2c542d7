/** The coloured copy of a pasted text. The selected frame has the colours of its regions, unread text is dimmed, and the selected field and mistakes are marked. */
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import {
  type Diagnostic,
  decodeAs,
  isInputProblem,
  type Layout,
  type Range,
  type Region,
} from '../../../../codec/index.ts'
import { useSelection } from '../../../document/selection.ts'
import type { ShownBytes } from '../../../document/shown-bytes.ts'
import { type Pasted, usePaste, usePasteState } from '../../../features/paste/paste.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'
import { moveRanges } from '../../../features/paste/text-change.ts'
import { PASTE_FIELD } from '../../../features/paste/show-paste-box.ts'
import type { FoundFrame, PasteItem } from '../../../workers/paste-types.ts'
import { hasList, isPair } from './describe-paste.ts'
import { listRegions } from './list-regions.ts'
import { findFaultyBytes, ignoredRanges, rangesOfBytes, rangesOfField } from './text-ranges.ts'

/** Larger frames are not coloured by region. */
const MAX_COLOURED_BYTES = 10_000

/** The layout of a frame as the text has it. */
export function layoutInText(
  { outdated, documents }: ShownText,
  frame: FoundFrame,
  faulty: readonly ShownBytes[],
): Layout {
  if (outdated.includes(frame)) return decodeAs(frame.bytes, frame.spec)
  const { bytes, layout } = documents.of(frame).store.getState()
  return faulty.find(({ meant }) => meant?.bytes === bytes)?.meant ?? layout
}

function useSelectedRanges(shown: ShownText | null, faulty: readonly ShownBytes[]): readonly Range[] {
  const selected = useSelection((state) => state.selected)
  const range = useSelection((state) => state.range)
  return useMemo(() => {
    const frame = selected && shown?.found?.frames.find((one) => shown.documents.find(one)?.id === selected.document)
    if (!frame || !shown) return []
    return range && range.row === undefined && !shown.outdated.includes(frame)
      ? rangesOfBytes(shown, frame, range)
      : rangesOfField(shown, frame, layoutInText(shown, frame, faulty), selected.path)
  }, [shown, selected, range, faulty])
}

/** The characters of the bytes that the verdict blames, for each mistake. */
function listFaultLayers(shown: ShownText, frames: readonly FoundFrame[], faulty: readonly ShownBytes[]): Layer[] {
  return faulty.flatMap(({ document, fault, mistakes }) => {
    const frame = frames.find((one) => shown.documents.find(one) === document)
    if (!frame || !fault || frame.foreign || shown.outdated.includes(frame)) return []
    const layout = layoutInText(shown, frame, faulty)
    const isRoutine = mistakes === undefined
    const blamed: readonly Pick<Diagnostic, 'path' | 'range' | 'number'>[] = mistakes ?? [{ path: fault.path }]
    return blamed.map(({ path, number, range: bytes = findFaultyBytes(layout, path) }): Layer => {
      // Missing bytes are marked at the end of the byte before them.
      const isMissing = bytes.start === bytes.end && bytes.start > 0
      const marked = isMissing
        ? { start: bytes.start - 1, end: bytes.start }
        : { ...bytes, end: Math.max(bytes.end, 1) }
      const ranges = rangesOfBytes(shown, frame, marked)
      // A request log has no characters for single bytes, so mark the whole field.
      if (ranges.length === 0) return { Tag: 'u', number, isRoutine, ranges: rangesOfField(shown, frame, layout, path) }
      return {
        Tag: 'u',
        number,
        ranges,
        isRoutine,
        isMissing,
        ...(isMissing && { region: layout.shape(layout.at(marked.start)).region }),
      }
    })
  })
}

function listRegionLayers(shown: ShownText, frames: readonly FoundFrame[], faulty: readonly ShownBytes[]): Layer[] {
  const layers = new Map<string, Layer & { readonly ranges: Range[] }>()
  for (const frame of frames.filter(({ foreign, bytes }) => !foreign && bytes.length <= MAX_COLOURED_BYTES))
    for (const { region, isPrefix, ...run } of listRegions(layoutInText(shown, frame, faulty))) {
      const key = `${region} ${isPrefix}`
      if (!layers.has(key)) layers.set(key, { Tag: 'i', region, isPrefix, ranges: [] })
      layers.get(key)!.ranges.push(...rangesOfBytes(shown, frame, run))
    }
  return [...layers.values()]
}

/** The marks of the selected item: its colours, which lie below the selected field, and its faults above that. */
function markItem(
  shown: ShownText,
  item: PasteItem,
  selected: number,
  faulty: readonly ShownBytes[],
): [Layer[], Layer[]] {
  const found = shown.found!
  const ranges = item.ranges.map(shown.move)
  if (item.kind === 'error')
    return [[], [{ Tag: 'u', ranges, isRoutine: found.explanation!.answers[item.index]!.routine !== 'not-routine' }]]
  const frames = isPair(found) ? found.frames : [found.frames[selected]!]
  const regions = listRegionLayers(
    shown,
    frames.filter((frame) => !shown.outdated.includes(frame)),
    faulty,
  )
  // A logged message has no characters for its bytes.
  const isWhole = hasList(found) && regions.every((layer) => layer.ranges.length === 0)
  return [isWhole ? [{ Tag: 'i', ranges }] : regions, listFaultLayers(shown, frames, faulty)]
}

interface MarkedTextProps {
  /** The text in the box. While it is read, it differs from that of `pasted`. */
  readonly text: string
  /** The same with its secrets masked. */
  readonly drawn: string
  readonly pasted: Pasted | null
  readonly item: PasteItem | undefined
  readonly faulty: readonly ShownBytes[]
}

/** A text box cannot style parts of its text, so its own text is transparent, and this copy lies exactly below it. */
export function MarkedText({ text, drawn, pasted, item, faulty }: MarkedTextProps) {
  const paste = usePaste()
  const shown = pasted && paste.showText(pasted)
  const chosenPart = usePasteState((state) => state.part)
  const part = chosenPart && shown?.text === text ? shown.move(chosenPart) : chosenPart
  const frame = usePasteState((state) => state.selected)
  const copy = useRef<HTMLPreElement>(null)
  const problem = usePasteState(({ found, status }) =>
    status === 'read' && found && isInputProblem(found.parsed) ? found.parsed : null,
  )
  const selected = useSelectedRanges(shown, faulty)
  const [colours, faults] = useMemo(
    () => (shown?.found && item ? markItem(shown, item, frame, faulty) : [[], []]),
    [shown, item, frame, faulty],
  )
  const dimmed = useMemo((): Layer[] => {
    if (!pasted?.found || !shown) return []
    return [
      { Tag: 'span', ranges: ignoredRanges(pasted.text, pasted.found).map(shown.move) },
      { Tag: 'em', ranges: pasted.found.lines?.unreadRuns.map(shown.move) ?? [] },
    ]
  }, [pasted, shown])
  useEffect(() => {
    if (document.activeElement?.id !== PASTE_FIELD) showLineOf(copy.current?.querySelector('mark'))
  }, [selected])
  // Also when the box gets another height, which the frame below it decides.
  useEffect(() => {
    const show = (): void => {
      const isTyping = copy.current?.closest('[data-open]') && document.activeElement?.id === PASTE_FIELD
      if (!isTyping)
        showLineOf(['mark', 'u', 'i'].map((tag) => copy.current?.querySelector<HTMLElement>(tag)).find(Boolean))
    }
    const observer = new ResizeObserver(show)
    observer.observe(copy.current!.closest('.text-editor')!)
    return () => observer.disconnect()
  }, [colours, faults])
  const before = shown?.text ?? text
  const layers: Layer[] = [...dimmed, ...colours, { Tag: 'mark', ranges: selected }, ...faults]
  const invalid =
    problem && problem.problem !== 'no-bytes'
      ? [{ start: problem.offset, end: problem.offset + problem.token.length }]
      : []
  return (
    <pre translate="no" ref={copy} aria-hidden="true">
      {markUp(drawn, [
        {
          Tag: 'span',
          ranges: part
            ? [
                { start: 0, end: part.start },
                { start: part.end, end: text.length },
              ]
            : [],
        },
        ...layers.map((layer) => ({ ...layer, ranges: moveRanges(layer.ranges, before, text) })),
        { Tag: 'u', ranges: invalid },
      ])}
      {'\n'}
    </pre>
  )
}

/** Scrolls the text, and not the page, by whole lines until the first line of a mark is in view. */
function showLineOf(mark: HTMLElement | null | undefined): void {
  const scroller = mark?.closest('.text-editor')
  if (!mark || !scroller) return
  const line = parseFloat(getComputedStyle(mark).lineHeight)
  const top = Math.floor((mark.offsetTop + line / 2) / line) * line
  const lastTop = (Math.floor(scroller.clientHeight / line) - 1) * line
  if (top < scroller.scrollTop || top > scroller.scrollTop + lastTop)
    scroller.scrollTop = top - Math.max(0, Math.min(line, lastTop - line))
}

interface Layer {
  /**
   * The element that marks the ranges: `span` for ignored text, `em` for unread lines, `i` for a region, `mark` for the selection, `u` for a
   * fault.
   */
  readonly Tag: 'span' | 'em' | 'i' | 'mark' | 'u'
  readonly region?: Region
  readonly isPrefix?: boolean
  /** For a mistake: its number, and whether it is that bytes are missing after the range. */
  readonly number?: number | undefined
  readonly isMissing?: boolean
  /** For a warning, or an error message that is no fault. */
  readonly isRoutine?: boolean
  readonly ranges: readonly Range[]
}

/** Later lines get no number. */
const MAX_NUMBERED_LINES = 5000

/** Splits a text into marked elements, with an empty one for each line's number. A later layer covers an earlier one. */
function markUp(text: string, layers: readonly Layer[]): ReactNode[] {
  const marks = new Int16Array(text.length).fill(-1)
  for (const [index, { ranges }] of layers.entries()) for (const { start, end } of ranges) marks.fill(index, start, end)
  const parts: ReactNode[] = []
  const numbered = layers.filter(({ number }) => number !== undefined)
  const unreadRuns = layers.find(({ Tag }) => Tag === 'em')?.ranges ?? []
  const unreadLines = new Set(unreadRuns.map(({ start }) => text.lastIndexOf('\n', start) + 1))
  let [line, lineEnd] = [0, 0]
  for (let start = 0, end = 0; start < text.length; start = end) {
    if (start === lineEnd) {
      parts.push(<b key={parts.length} data-line={++line} />)
      lineEnd = (line < MAX_NUMBERED_LINES && text.indexOf('\n', start) + 1) || text.length
      const inLine = numbered.filter(({ ranges: [first] }) => first && first.start >= start && first.start < lineEnd)
      if (inLine.length > 0)
        parts.push(<b key={parts.length} data-mistakes={inLine.map(({ number }) => number).join()} />)
      if (unreadLines.has(start)) parts.push(<b key={parts.length} data-unread />)
    }
    while (end < lineEnd && marks[end] === marks[start]) end++
    const layer = layers[marks[start]!]
    const part = text.slice(start, end)
    parts.push(
      layer ? (
        <layer.Tag
          key={parts.length}
          data-region={layer.region}
          data-prefix={layer.isPrefix || undefined}
          data-routine={layer.isRoutine || undefined}
          data-missing={layer.isMissing || undefined}
        >
          {part}
        </layer.Tag>
      ) : (
        part
      ),
    )
  }
  return parts
}
