/** A labelled list of choices beside a calculator's boxes. */
import { useId } from 'react'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly options: readonly (readonly [value: string, label: string])[]
  readonly onChange: (value: string) => void
}

export function Choice({ label, value, options, onChange }: ChoiceProps) {
  const id = useId()
  // A link can have any value. Shown as it is, it makes choosing the first option a change.
  const isKnown = options.some(([option]) => option === value)
  return (
    <div className="reference-choice">
      <label htmlFor={id}>{label}</label>
      <select id={id} value={value} disabled={!useIsHydrated()} onChange={({ target }) => onChange(target.value)}>
        {!isKnown && <option value={value}>Unknown</option>}
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </div>
  )
}
