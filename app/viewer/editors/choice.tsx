/** A choice among named values. It is a native select, which works on every device. */
import type { KeyboardEvent } from 'react'
import { handleSwitchKey, useEditorHost } from './editor-host.ts'

export interface ChoiceOption<T> {
  readonly value: T
  readonly label: string
}

interface ChoiceProps<T> {
  /** The path of the row that the editor belongs to. */
  readonly path: string
  readonly label: string
  readonly value: T
  readonly options: readonly ChoiceOption<T>[]
  readonly onChoose: (value: T) => void
  /** Whether it gets the focus when the row is edited. */
  readonly first?: boolean
  /** The label of a value without a name. The default is the value itself. */
  readonly unnamed?: string
}

/** A key handler that focuses the editor's select on Alt+ArrowDown. Tab cannot, because it moves to the next field. */
export function openChoices(event: KeyboardEvent): void {
  const list = event.currentTarget.querySelector('select')
  if (!list || event.target === list || !event.altKey || event.key !== 'ArrowDown') return
  event.preventDefault()
  event.stopPropagation()
  list.focus()
}

/** Drops down the list inside `parent`. Where the browser cannot, the list only gets the focus. */
export function showChoices(parent: Element): void {
  const list = parent.querySelector('select')
  list?.focus()
  try {
    list?.showPicker()
  } catch {
    // Safari lacks it, and other browsers refuse it in a cross-origin frame.
  }
}

/** If the current value is not among the options, it is added as one. */
export function Choice<T extends number | bigint | string>(props: ChoiceProps<T>) {
  const { path, label, value, options, onChoose, first = true, unnamed = String(value) } = props
  const host = useEditorHost()
  const known = options.some((option) => option.value === value)
  return (
    <select
      ref={(select) => {
        if (first) host.onEditorMount(select, path)
      }}
      className="editor-choice"
      translate="no"
      data-editor=""
      tabIndex={-1}
      aria-label={label}
      value={String(value)}
      onChange={(event) => {
        const chosen = options.find((option) => String(option.value) === event.target.value)
        if (chosen) onChoose(chosen.value)
      }}
      onKeyDown={(event) => handleSwitchKey(event, host, path)}
    >
      {!known && <option value={String(value)}>{unnamed}</option>}
      {options.map((option) => (
        <option key={String(option.value)} value={String(option.value)}>
          {option.label}
        </option>
      ))}
    </select>
  )
}
