/** One row of the tree: where its bytes are, what they are called, and what they hold. */
import { memo, useMemo, useState } from 'react'
import { hexDigits, isCompressed, labelType, labelValue, type Problem, type Words } from '../../../codec/index.ts'
import { editKind } from '../editors/edit-kind.ts'
import { useSelection } from '../../document/selection.ts'
import type { RowStep } from '../../document/shown-bytes.ts'
import { useView } from '../../ui/view-store.ts'
import { Twist } from '../../ui/icons.tsx'
import { TagForm } from '../editors/tag-form.tsx'
import { CompressedStatus } from './compressed-status.tsx'
import { FRAME_KEY, type FlatTree } from './flatten.ts'
import { summarizeHeader } from './header-summary.ts'
import { RowActions } from './row-actions.tsx'
import { rowName } from './row-name.ts'
import { RowProblem } from './row-problem.tsx'
import { RowValue } from './row-value.tsx'
import { describeRow, type RowWords as RowTexts } from './describe-row.ts'
import { useTreeCommands } from './tree-commands.ts'

interface TreeRowProps {
  readonly flat: FlatTree
  readonly entry: number
  readonly active: boolean
  readonly selected: boolean
  /** Whether the last edit changed these bytes. */
  readonly changed: boolean
  /** The text of the value that the last edit replaced here. */
  readonly was: string | undefined
  readonly problem: Problem | undefined
  /** What the last version step did to it. */
  readonly step: RowStep | undefined
  /** Whether the form for tagged fields is open below. */
  readonly tagsOpen: boolean
  readonly words: Words | null
}

/** Offset, size, region spine, guides, name, type, value and description; the editor in place of the value while selected. */
export const TreeRow = memo(function TreeRow(props: TreeRowProps) {
  const { flat, entry, active, selected, changed, was, problem, step, tagsOpen, words } = props
  const commands = useTreeCommands()
  const { id } = commands.bytes.document
  const layout = flat.layoutOf(entry)
  const row = flat.row(entry)
  const shape = layout.shape(row)
  const path = flat.path(entry)
  const hovered = useSelection(({ hovered }) => hovered?.document === id && hovered.path === path)

  const name = rowName(flat, entry)
  const secretsShown = useView((view) => view.secretsShown)
  const shown = labelValue(layout, row, secretsShown)
  const kind = editKind(shape, path)
  const expanded = flat.expanded(entry)
  const offset = hexDigits(layout.start(row))
  const summary = flat.key(entry) === FRAME_KEY ? summarizeHeader(layout) : undefined
  const isSummary = summary !== undefined && expanded === false
  const size = layout.end(isSummary ? Math.max(layout.row('header'), row) : row) - layout.start(row)
  const compressed = layout === flat.layout && layout.isLeaf(row) && isCompressed(layout, row)
  const undecoded = !compressed && ['undecoded', 'opaque', 'opaqueMessage', 'padding'].includes(shape.role)
  const group =
    shape.role === 'root' ||
    shape.role === 'group' ||
    shape.role === 'batch' ||
    shape.role === 'message' ||
    shape.role === 'record'
  const plainType = shape.words === 'frame' && shape.type === '' ? 'size prefix' : labelType(shape)
  const type = shape.carries === undefined ? plainType : `${plainType}, ${shape.carries}`
  const texts = useMemo(() => describeRow(flat, entry, words), [flat, entry, words])
  const masked = shape.secret === true && !secretsShown
  // What is typed can become a secret before all of it is there. Its editor stays open then.
  const [typing, setTyping] = useState(false)
  const editable = selected && kind !== null && (shape.nullable === true || kind !== 'null')
  const editing = editable && (!masked || typing)
  if (typing !== (editing && !secretsShown)) setTyping(!typing)
  const look = [
    'tree-row',
    group && 'is-group',
    summary !== undefined && 'has-summary',
    layout !== flat.layout && 'is-decompressed',
    hovered && 'is-hovered',
    selected && 'is-selected',
    active && 'is-active',
    changed && 'is-changed',
    undecoded && 'is-undecoded',
    problem?.severity === 'error' && 'is-error',
    tagsOpen && 'is-tall',
    editing && 'is-editing',
  ]
  return (
    <div
      id={`tree-${commands.id}-${entry}`}
      role="treeitem"
      className={look.filter(Boolean).join(' ')}
      data-path={path}
      data-region={shape.role === 'root' ? undefined : shape.region}
      aria-label={isSummary ? summary : `${name} ${type} ${shown.text}`.replace(/ +/g, ' ').trim()}
      aria-level={flat.level(entry)}
      aria-setsize={flat.siblings(entry)}
      aria-posinset={flat.position(entry)}
      aria-expanded={expanded}
      aria-selected={selected}
      onClick={() => {
        commands.go(entry, false)
        if (isSummary) commands.toggle(entry)
      }}
      onDoubleClick={() => commands.toggle(entry)}
      // Not on entering: rows that scroll under a resting pointer must not take over the inspector.
      onMouseMove={() => commands.hover(entry)}
    >
      <RowMargin offset={offset} size={size} level={flat.level(entry)} />
      {expanded === undefined ? (
        <span className="row-twist" />
      ) : (
        <span
          className="row-twist"
          onMouseDown={commands.keepKeyboard}
          onDoubleClick={(event) => event.stopPropagation()}
          onClick={(event) => {
            event.stopPropagation()
            commands.toggle(entry)
          }}
        >
          <Twist />
        </span>
      )}
      <span className="row-main">
        {summary !== undefined && <span className="row-summary">{summary}</span>}
        <span className="row-field">
          <span className="row-name">{name}</span>
          <span
            className="row-type"
            title={shape.carries === undefined ? shape.type : `${shape.type}, ${shape.carries}`}
          >
            {type}
          </span>
          <RowValue
            flat={flat}
            entry={entry}
            shown={shown}
            masked={masked}
            fixed={texts.fixed ?? undefined}
            editing={editing}
          />
        </span>
        {(kind === 'line' || kind === 'bytes') && editing && (
          <span className="editor-keys" aria-hidden="true">
            <span>
              <kbd>Enter</kbd> <kbd>Esc</kbd>
            </span>
          </span>
        )}
        {was !== undefined && (
          <span className="row-was">
            <span>
              was <s>{was}</s>
            </span>
          </span>
        )}
        {step && <span className={`row-step is-${step.kind}`}>{step.words}</span>}
        {compressed && <CompressedStatus layout={layout} row={row} />}
        {problem !== undefined ? (
          <RowProblem problem={problem} path={path} />
        ) : (
          <RowWords meaning={compressed ? '' : texts.meaning} about={(selected && texts.fixed) || texts.about} />
        )}
        {tagsOpen && (
          <TagForm
            layout={layout}
            path={path.replace(/\.?_tags$/, '')}
            row={layout.parent(row)}
            onClose={() => commands.closeTags()}
          />
        )}
      </span>
      {(hovered || selected || active) && !tagsOpen && <RowActions flat={flat} entry={entry} />}
    </div>
  )
})

/** The meaning first, then the description. */
const RowWords = memo(function RowWords({ meaning = '', about = '' }: Partial<RowTexts>) {
  if (meaning === '' && about === '') return null
  return (
    <span className="row-words">
      {meaning !== '' && <b>{meaning}</b>}
      {about !== '' && <span>{about}</span>}
    </span>
  )
})

interface RowMarginProps {
  /** Hexadecimal; empty for a row without bytes. */
  readonly offset: string
  readonly size: number | undefined
  readonly level: number
}

/** What is left of every row: offset, size, the spine in the region's colour, a guide for each level. */
export const RowMargin = memo(function RowMargin({ offset, size, level }: RowMarginProps) {
  return (
    <>
      <span className="row-offset">{offset}</span>
      <span className="row-size">{size}</span>
      <span className="row-spine" />
      <span className="row-guides">{' '.repeat(level - 1)}</span>
    </>
  )
})
