/** A toggle for each named bit of a bit set. */
import type { KnownBits } from '../../../codec/index.ts'
import { handleSwitchKey, useEditorHost } from './editor-host.ts'

interface BitSwitchesProps {
  readonly path: string
  readonly label: string
  readonly value: number
  readonly bits: readonly Pick<KnownBits, 'bit' | 'name' | 'about'>[]
}

/** Arrow keys move between the toggles. Bits without a name stay as they are. */
export function BitSwitches({ path, label, value, bits }: BitSwitchesProps) {
  const host = useEditorHost()
  return (
    <span className="two-way is-bits" role="group" aria-label={label} onMouseDown={host.keepFocus}>
      {bits.map(({ bit, name, about }) => {
        const mask = 2 ** bit
        return (
          <button
            key={bit}
            translate="no"
            type="button"
            data-editor=""
            tabIndex={-1}
            aria-pressed={(value & mask) !== 0}
            title={about}
            onClick={() => void host.set(path, value ^ mask)}
            onKeyDown={(event) => {
              const { currentTarget: button, key } = event
              handleSwitchKey(event, host, path)
              const next =
                key === 'ArrowRight' ? button.nextSibling : key === 'ArrowLeft' ? button.previousSibling : null
              if (next instanceof HTMLElement) next.focus()
            }}
          >
            {name}
          </button>
        )
      })}
    </span>
  )
}
