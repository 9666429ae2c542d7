/** A row of tabs: one tab stop, in which arrow keys choose. */
import type { KeyboardEvent } from 'react'
import { formatNumber } from '../../codec/index.ts'
import { Icon } from './icons.tsx'

interface Tab<Id extends string> {
  readonly id: Id
  readonly title: string
  readonly count?: number | undefined
  /** Says that something is wrong behind the tab. */
  readonly mark?: 'warning' | 'error' | undefined
  /** What the mark of an error stands for, if not `Malformed`. */
  readonly errorLabel?: string | undefined
}

interface TabsProps<Id extends string> {
  readonly className: string
  readonly label: string
  /** The id of the element with the role `tabpanel`. */
  readonly panel: string
  readonly tabs: readonly Tab<Id>[]
  readonly value: Id
  readonly onChange: (id: Id) => void
}

export function Tabs<Id extends string>({ className, label, panel, tabs, value, onChange }: TabsProps<Id>) {
  const onKeyDown = (event: KeyboardEvent): void => {
    const at = tabs.findIndex(({ id }) => id === value)
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key]
    if (to === undefined || event.altKey) return
    event.preventDefault()
    const next = (to + tabs.length) % tabs.length
    event.currentTarget.querySelectorAll('button')[next]!.focus()
    onChange(tabs[next]!.id)
  }
  return (
    <div className={className} role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ id, title, count, mark, errorLabel = 'Malformed' }) => (
        <button
          key={id}
          type="button"
          role="tab"
          aria-selected={id === value}
          aria-description={mark && (mark === 'error' ? errorLabel : 'Has a warning')}
          data-mark={mark}
          aria-controls={panel}
          tabIndex={id === value ? 0 : -1}
          onClick={() => onChange(id)}
        >
          <span data-text={title}>{title}</span> {count !== undefined && <b>{formatNumber(count)}</b>}
          {mark && <Icon name={mark} size={12} />}
        </button>
      ))}
    </div>
  )
}
