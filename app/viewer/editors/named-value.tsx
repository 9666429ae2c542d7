/** The names that a number, a text or a uuid may have, beside the line in which it is typed. */
import type { MeaningChoice, Value } from '../../../codec/index.ts'
import { Choice } from './choice.tsx'

interface NamedValueProps {
  readonly path: string
  readonly label: string
  readonly value: Value
  readonly choices: readonly MeaningChoice[]
  /** What the list shows for any other value. */
  readonly unnamed: string
  readonly onChoose: (value: Value) => void
}

/** One choice. A value without a name does not change. */
export function NamedValue({ path, label, value, choices, unnamed, onChoose }: NamedValueProps) {
  if (typeof value !== 'number' && typeof value !== 'bigint' && typeof value !== 'string') return null
  // A text that is its own name is not repeated.
  const options = choices.map((choice) => ({
    value: choice.value,
    label: choice.name === String(choice.value) ? choice.name : `${choice.name} (${String(choice.value)})`,
  }))
  return (
    <Choice
      path={path}
      label={`${label} by name`}
      value={value}
      options={options}
      onChoose={onChoose}
      first={false}
      unnamed={unnamed}
    />
  )
}
