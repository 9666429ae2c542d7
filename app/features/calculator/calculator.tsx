/** A two-way calculator for one wire type, with the bits of each byte. */
import { type ReactNode, useState } from 'react'
import { capitalise, hexDigits, hexEncode } from '../../../codec/index.ts'
import type { WireType } from '../../text/reference/wire-types.ts'

import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { decodeBytes, encodeText, readHex, type BitGroup, type Converted } from './convert.ts'
import './calculator.css'

const MAX_SHOWN_BYTES = 32
const LABELS = { value: 'Value', hex: 'Bytes (hex)' }

interface Conversion {
  readonly value: string
  readonly hex: string
  readonly groups: readonly BitGroup[]
  readonly converted?: Converted
  readonly error?: string
}

const toSentence = (message: string): string => capitalise(message.replace(/^body\.Value: /, '')).replace(/\.?$/, '.')

function convert(wire: WireType, from: keyof typeof LABELS, typed: string): Conversion {
  try {
    const bytes = from === 'hex' ? readHex(typed) : encodeText(wire, typed)
    const { text, groups } = decodeBytes(wire, bytes)
    return { value: text, hex: hexEncode(bytes, ' '), groups, converted: { value: text, bytes }, [from]: typed }
  } catch (error) {
    return { value: '', hex: '', groups: [], [from]: typed, error: toSentence((error as Error).message) }
  }
}

interface CalculatorProps {
  readonly wire: WireType
  /** Whether it shows the type's example for now, in place of what was typed. */
  readonly showsExample?: boolean
  /** Draws a last line. It gets nothing while the input has an error. */
  readonly renderResult?: (converted: Converted | undefined) => ReactNode
}

export function Calculator({ wire, showsExample = false, renderResult }: CalculatorProps) {
  const [typed, setTyped] = useState<Conversion>()
  const shown = typed && !showsExample ? typed : convert(wire, 'value', wire.example ?? '')
  const isHydrated = useIsHydrated()
  return (
    <div className="calculator" role="group" aria-label={`${wire.name} calculator`}>
      {(['value', 'hex'] as const).map((side) => (
        <label key={side}>
          {LABELS[side]}
          <input
            className="code-input"
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            readOnly={!isHydrated}
            value={shown[side]}
            onChange={({ target }) => setTyped(convert(wire, side, target.value))}
          />
        </label>
      ))}
      <div className="calculator-bits" aria-live="polite">
        {shown.error !== undefined && <p className="error-note">{shown.error}</p>}
        {shown.groups.map((group, i) => group.bytes.length > 0 && <Bits key={i} {...group} />)}
      </div>
      {renderResult?.(shown.converted)}
    </div>
  )
}

function Bits({ label, bytes, isVarint }: BitGroup) {
  return (
    <figure data-region="request" translate="no">
      {Array.from(bytes.subarray(0, MAX_SHOWN_BYTES), (byte, i) => {
        const bits = byte.toString(2).padStart(8, '0')
        return (
          <code key={i}>
            <b>{hexDigits(byte, 2)}</b> {isVarint && <u title="Continuation bit">{bits[0]}</u>}
            {bits.slice(isVarint ? 1 : 0)}
          </code>
        )
      })}
      {bytes.length > MAX_SHOWN_BYTES && '…'}
      <figcaption>{label}</figcaption>
    </figure>
  )
}
