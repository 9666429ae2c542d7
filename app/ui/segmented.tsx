/** A small set of exclusive choices shown side by side, as toggle buttons in a named group. */
import { Icon, type IconName } from './icons.tsx'
import './segmented.css'

export interface SegmentedOption<T extends string> {
  readonly value: T
  readonly label: string
  /** Shown in place of the label. */
  readonly icon?: IconName
}

interface SegmentedProps<T extends string> {
  readonly label: string
  readonly options: readonly SegmentedOption<T>[]
  /** The value of the pressed button, if there is one. */
  readonly value: T | undefined
  readonly onChange: (value: T) => void
}

export function Segmented<T extends string>({ label, options, value, onChange }: SegmentedProps<T>) {
  return (
    <div className="segmented" role="group" aria-label={label}>
      {options.map((option) => (
        <button
          key={option.value}
          type="button"
          aria-label={option.label}
          title={option.label}
          aria-pressed={option.value === value}
          onClick={() => onChange(option.value)}
        >
          {option.icon ? <Icon name={option.icon} /> : option.label}
        </button>
      ))}
    </div>
  )
}
