/** The Fields view: names over bytes with values below, editable. The editor, figures, embeds and Present all show it. */
import {
  useEffect,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ReactElement,
  type Ref,
} from 'react'
import { Virtualizer } from 'virtua'
import type { Layout, Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { shownSecrets } from '../../document/secret-content.ts'
import { ShownBytesProvider } from '../../document/shown-bytes.ts'
import { useClipboardEvent } from '../../ui/use-clipboard-event.ts'
import { usePrinting } from '../../ui/use-printing.ts'
import { EditorHostProvider } from '../editors/editor-host.ts'
import { pasteIntoSelection, useTypeToEdit } from '../editors/type-to-edit.ts'
import { useSpokenEffects } from '../inspector/use-spoken-effects.ts'
import { SteadyRow } from '../steady-row.tsx'
import { FieldCommands } from './field-commands.ts'
import { FieldLine } from './field-line.tsx'
import { countCells, locateCell, rangeOf, type Line } from './field-lines.ts'
import '../change-marks.css'
import './fields.css'

/** With more cells than this, a scrolling view renders only the lines in sight. */
const MAX_PLAIN_CELLS = 200
/** After a jump, lines move for a few frames while their estimated heights are replaced by measured ones. */
const SETTLE_FRAMES = 6

export interface FieldSelection {
  readonly selected: string | undefined
  readonly onSelect: (path: string | undefined) => void
}

interface FieldsViewProps extends FieldSelection {
  readonly document: ByteDocument
  readonly lines: readonly Line[]
  readonly label: string
  /** Whether it fills its box, scrolls, and keeps the selection in sight. */
  readonly scrolls?: boolean
  readonly isReadOnly?: boolean
  readonly showsSecrets?: boolean
  /** Whether the page handles undo, because its history covers more than this document. */
  readonly hasPageUndo?: boolean
  readonly ref?: Ref<Pick<FieldCommands, 'step' | 'focus' | 'onUndoKey'>> | undefined
}

/** Returns a function that finds a layout's secrets and caches them. */
function secretFinder(document: ByteDocument): (layout: Layout) => readonly Range[] {
  const found = new WeakMap<Layout, readonly Range[]>()
  return (layout) => {
    const secrets = found.get(layout) ?? shownSecrets(document.store.getState(), layout)
    found.set(layout, secrets)
    return secrets
  }
}

export function FieldsView({
  document,
  lines,
  label,
  selected,
  onSelect,
  ref,
  scrolls = false,
  isReadOnly = false,
  showsSecrets = false,
  hasPageUndo = false,
}: FieldsViewProps) {
  const element = useRef<HTMLDivElement>(null)
  const activeId = useId()
  const [editing, setEditing] = useState<string>()
  if (editing !== undefined && editing !== selected) setEditing(undefined)
  const commands = useMemo(() => new FieldCommands(document), [document])
  const shown = useMemo(() => ({ document, title: label }), [document, label])
  const secretsOf = useMemo(() => (showsSecrets ? () => [] : secretFinder(document)), [document, showsSecrets])
  const position = useMemo(() => locateCell(lines, selected), [lines, selected])
  const isVirtual = !usePrinting() && scrolls && countCells(lines) > MAX_PLAIN_CELLS
  useLayoutEffect(() => {
    commands.update({
      lines,
      selected,
      element: element.current,
      isReadOnly,
      showsSecrets,
      select: onSelect,
      setEditing,
    })
  }, [commands, lines, selected, isReadOnly, showsSecrets, onSelect])
  useClipboardEvent(element, 'paste', pasteIntoSelection)
  useTypeToEdit(element, position && selected, () => commands.findValue(), document.id)
  useSpokenEffects(document)
  useImperativeHandle(ref, () => commands, [commands])

  useEffect(() => {
    const view = element.current
    if (!view || !(scrolls || view.contains(window.document.activeElement))) return
    let request = 0
    const reveal = (frames: number): void => {
      const field = view.querySelector('.field.is-active')
      field?.querySelector('.field-editor')?.scrollIntoView({ block: 'nearest' })
      field?.scrollIntoView({ block: 'nearest' })
      if (frames > 0) request = requestAnimationFrame(() => reveal(frames - 1))
    }
    reveal(isVirtual ? SETTLE_FRAMES : 0)
    return () => cancelAnimationFrame(request)
  }, [selected, editing, scrolls, isVirtual])

  const layout = position && lines[position.line]!.layout
  const row = layout && selected !== undefined ? layout.row(selected) : -1
  const renderLine = (line: Line, number: number): ReactElement => {
    const active = number === position?.line ? position.index : undefined
    const before = line.parts && lines[number - 1]
    const isInside =
      line.layout === layout && row > 0 && line.rows.at(-1)! >= row && line.rows[0]! < layout.subtreeEnd(row)
    return (
      <FieldLine
        key={number}
        line={line}
        number={number}
        active={active}
        commands={commands}
        activeId={activeId}
        isReadOnly={isReadOnly}
        showsSecrets={showsSecrets}
        secretsOf={secretsOf}
        selectedRow={isInside ? row : undefined}
        isEditing={active !== undefined && editing !== undefined && line.rows[active] === row}
        previousEnd={before && (before.layout === line.layout ? rangeOf(before, before.rows.at(-1)!).end : 0)}
      />
    )
  }
  if (lines.length === 0) return null
  return (
    <ShownBytesProvider value={shown}>
      <EditorHostProvider value={commands}>
        <div
          ref={element}
          className={scrolls ? 'fields is-scrolling steady-rows' : 'fields'}
          role="grid"
          tabIndex={0}
          aria-label={label}
          aria-rowcount={lines.length}
          aria-readonly={isReadOnly || undefined}
          aria-activedescendant={position && activeId}
          onKeyDown={(event) => {
            if (!hasPageUndo) commands.onUndoKey(event)
            commands.onKeyDown(event)
          }}
          onBlur={({ relatedTarget }) => {
            if (relatedTarget && !relatedTarget.closest('.field-editor')) setEditing(undefined)
          }}
        >
          {isVirtual ? (
            <Virtualizer data={lines} bufferSize={100} keepMounted={position ? [position.line] : []}>
              {renderLine}
            </Virtualizer>
          ) : (
            lines.map(renderLine)
          )}
        </div>
        {scrolls && <SteadyRow list={element} selected={selected} isVirtual={isVirtual} />}
      </EditorHostProvider>
    </ShownBytesProvider>
  )
}
