/** An element of an array as a line of a table. Its cells are items of the tree, with the editors and keys of rows. */
import { memo, type ReactElement } from 'react'
import { hexDigits, isBroken, nameElement } from '../../../codec/index.ts'
import { useSelection } from '../../document/selection.ts'
import { titleOfType } from '../../text/type-title.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { ignoreSecondClick } from '../editors/type-to-edit.ts'
import { describeEntry } from './describe-row.ts'
import type { FlatTree } from './flat-tree.ts'
import { RowBytes } from './row-bytes.tsx'
import { rowName, rowType } from './row-labels.ts'
import { Popup, RowActions } from './row-menu.tsx'
import { MistakeNumber, RowMismatch, RowProblem, RowRule } from './row-problem.tsx'
import { AddButton, RowValue, useRowContent } from './row-value.tsx'
import { fieldType } from './table-columns.ts'
import { useTreeCommands } from './tree-commands.ts'
import { classNames, isChanged, itemAttributes, stepOfEntry, type LineProps, type TreeMarks } from './tree-item.ts'
import { Breakable, RowGuides, StepBadge } from './tree-row.tsx'
import './table.css'

/**
 * The first line of a table has the column headings above it. The Content-Security-Policy forbids `style` attributes in
 * HTML, but no table is prerendered: prerendered frames have one element in each array.
 */
export const TableLine = memo(function TableLine(props: LineProps) {
  const { flat, entry, marks, active, selected, popup } = props
  const commands = useTreeCommands()
  const { id } = commands.bytes.document
  const table = flat.table(entry)!
  const [layout, path, name] = [flat.layoutOf(entry), flat.path(entry), rowName(flat, entry)]
  const cells = table.columns.map((_, column) => entry + 1 + column)
  const next = entry + cells.length + 1
  const isFirst = flat.table(entry - 1) !== table
  const isHovered = useSelection(({ hovered }) => hovered?.document === id && hovered.path.startsWith(path))
  const className = classNames({
    'tree-row is-table': true,
    'is-first': isFirst,
    'is-last': next >= flat.length || flat.table(next) !== table,
    'is-decompressed': layout !== flat.layout,
  })
  return (
    <div role="group" className={className} data-region={flat.shape(entry).region} data-entry={entry}>
      <span className="row-offset" />
      <RowGuides level={flat.level(entry)} />
      <div className="table-body">
        {isFirst && <TableHead flat={flat} entry={entry} marks={marks} />}
        <span className="row-offset" translate="no" aria-hidden="true">
          {hexDigits(layout.start(flat.row(entry)))}
        </span>
        <div
          className={selected === entry ? 'table-cells is-selected' : 'table-cells'}
          style={{ gridTemplateColumns: table.template }}
        >
          <span
            {...itemAttributes(flat, entry, commands, `${name} ${rowType(flat, entry)}`)}
            className={classNames({
              'table-cell is-index': true,
              'is-active': active === entry,
              'is-selected': selected === entry,
            })}
            translate="no"
            aria-selected={selected === entry}
            title={isHovered ? nameElement(layout, flat.row(entry), marks.topicNames)?.text : undefined}
          >
            {name}
            {/* A tree allows a button only inside an item. It is shown at the end of the line. */}
            <RowActions flat={flat} entry={selected >= 0 ? selected : entry} isPointedAt={isHovered || selected >= 0} />
          </span>
          {cells.map((cell) => (
            <TableCell key={cell - entry} {...props} entry={cell} />
          ))}
        </div>
        {selected >= 0 && !flat.absent(selected) && <RowBytes layout={layout} row={flat.row(selected)} />}
        {cells.map((cell) => {
          const problem = marks.problems.size > 0 ? marks.problems.get(flat.path(cell)) : undefined
          const mistake = marks.mistakes?.find((one) => one.range && one.path === flat.path(cell))
          if (mistake && !problem)
            return (
              <Phrase as="span" key={cell} className="row-problem">
                {mistake.number !== undefined && <MistakeNumber number={mistake.number} />} Check{' '}
                {flat.shape(cell).name}.
              </Phrase>
            )
          if (marks.fault?.isRule && marks.fault.path === flat.path(cell))
            return <RowRule key={cell} rule={marks.fault.title} />
          const ruleMarks = marks.ruleMarks?.filter((one) => one.path === flat.path(cell)) ?? []
          if (ruleMarks.length > 0 && !problem)
            return <RowMismatch key={cell} marks={ruleMarks} name={flat.shape(cell).name} />
          return problem && <RowProblem key={cell} problem={problem} layout={layout} path={path} />
        })}
        {popup && <Popup flat={flat} entry={popup.entry} kind={popup.kind} left={popup.left} />}
      </div>
    </div>
  )
})

interface TableHeadProps {
  readonly flat: FlatTree
  /** Any line of the table. */
  readonly entry: number
  readonly marks: TreeMarks
}

/** The names of the columns. Screen readers get them with each cell. */
export function TableHead({ flat, entry, marks }: TableHeadProps): ReactElement {
  const { columns, template, showsTypes } = flat.table(entry)!
  return (
    <>
      <StepBadge step={stepOfEntry(flat, entry, marks)} />
      <div className="table-cells table-head" aria-hidden="true" style={{ gridTemplateColumns: template }}>
        <span />
        {columns.map((field, column) => (
          <span
            key={field.name}
            translate="no"
            title={describeEntry(flat, entry + 1 + column, marks.descriptions).about}
          >
            <Breakable name={field.name} />{' '}
            {showsTypes && <small title={titleOfType(fieldType(field))}>{fieldType(field)}</small>}
            <StepBadge step={stepOfEntry(flat, entry + 1 + column, marks)} />
          </span>
        ))}
      </div>
    </>
  )
}

function TableCell({ flat, entry, marks, active, selected, isExact }: LineProps): ReactElement {
  const commands = useTreeCommands()
  const { id } = commands.bytes.document
  const [path, name, absent] = [flat.path(entry), rowName(flat, entry), flat.absent(entry)]
  const isSelected = selected === entry
  const isHovered = useSelection(({ hovered }) => hovered?.document === id && hovered.path === path)
  const content = useRowContent(flat, entry, isSelected && isExact, false)
  const { meaning, about } = describeEntry(flat, entry, active === entry ? marks.descriptions : null, marks.topicNames)
  const className = classNames({
    'table-cell': true,
    'is-absent': absent !== undefined,
    'is-asked': marks.ruleMarks?.some((one) => one.path === path && !one.isWrong) === true,
    'is-hovered': isHovered,
    'is-selected': isSelected,
    'is-active': active === entry,
    'is-changed': isChanged(flat, entry, marks),
    'is-error': isBroken(marks.problems.get(path)?.severity),
    'is-editing': content.isEditing,
    'is-right': flat.position(entry) * 2 > flat.siblings(entry),
  })
  return (
    <span
      {...itemAttributes(flat, entry, commands, `${name} ${rowType(flat, entry)} ${content.shown.text} ${meaning}`)}
      className={className}
      aria-selected={isSelected}
      aria-description={(active === entry && about) || undefined}
      title={meaning === '' ? undefined : meaning}
      // The whole cell is the box of its value.
      onClick={() => {
        if (!content.isTypable) return commands.go(entry, false)
        ignoreSecondClick()
        commands.focusEditor(entry, false)
      }}
    >
      {absent ? (
        <AddButton what={absent.name} onAdd={() => commands.add(entry)} />
      ) : (
        <RowValue flat={flat} entry={entry} content={content} isSelected={isSelected} meaning={meaning} />
      )}
    </span>
  )
}
