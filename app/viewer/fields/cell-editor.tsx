/** The tree's editor for one cell. It lies over the value, so that no other field moves when it opens. */
import { useLayoutEffect, useRef } from 'react'
import { FieldEditor } from '../editors/field-editor.tsx'
import { TagForm } from '../editors/tag-form.tsx'
import type { Cell } from './describe-cell.ts'
import type { FieldCommands } from './field-commands.ts'

const MAX_WIDTH = 560

export function CellEditor({ cell, commands }: { readonly cell: Cell; readonly commands: FieldCommands }) {
  const { layout, row, path, kind, name } = cell
  const box = useRef<HTMLDivElement>(null)
  // Bytes are not copied for an editor.
  const value = kind === 'line' ? layout.value(row) : (layout.content(row) ?? layout.value(row))
  const isNull = value === null
  useLayoutEffect(() => {
    const input = box.current?.querySelector<HTMLElement>('[data-editor]')
    if (input) input.focus({ preventScroll: true })
    else commands.focus()
    if (input instanceof HTMLInputElement || (input instanceof HTMLTextAreaElement && input.rows === 1)) input.select()
  }, [commands, isNull])
  // It stays inside the view's right edge.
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
          {...{ kind, path, value }}
          shape={layout.shape(row)}
          label={name}
          onNull={(toNull) => void commands.setNull(cell, toNull)}
        />
      )}
    </div>
  )
}
