/** The editor's marks over the bytes: the caret, the selected range, overwritten bytes and search matches. */
import { useStore } from 'zustand'
import { hexDigits, type Range } from '../../../codec/index.ts'
import { boxesOf } from './columns.ts'
import type { GridEditor } from './grid-editor.ts'
import type { Writing } from './byte-writer.ts'
import type { MarkArea } from './marks.tsx'
import { createStore } from 'zustand/vanilla'
import { cellBox, textBox } from './outline.ts'

interface EditMarksProps extends MarkArea {
  readonly editor: GridEditor
  readonly caret: number | null
}

const NO_WRITER = createStore(() => ({ writing: null as Writing | null }))

/** The current write; null if there is none, or if the bytes are read-only. */
export const useWriting = (editor: GridEditor): Writing | null =>
  useStore(editor.writer?.store ?? NO_WRITER, ({ writing }) => writing)

export function EditMarks({ editor, caret, ...area }: EditMarksProps) {
  const { anchor } = useStore(editor.cursor)
  const { over, low, isText, inserts, found } = useStore(editor.mode)
  const writing = useWriting(editor)
  const { columns, firstRow, lastRow } = area
  const selected: Range | null =
    over ?? (anchor === null ? null : editor.range({ layout: area.layout, length: area.layout.bytes.length }))
  const inSight = ({ start, end }: Range): boolean => end > firstRow * columns && start < lastRow * columns
  return (
    <>
      {selected && <Boxes {...area} range={selected} className="mark-range" />}
      {found?.matches.map(
        (match, i) =>
          inSight(match) && (
            <Boxes
              key={i}
              {...area}
              range={match}
              className={i === found.shown ? 'mark-found is-shown' : 'mark-found'}
            />
          ),
      )}
      {writing && <OldBytes {...area} writing={writing} />}
      {caret !== null && <Caret {...area} offset={caret} low={low} isText={isText} inserts={inserts} />}
    </>
  )
}

function Boxes({ range, className, ...area }: MarkArea & { readonly range: Range; readonly className: string }) {
  return boxesOf(range.start, range.end, area.columns, area.firstRow, area.lastRow).map(({ row, from, count }) => (
    <div key={row} className={className} style={cellBox(area, row, from, count)} />
  ))
}

/** At most this many overwritten bytes are shown. More would be a replacement rather than an edit. */
const MAX_OLD_BYTES = 256

/** Each overwritten byte, struck out above the new one. Only shown if the length has not changed. */
function OldBytes({ writing, ...area }: MarkArea & { readonly writing: Writing }) {
  const { columns, firstRow, lastRow, layout } = area
  const old = writing.base.bytes
  if (old.length !== layout.bytes.length) return null
  const changed: number[] = []
  for (
    let at = firstRow * columns;
    at < Math.min(old.length, lastRow * columns) && changed.length < MAX_OLD_BYTES;
    at++
  )
    if (old[at] !== layout.bytes[at]) changed.push(at)
  return changed.map((at) => (
    <s key={at} className="mark-old" style={cellBox(area, Math.floor(at / columns), at % columns, 1)}>
      {hexDigits(old[at]!, 2)}
    </s>
  ))
}

interface CaretProps extends MarkArea {
  readonly offset: number
  readonly low: boolean
  readonly isText: boolean
  readonly inserts: boolean
}

/** Draws the caret on one hex digit or one character of the text column, or between two bytes in insert mode. */
function Caret({ offset, low, isText, inserts, ...area }: CaretProps) {
  const { columns, layout } = area
  const column = offset % columns
  const byte = layout.bytes[offset]
  const row = Math.floor(offset / columns)
  const isInText = isText && area.hasText
  const letter = byte !== undefined && byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '·'
  const digits = byte === undefined ? '' : hexDigits(byte, 2)
  const isBetween = inserts && !low
  const className = isBetween ? 'is-between' : isInText ? '' : isText ? 'is-byte' : low ? 'is-low' : 'is-high'
  return (
    <div className={`mark-caret ${className}`} style={(isInText ? textBox : cellBox)(area, row, column, 1)}>
      {isBetween ? '' : isText ? letter : digits[low ? 1 : 0]}
    </div>
  )
}
