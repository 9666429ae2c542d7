/** The Fields view: names over bytes with values below, editable. The editor, figures, embeds and Present all show it. */
import {
  useEffect,
  useEffectEvent,
  useId,
  useImperativeHandle,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ReactElement,
  type Ref,
} from 'react'
import { Virtualizer, type VirtualizerHandle } from 'virtua'
import type { Layout, Range } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { ShownBytesProvider } from '../../document/shown-bytes.ts'
import { usePrinting } from '../../ui/use-printing.ts'
import { EditorHostProvider } from '../editors/editor-host.ts'
import { FieldCommands } from './field-commands.ts'
import { FieldLine } from './field-line.tsx'
import { countCells, locate, rangeOf, type Line } from './field-lines.ts'
import './fields.css'

/** With more cells, a view that scrolls renders only the lines in sight. */
const MAX_PLAIN_CELLS = 200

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
  readonly ref?: Ref<Pick<FieldCommands, 'step' | 'focus'>> | undefined
}

/** Finds the secrets of each layout once. */
function secretFinder(document: ByteDocument): (layout: Layout) => readonly Range[] {
  const found = new WeakMap<Layout, readonly Range[]>()
  return (layout) => {
    const secrets = found.get(layout) ?? documentSecrets(document.store.getState(), layout)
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
}: FieldsViewProps) {
  const element = useRef<HTMLDivElement>(null)
  const scroller = useRef<VirtualizerHandle>(null)
  const activeId = useId()
  const [editing, setEditing] = useState<string>()
  if (editing !== undefined && editing !== selected) setEditing(undefined)
  const commands = useMemo(() => new FieldCommands(document), [document])
  const shown = useMemo(() => ({ document, title: label }), [document, label])
  const secretsOf = useMemo(() => (showsSecrets ? () => [] : secretFinder(document)), [document, showsSecrets])
  const position = useMemo(() => locate(lines, selected), [lines, selected])
  const isVirtual = !usePrinting() && scrolls && countCells(lines) > MAX_PLAIN_CELLS
  useLayoutEffect(() => {
    commands.update({ lines, selected, element: element.current, isReadOnly, secretsOf, select: onSelect, setEditing })
  }, [commands, lines, selected, isReadOnly, secretsOf, onSelect])
  useImperativeHandle(ref, () => commands, [commands])

  const reveal = useEffectEvent(() => {
    const view = element.current
    const field = view?.querySelector('.field.is-active')
    if (!view || !field || !position || !(scrolls || view.contains(window.document.activeElement))) return
    const distance = Math.abs(field.getBoundingClientRect().top - view.getBoundingClientRect().top)
    // Far lines have only estimated offsets, and none before the first measurement.
    if (scroller.current && (distance > 2 * view.clientHeight || scroller.current.viewportSize === 0))
      scroller.current.scrollToIndex(position.line, { align: 'center' })
    else (field.querySelector('.field-editor') ?? field).scrollIntoView({ block: 'nearest' })
  })
  useEffect(() => {
    reveal()
  }, [selected, editing])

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
        {...{ line, number, active, commands, activeId, isReadOnly, showsSecrets, secretsOf }}
        selectedRow={isInside ? row : undefined}
        isEditing={active !== undefined && editing !== undefined && line.rows[active] === row}
        previousEnd={before && rangeOf(before, before.rows.at(-1)!).end}
      />
    )
  }
  if (lines.length === 0) return null
  return (
    <ShownBytesProvider value={shown}>
      <EditorHostProvider value={commands}>
        <div
          ref={element}
          className={scrolls ? 'fields is-scrolling' : 'fields'}
          role="grid"
          tabIndex={0}
          aria-label={label}
          aria-rowcount={lines.length}
          aria-readonly={isReadOnly || undefined}
          aria-activedescendant={position && activeId}
          onKeyDown={commands.onKeyDown}
          onBlur={({ relatedTarget, currentTarget }) => {
            if (relatedTarget && !currentTarget.contains(relatedTarget)) setEditing(undefined)
          }}
        >
          {isVirtual ? (
            <Virtualizer ref={scroller} data={lines} bufferSize={100} keepMounted={position ? [position.line] : []}>
              {renderLine}
            </Virtualizer>
          ) : (
            lines.map(renderLine)
          )}
        </div>
      </EditorHostProvider>
    </ShownBytesProvider>
  )
}
