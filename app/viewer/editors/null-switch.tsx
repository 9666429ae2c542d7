/** The switch of a nullable row between null and what it holds otherwise. */
import { handleSwitchKey, useEditorHost } from './editor-host.ts'

interface NullSwitchProps {
  readonly path: string
  readonly label: string
  readonly isNull: boolean
  /** The label of the non-null side: `text`, `bytes`, `array` and so on. */
  readonly word: string
  readonly onChange: (isNull: boolean) => void
}

/** Two buttons, of which the pressed one is highlighted. */
export function NullSwitch({ path, label, isNull, word, onChange }: NullSwitchProps) {
  const host = useEditorHost()
  const side = (pressed: boolean, text: string, value: boolean) => (
    <button
      type="button"
      tabIndex={-1}
      data-null={value ? '' : undefined}
      aria-pressed={pressed}
      onClick={() => pressed || onChange(value)}
      onKeyDown={(event) => handleSwitchKey(event, host, path)}
    >
      {text}
    </button>
  )
  return (
    <span
      className="two-way null-switch"
      role="group"
      aria-label={`${label}: null or ${word}`}
      onMouseDown={host.keepFocus}
    >
      {side(isNull, 'null', true)}
      {side(!isNull, word, false)}
    </span>
  )
}
