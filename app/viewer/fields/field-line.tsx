/** One line of the Fields view: for each field its name over its bytes, with its value below. */
import { Fragment, memo, type MouseEvent, useLayoutEffect, useRef } from 'react'
import { describeSizes } from '../../text/compressed-sizes.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import {
  formatProblem,
  hexPairs,
  isBroken,
  isCompressed,
  type Layout,
  MASK,
  overlaps,
  type Problem,
  type Range,
} from '../../../codec/index.ts'
import { findChanged } from '../../document/change-marks.ts'
import { FIX_TO_OPEN, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { Icon } from '../../ui/icons.tsx'
import { setNull, splitElementPath } from '../editors/edit-commands.ts'
import { editorValue } from '../editors/edit-kind.ts'
import { FieldEditor } from '../editors/field-editor.tsx'
import { NullSwitch } from '../editors/null-switch.tsx'
import { TagForm } from '../editors/tag-form.tsx'
import { focusAndSelect, ignoreSecondClick } from '../editors/type-to-edit.ts'
import { type Bracket, bracketsOf, type Cell, describeCell, nullableArrayOf } from './describe-cell.ts'
import type { FieldCommands } from './field-commands.ts'
import type { Line } from './field-lines.ts'

const MAX_WIDTH = 560

interface CellEditorProps {
  readonly cell: Cell
  readonly commands: FieldCommands
  readonly isMasked: boolean
}

/** The tree's editor for one cell. It lies over the value, so that no other field moves when it opens. */
function CellEditor({ cell, commands, isMasked }: CellEditorProps) {
  const { layout, row, path, kind, name } = cell
  const box = useRef<HTMLDivElement>(null)
  const value = editorValue(layout, row, kind)
  const isNull = value === null
  useLayoutEffect(() => {
    const input = box.current?.querySelector<HTMLElement>(kind === 'null' ? 'button' : '[data-editor]')
    // The first keystroke into a null must not be selected, or the second would replace it.
    if (input === document.activeElement) return
    if (input) focusAndSelect(input, { preventScroll: true })
    else commands.focus()
  }, [commands, kind, isNull])
  // Shift the editor to the left if it would cross the view's right edge.
  useLayoutEffect(() => {
    const editor = box.current
    const bounds = editor?.closest('.field-line')?.getBoundingClientRect()
    if (!editor || !bounds) return
    const { left } = editor.parentElement!.getBoundingClientRect()
    editor.style.maxWidth = `${Math.min(MAX_WIDTH, bounds.width)}px`
    const controls = editor.querySelectorAll(':scope > :not(.editor), .editor > :not(.editor-message, .editor-note)')
    const width =
      Math.max(0, ...[...controls].map((control) => control.getBoundingClientRect().right)) -
      editor.getBoundingClientRect().left
    const shift = Math.max(0, left + width - bounds.right)
    editor.style.left = `${-shift}px`
    editor.style.maxWidth = `${Math.min(MAX_WIDTH, bounds.right - left + shift)}px`
  })
  // A page that keeps the next line in sight needs the editor's height, which its messages change.
  useLayoutEffect(() => {
    const editor = box.current!
    const field = editor.closest<HTMLElement>('.field')!
    const observer = new ResizeObserver(() =>
      field.style.setProperty('--editor-height', `${editor.offsetTop + editor.offsetHeight}px`),
    )
    observer.observe(editor)
    return () => observer.disconnect()
  }, [])
  return (
    <div ref={box} className="field-editor" onClick={(event) => event.stopPropagation()}>
      {kind === null ? (
        <TagForm
          layout={layout}
          path={path.replace(/\.?_tags$/, '')}
          row={layout.parent(row)}
          onClose={() => commands.leaveEditor()}
        />
      ) : (
        <FieldEditor
          kind={kind}
          path={path}
          value={value}
          shape={layout.shape(row)}
          label={name}
          isMasked={isMasked}
          onNull={(toNull) => void setNull(commands, cell, toNull)}
        />
      )}
    </div>
  )
}

/** A value of up to `whole` bytes is shown whole. Of a longer one, `truncated` are shown, unless it is selected. */
function findByteLimits({ parts, marked, isFigure }: Line): { whole: number; truncated: number } {
  if (isFigure) return { whole: 16, truncated: 12 }
  // An excerpt of adjacent fields has more room.
  return parts && !marked ? { whole: 32, truncated: 32 } : { whole: 16, truncated: 7 }
}
const MAX_SELECTED_BYTES = 64

/** What all lines share. */
export interface LineContext {
  readonly commands: FieldCommands
  /** The DOM id of the cell that keys go to. */
  readonly activeId: string
  readonly isReadOnly: boolean
  readonly showsSecrets: boolean
  readonly secretsOf: (layout: Layout) => readonly Range[]
}

interface FieldLineProps extends LineContext {
  readonly line: Line
  readonly number: number
  /** The index of the active cell, if it is in this line. */
  readonly active: number | undefined
  /** The selected row, if any of it is in this line. */
  readonly selectedRow: number | undefined
  readonly isEditing: boolean
  /** In an excerpt: the offset at which the previous line ends, so that skipped bytes can be marked. */
  readonly previousEnd: number | undefined
}

/** The problems that start in a cell. One at the end of the bytes belongs to the last field. */
const problemsOf = ({ layout, start, end }: Cell): Problem[] =>
  layout.problems.filter((problem) => {
    const offset = Math.min(problem.start, layout.bytes.length - 1)
    return start <= offset && offset < end
  })

export const FieldLine = memo(function FieldLine({
  line,
  number,
  active,
  selectedRow,
  isEditing,
  previousEnd,
  ...context
}: FieldLineProps) {
  const { layout } = line
  const changed = useDocument(context.commands.document, (state) =>
    (state.layout === layout || layout.origin) && !line.isFigure ? findChanged(state, layout) : undefined,
  )
  const cells = line.rows.map((row) => describeCell(line, row, context.showsSecrets))
  const problems = cells.map((cell) => (line.isFigure ? [] : problemsOf(cell)))
  return (
    <div className="field-line" role="row" aria-rowindex={number + 1}>
      {cells.map((cell, index) => (
        <Fragment key={`${cell.path} ${cell.name}`}>
          {line.parts && cell.start > (cells[index - 1]?.end ?? previousEnd ?? cell.start) && (
            <span className="field-skip" role="gridcell" aria-label="Skipped fields">
              …
            </span>
          )}
          <Field
            cell={cell}
            line={line}
            selectedRow={selectedRow}
            context={context}
            isActive={index === active}
            isEditing={isEditing && index === active}
            isChanged={overlaps(changed ?? [], cell.start, cell.end)}
            isFaulty={problems[index]!.some(({ severity }) => isBroken(severity))}
          />
        </Fragment>
      ))}
      {problems.flat().map((problem, index) => (
        <p key={index} role="gridcell" className={`field-problem${isBroken(problem.severity) ? ' is-broken' : ''}`}>
          {withFieldNames(formatProblem(problem), layout)}
        </p>
      ))}
    </div>
  )
})

interface FieldProps extends Pick<FieldLineProps, 'selectedRow' | 'isEditing'> {
  readonly cell: Cell
  readonly line: Line
  readonly context: LineContext
  readonly isActive: boolean
  readonly isChanged: boolean
  readonly isFaulty: boolean
}

function Field({ cell, line, context, selectedRow, isActive, isEditing, isChanged, isFaulty }: FieldProps) {
  const { ruleMarks } = useShownBytes()
  const { commands, isReadOnly } = context
  const { layout, row, path, start, content, end } = cell
  const { role, region, startOf } = layout.shape(row)
  const { opens, closes } = bracketsOf(cell, line)
  const secrets = context.secretsOf(layout)
  const isMasked = !cell.isSummary && overlaps(secrets, start, end)
  const isSelected = selectedRow !== undefined && selectedRow <= row && row < layout.subtreeEnd(selectedRow)
  const { whole, truncated } = findByteLimits(line)
  const isTruncated = end - content > whole && row !== selectedRow
  const limit = isTruncated ? truncated : MAX_SELECTED_BYTES
  const hex = (from: number, to: number): string =>
    hexPairs(layout.bytes, secrets, from, Math.min(to, from + limit)).join(' ') + (to > from + limit ? ' …' : '')
  const value = isMasked ? MASK : cell.value
  // A text has quotes.
  const nullClass = value === 'null' ? ' is-null' : ''
  const canAdd = !isReadOnly && (cell.list !== null || (cell.takesTags && isActive))
  const activate = (event: MouseEvent): void => {
    event.stopPropagation()
    if (!canAdd) ignoreSecondClick()
    commands.focus()
    commands.activate(cell)
  }
  const states = {
    active: isActive,
    changed: isChanged,
    faulty: isFaulty,
    mismatched: ruleMarks?.some((mark) => path === mark.path || path === `${mark.path}.length`) === true,
    marked: line.marked?.has(row) === true,
    truncated: isTruncated,
    unread: role === 'undecoded' && !startOf,
  }
  const isEditable = cell.kind !== null && !isReadOnly
  const [lengthHex, contentHex] = [hex(start, content), hex(content, end)]
  const note = isMasked ? '' : cell.note
  const spokenParts = [
    ...opens.map(({ name }) => name),
    cell.name,
    end > start && `hex ${`${lengthHex} ${contentHex}`.trim()}`,
    value && `value ${value}${role === 'nullContent' ? ',' : ''} ${note}`.trim(),
    (isChanged || (line.isFigure && states.marked)) && 'changed',
    isEditable && 'editable',
  ]
  return (
    <div
      id={isActive ? context.activeId : undefined}
      className={['field', ...Object.entries(states).flatMap(([name, isOn]) => (isOn ? `is-${name}` : []))].join(' ')}
      role="gridcell"
      aria-label={spokenParts.filter(Boolean).join(', ')}
      aria-selected={isSelected || isActive}
      data-path={path}
      data-region={region}
      onClick={() => commands.select(path)}
    >
      {opens.length > 0 && (
        <BracketNames
          cell={cell}
          opens={opens}
          selectedRow={line.isFigure ? undefined : selectedRow}
          context={context}
        />
      )}
      <div className="field-main">
        {opens.map((bracket) => (
          <i key={bracket.row} className="field-bracket" data-region={bracket.region} />
        ))}
        <div className="field-body">
          <span className="field-name" translate="no">
            {cell.name}
          </span>{' '}
          <code className="field-bytes">
            {content > start && <u>{lengthHex}</u>} {end > content && <span>{contentHex}</span>}
          </code>{' '}
          <div className="field-value">
            {isEditable ? (
              <span className={`field-box${nullClass}`} translate="no" onClick={activate}>
                {value}
              </span>
            ) : (
              <span className={`field-text${nullClass}`} translate="no">
                {value}
              </span>
            )}{' '}
            {note !== '' && (
              <span className="field-note" translate="no">
                {note}
              </span>
            )}
            {canAdd && (
              <button
                type="button"
                className="field-action"
                tabIndex={-1}
                aria-label={`Add to ${cell.name}`}
                onClick={activate}
              >
                <Icon name="plus" size={11} />
                Add
              </button>
            )}
            {canAdd && isActive && <ArrayNullSwitch cell={cell} commands={commands} />}
            {role === 'opaque' && (!isReadOnly || cell.layout.subject.fixed) && (
              <Decompression cell={cell} commands={commands} onOpen={activate} />
            )}
            {isEditing && <CellEditor isMasked={isMasked} cell={cell} commands={commands} />}
          </div>
        </div>
        {closes.map((bracket) => (
          <i key={bracket.row} className="field-bracket is-closing" data-region={bracket.region} />
        ))}
      </div>
    </div>
  )
}

interface BracketNamesProps extends Pick<FieldProps, 'cell' | 'context' | 'selectedRow'> {
  readonly opens: readonly Bracket[]
}

function BracketNames({
  cell: { layout, row },
  opens,
  selectedRow,
  context: { commands, isReadOnly },
}: BracketNamesProps) {
  // A name can reach over the next fields if no other name starts there.
  const isWide = layout.end(opens[0]!.row) - layout.start(row) > 12 || layout.shape(row - 1).role === 'record'
  const hasRoom = opens.length === 1 && row + 1 < layout.subtreeEnd(opens[0]!.row) && isWide
  const click = (act: () => void) => (event: MouseEvent) => {
    event.stopPropagation()
    commands.focus()
    act()
  }
  return (
    <div className={`bracket-names${hasRoom ? ' has-room' : ''}`}>
      {opens.map((bracket) => (
        <Fragment key={bracket.row}>
          <b translate="no" onClick={click(() => commands.select(layout.path(bracket.row)))}>
            {bracket.name}
          </b>{' '}
          {bracket.row === selectedRow && !isReadOnly && splitElementPath(layout.path(bracket.row)) && (
            <button
              type="button"
              className="field-action"
              tabIndex={-1}
              aria-label={`Remove ${bracket.name}`}
              onClick={click(() => commands.remove())}
            >
              Remove
            </button>
          )}
        </Fragment>
      ))}
    </div>
  )
}

function ArrayNullSwitch({ cell: { layout, row, path }, commands }: Omit<DecompressionProps, 'onOpen'>) {
  const array = nullableArrayOf(layout, row)
  if (array < 0) return null
  const onChange = (isNull: boolean): void => {
    commands.setNull(layout, array, isNull)
    commands.focus()
  }
  const isNull = layout.value(array) === null
  return <NullSwitch path={path} label={layout.name(array)} isNull={isNull} word="array" onChange={onChange} />
}

interface DecompressionProps {
  readonly cell: Cell
  readonly commands: FieldCommands
  readonly onOpen: (event: MouseEvent) => void
}

function Decompression({ cell: { layout, row, path }, commands, onOpen }: DecompressionProps) {
  const opened = useDocument(commands.document, (state) => state.opened.find((one) => one.path === path))
  const isPlain = layout.shape(row).type === 'uncompressed'
  if (opened?.layout && isPlain) return null
  if (opened?.failed === null)
    return (
      <span className="field-note">{opened.layout ? describeSizes(layout, row, opened.layout) : 'Decompressing…'}</span>
    )
  if (!isCompressed(layout, row)) return null
  if (layout.subject.fixed) return <span className="field-note">{FIX_TO_OPEN}</span>
  return (
    <>
      <button type="button" className="field-action" tabIndex={-1} onClick={onOpen}>
        {opened ? 'Retry' : isPlain ? 'Show records' : 'Decompress'}
      </button>
      {opened && <span role="alert">{opened.failed}</span>}
    </>
  )
}
