/**
 * What is drawn over the bytes: boxes of selection and hover, the range that a length or checksum covers, corners on
 * changed bytes, and the bar where decoding stops.
 */
import { useMemo } from 'react'
import {
  type Diagnostic,
  elementName,
  findStop,
  formatNumber,
  formatQuantity,
  hexDigits,
  type Layout,
  type Range,
} from '../../../codec/index.ts'
import { findChanged } from '../../document/change-marks.ts'
import { useSelection } from '../../document/selection.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { boxesOf, columnX } from './columns.ts'
import { EditMarks, useWriting } from './edit-marks.tsx'
import { cellBox, outlineOf, textBox } from './outline.ts'
import { findLabels, measureLabel, placeLabels } from './labels.ts'
import type { GridEditor } from './grid-editor.ts'
import { fieldStart } from './leaves.ts'
import { runsOfRows } from './runs.ts'
import type { GridSize } from './use-grid-size.ts'

interface OverLabelProps extends MarkArea {
  /** The byte that the text starts above, unless it would leave the grid. */
  readonly offset: number
  readonly text: string
  readonly className: string
  /** The number of a mistake, before the text. */
  readonly number?: number | undefined
}

/** The columns that a temporary label takes in its row. */
function placeOverLabel(offset: number, text: string, number: number | undefined, columns: number): Range {
  const width = measureLabel(number === undefined ? text : `MM${text}`)
  const start = Math.max(0, Math.min(offset % columns, columns - width))
  return { start, end: start + width }
}

/** A temporary label, such as the name of the hovered field. It hides each label that it touches completely. */
function OverLabel({ offset, text, className, number, ...area }: OverLabelProps) {
  const { layout, columns, cell, gutter, rowHeight, runHeight } = area
  const row = Math.floor(offset / columns)
  if (row < area.firstRow || row >= area.lastRow) return null
  const rowStart = row * columns
  const { start, end } = placeOverLabel(offset, text, number, columns)
  let [from, to] = [start, end]
  for (const [at, label] of placeLabels(findLabels(layout, rowStart, rowStart + columns), columns)) {
    const width = measureLabel(label.text)
    const left = at - rowStart - (label.isLeft ? width : 0)
    if (left < end && left + width > start) [from, to] = [Math.min(from, left), Math.max(to, left + width)]
  }
  const x = (column: number): number => columnX(column, cell)
  const style = {
    left: gutter + x(from),
    top: (row + 1) * rowHeight - runHeight,
    minWidth: x(to) - x(from),
    paddingLeft: x(start) - x(from) + 2,
  }
  return (
    <span className={className} style={style}>
      {number !== undefined && <span className="mistake-number">{number}</span>}
      {text}
    </span>
  )
}

interface Covered extends Range {
  /** A few words for the label line: `69 bytes`. */
  readonly label: string
}

/** The bytes that a length, a count or a checksum covers; undefined for other rows. */
export function coveredBy(layout: Layout, row: number): Covered | undefined {
  if (row < 0 || !layout.isLeaf(row)) return undefined
  const start = layout.end(row)
  const until = (end: number, label: (size: string) => string): Covered | undefined =>
    end > start ? { start, end, label: label(`${formatNumber(end - start)} bytes`) } : undefined
  const parentEnd = (): number => layout.end(layout.parent(row))
  switch (layout.shape(row).role) {
    case 'checksum':
      return until(parentEnd(), (size) => `under the CRC: ${size}`)
    case 'measure':
    case 'compactMeasure':
    case 'prefix':
      // The declared length, even if it is wrong. Truncated input has fewer bytes.
      return until(Math.min(start + Number(layout.value(row)), layout.bytes.length), (size) => size)
    case 'count':
    case 'compactCount':
    case 'tagCount': {
      const count = Number(layout.value(row))
      return count > 0 ? until(parentEnd(), (size) => `${formatNumber(count)} in ${size}`) : undefined
    }
    default:
      return undefined
  }
}

/** Outlines the bytes that the selected length, count or checksum covers, with a label. */
function CoveredMark(area: MarkArea) {
  const { layout } = area
  const { id } = useShownBytes().document
  const row = useSelection(({ selected }) => (selected?.document === id ? layout.row(selected.path) : -1))
  const covered = coveredBy(layout, row)
  if (!covered) return null
  const { path, ends } = outlineOf(covered, area)
  return (
    <>
      <svg className="mark-outline">
        <path d={path} />
        <path className="ends" d={ends} />
      </svg>
      <OverLabel {...area} offset={covered.start} text={covered.label} className="mark-covered-label" />
    </>
  )
}

/** Where marks go: the rows in sight, and how they are laid out. */
export interface MarkArea extends GridSize {
  readonly layout: Layout
  readonly firstRow: number
  readonly lastRow: number
}

/** The range and name of a path, or null where the layout does not have it. */
function useNode(layout: Layout, path: string | undefined): { range: Range; name: string } | null {
  return useMemo(() => {
    const row = path === undefined ? -1 : layout.row(path)
    return row < 0
      ? null
      : { range: { start: fieldStart(layout, row), end: layout.end(row) }, name: elementName(layout, row) }
  }, [layout, path])
}

interface MarksProps extends MarkArea {
  readonly editor: GridEditor
  /** The offset of the caret; null while the grid does not have the focus. */
  readonly caret: number | null
}

/** All marks of a grid. */
export function Marks({ editor, caret, ...area }: MarksProps) {
  const isWriting = useWriting(editor) !== null
  const { ruleMarks } = useShownBytes()
  return (
    <>
      {!isWriting && <ChangeMarks {...area} />}
      <CauseMark {...area} />
      {ruleMarks?.map(({ path }, i) => (
        <MismatchMark key={i} {...area} path={path} />
      ))}
      <StopMark {...area} />
      <CoveredMark {...area} />
      <HoverMark {...area} />
      <SelectionMark {...area} />
      <EditMarks editor={editor} caret={caret} {...area} />
    </>
  )
}

/** The box of the node under the pointer, or of the selection's counterpart. */
function HoverMark(area: MarkArea) {
  const {
    document: { id },
    counterpart,
  } = useShownBytes()
  const path = useSelection(({ hovered, selected }) =>
    hovered?.document === id && !(selected?.document === id && selected.path === hovered.path)
      ? hovered.path
      : counterpart,
  )
  const node = useNode(area.layout, path)
  return node === null ? null : <NodeBoxes {...area} range={node.range} name={node.name} kind="hovered" />
}

/** A selection over more rows than this gets one outline: a box in each row would look like stripes. */
const MAX_BOXED_ROWS = 3

/** The box of the selected node. */
function SelectionMark(area: MarkArea) {
  const { id } = useShownBytes().document
  const path = useSelection(({ selected }) => (selected?.document === id ? selected.path : undefined))
  const node = useNode(area.layout, path)
  if (node === null) return null
  const { range } = node
  const isJoined = Math.ceil(range.end / area.columns) - Math.floor(range.start / area.columns) > MAX_BOXED_ROWS
  return (
    <>
      {isJoined && (
        <svg className="mark-outline selected">
          <path d={outlineOf(range, area).path} />
        </svg>
      )}
      <NodeBoxes {...area} range={range} name="" kind={isJoined ? 'selected is-joined' : 'selected'} />
    </>
  )
}

interface NodeBoxesProps extends MarkArea {
  readonly range: Range
  readonly name: string
  readonly kind: string
}

function NodeBoxes({ range, name, kind, ...area }: NodeBoxesProps) {
  return (
    <>
      {boxesOf(range.start, range.end, area.columns, area.firstRow, area.lastRow).map((box) => {
        const open = `${box.continued ? ' continued' : ''}${box.continues ? ' continues' : ''}`
        return (
          <div key={box.row}>
            <div className={`mark ${kind}${open}`} style={cellBox(area, box.row, box.from, box.count)} />
            {box.count > 0 && area.hasText && (
              <div className={`mark-ascii ${kind}`} style={textBox(area, box.row, box.from, box.count)} />
            )}
          </div>
        )
      })}
      {name !== '' && <OverLabel {...area} offset={range.start} text={name} className={`mark-name ${kind}`} />}
    </>
  )
}

/** A corner at the start of each run that the last edit changed. */
function ChangeMarks(area: MarkArea) {
  const { layout, columns, firstRow, lastRow } = area
  const changed = useDocument(useShownBytes().document, (state) => findChanged(state, layout))
  const starts = useMemo(
    () =>
      changed.length === 0
        ? []
        : runsOfRows(layout, columns, firstRow, lastRow)
            .flat()
            .filter((run) => changed.some(({ start, end }) => run.start < end && run.end > start))
            .map((run) => run.start),
    [changed, layout, columns, firstRow, lastRow],
  )
  return starts.map((start) => (
    <div key={start} className="mark-changed" style={cellBox(area, Math.floor(start / columns), start % columns, 0)} />
  ))
}

/** A red box around the field that is wrong, or a dashed one around the bytes that probably caused it. */
function CauseMark(area: MarkArea) {
  const { cause, fault, mistakes = [] } = useShownBytes()
  const row = fault ? area.layout.row(fault.path) : -1
  const node = useNode(area.layout, row > 0 && area.layout.isLeaf(row) ? fault?.path : undefined)
  const placed = mistakes.flatMap((one) => (one.range ? { ...one, range: one.range } : []))
  if (placed.length > 0) return placed.map((one) => <MistakeMark key={one.number ?? 0} {...area} mistake={one} />)
  if (cause !== undefined && cause.end > cause.start)
    return <NodeBoxes {...area} range={cause} name="likely cause" kind="cause" />
  return (
    node && area.layout.shape(row).role !== 'undecoded' && <NodeBoxes {...area} {...node} kind="cause is-certain" />
  )
}

/** A dashed box around a field in which response and request do not match. Of a large array, only the count is boxed. */
function MismatchMark({ path, ...area }: MarkArea & { readonly path: string }) {
  const { layout, columns } = area
  const node = useNode(layout, path)
  const { id } = useShownBytes().document
  const isSelected = useSelection(({ selected }) => selected?.document === id && selected.path === path)
  if (node === null || isSelected) return null
  const { start, end } = node.range
  const row = layout.row(path)
  const isLarge = end - start > MAX_BOXED_ROWS * columns && !layout.isLeaf(row)
  return <NodeBoxes {...area} range={{ start, end: isLarge ? layout.end(row + 1) : end }} name="" kind="mismatch" />
}

/** What is missing at the very end is marked after the last byte, not in a new row. */
const findLabelledByte = ({ bytes }: Layout, { start }: Range): number => Math.min(start, bytes.length - 1)

/** A box around the bytes of a mistake, or a bar where bytes are missing, with its number. */
function MistakeMark({ mistake, ...area }: MarkArea & { readonly mistake: Diagnostic & { readonly range: Range } }) {
  const { range, number, hedge } = mistake
  const { layout, columns } = area
  const labelled = findLabelledByte(layout, range)
  const row = Math.floor(labelled / columns)
  return (
    <>
      {range.end > range.start ? (
        <NodeBoxes {...area} range={range} name="" kind={hedge ? 'cause' : 'cause is-certain'} />
      ) : (
        <div className="mark-missing" style={cellBox(area, row, range.start - row * columns, 0)} />
      )}
      <OverLabel
        {...area}
        offset={labelled}
        text={nameMistake(layout, mistake)}
        number={number}
        className="mark-name cause"
      />
    </>
  )
}

function nameMistake(
  layout: Layout,
  { range, replacement, path, hedge }: Diagnostic & { readonly range: Range },
): string {
  if (hedge) return `${hedge.toLowerCase()} cause`
  if (range.end === range.start)
    return replacement ? `${formatQuantity(replacement.length, 'byte')} missing` : 'missing'
  if (replacement?.length === 0) return `${formatQuantity(range.end - range.start, 'byte')} too many`
  const row = layout.row(path)
  return row > 0 ? elementName(layout, row) : 'cause'
}

/** The stop's label is about as wide as this many bytes. */
const STOP_LABEL_BYTES = 4

/** The bar between the last byte that was read and the first that was not. */
function StopMark(area: MarkArea) {
  const { layout, columns } = area
  const { mistakes = [] } = useShownBytes()
  const offset = useMemo(() => (layout.subject.fixed ? -1 : findStop(layout)), [layout])
  if (offset < 0 || mistakes[0]?.isTruncation) return null
  // A stop at the end of a full row is drawn after its last byte, not in a new row.
  const behind = offset > 0 && offset === layout.bytes.length && offset % columns === 0
  const column = behind ? columns : offset % columns
  const row = Math.floor(offset / columns) - (behind ? 1 : 0)
  if (row < area.firstRow || row >= area.lastRow) return null
  const flip = column > columns / 2
  const left = flip ? column - STOP_LABEL_BYTES : column
  const coversCause = mistakes.some(({ range, ...mistake }) => {
    if (!range) return false
    const labelled = findLabelledByte(layout, range)
    const { start, end } = placeOverLabel(labelled, nameMistake(layout, { ...mistake, range }), mistake.number, columns)
    return Math.floor(labelled / columns) === row && start <= left + STOP_LABEL_BYTES && end >= left
  })
  return (
    <div className={`mark-stop${flip ? ' flipped' : ''}`} style={cellBox(area, row, column, 0)}>
      {!coversCause && <span>stops at {hexDigits(offset)}</span>}
    </div>
  )
}
