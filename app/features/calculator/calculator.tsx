/** A two-way calculator for one wire type, with the bits of each byte. */
import { type ComponentProps, type ReactNode, useEffect, useRef } from 'react'
import { capitalise, hexDigits, hexEncode } from '../../../codec/index.ts'
import type { WireType } from '../../text/reference/wire-types.ts'

import { focusOnArrival } from '../../ui/focus-on-arrival.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { decodeBytes, encodeText, readHex, type BitGroup, type Converted } from './convert.ts'
import { type CalculatorInput, leadsLink, linkToInput, useLinkedInput } from './use-linked-input.ts'
import './calculator.css'

const MAX_SHOWN_BYTES = 32
const LABELS = { value: 'Value', hex: 'Bytes (hex)' }
const BOXES = ['value', 'hex'] as const

type Box = (typeof BOXES)[number]

interface Conversion {
  readonly value: string
  readonly hex: string
  readonly groups: readonly BitGroup[]
  readonly converted?: Converted
  readonly error?: string
}

const toSentence = (message: string): string => capitalise(message.replace(/^body\.Value: /, '')).replace(/\.?$/, '.')

function convert(wire: WireType, from: Box, typed: string): Conversion {
  try {
    const bytes = from === 'hex' ? readHex(typed) : encodeText(wire, typed)
    const { text, groups } = decodeBytes(wire, bytes)
    return { value: text, hex: hexEncode(bytes, ' '), groups, converted: { value: text, bytes }, [from]: typed }
  } catch (error) {
    return { value: '', hex: '', groups: [], [from]: typed, error: toSentence((error as Error).message) }
  }
}

/** A box's parameter in the link: `VARINT` or `VARINT.hex`. */
const parameterOf = (name: string, box: Box): string => (box === 'value' ? name : `${name}.${box}`)

const listParameters = (name: string): string[] => BOXES.map((box) => parameterOf(name, box))

function convertInput(wire: WireType, input: CalculatorInput): Conversion {
  for (const box of BOXES) {
    const typed = input[parameterOf(wire.name, box)]
    if (typed !== undefined) return convert(wire, box, typed)
  }
  return convert(wire, 'value', wire.example ?? '')
}

interface CalculatorBoxProps extends Omit<ComponentProps<'input'>, 'onChange'> {
  readonly label: string
  readonly onChange: (text: string) => void
}

export const CalculatorBox = ({ label, onChange, ...input }: CalculatorBoxProps) => (
  <label>
    {label}
    <input
      className="code-input"
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      readOnly={!useIsHydrated()}
      onChange={({ target }) => onChange(target.value)}
      {...input}
    />
  </label>
)

interface CalculatorProps {
  readonly wire: WireType
  /** Whether it shows the type's example for now, in place of what was typed. */
  readonly showsExample?: boolean
  /** Draws a last line. It gets nothing while the input has an error. */
  readonly renderResult?: (converted: Converted | undefined) => ReactNode
  /** Draws what is around it. `fragment` opens it with its input, and is empty if there is none. */
  readonly renderAround?: (calculator: ReactNode, fragment: string) => ReactNode
}

export function Calculator({ wire, showsExample = false, renderResult, renderAround }: CalculatorProps) {
  const { name } = wire
  const [input, setInput] = useLinkedInput(listParameters(name))
  const shown = convertInput(wire, showsExample ? {} : input)
  const element = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!leadsLink(listParameters(name))) return
    const section = element.current!.closest('section')
    section?.scrollIntoView()
    focusOnArrival(section)
  }, [name])
  const calculator = (
    <div ref={element} className="calculator" role="group" aria-label={`${name} calculator`}>
      {BOXES.map((box) => (
        <CalculatorBox
          key={box}
          label={LABELS[box]}
          value={shown[box]}
          onChange={(text) => setInput({ [parameterOf(name, box)]: text })}
        />
      ))}
      <div className="calculator-bits" aria-live="polite">
        {shown.error !== undefined && <p className="error-note">{shown.error}</p>}
        {shown.groups.map((group, i) => group.bytes.length > 0 && <Bits key={i} {...group} />)}
      </div>
      {renderResult?.(shown.converted)}
    </div>
  )
  return renderAround ? renderAround(calculator, linkToInput(input)) : calculator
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
