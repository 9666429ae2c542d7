/** Numbers: the weights of their bytes, two's complement, the parts of IEEE 754, and bits that have a meaning each. */
import { binary, type DerivationStep, power, raised, signed, sumText } from './step.ts'
import { bitsOf, hexText, type Layout } from '../../../../codec/index.ts'

/** The meaning of each group of bits that is set, lowest first. */
export function bitSteps(layout: Layout, row: number, bytes: Uint8Array): DerivationStep[] {
  const bits = bitsOf(layout, row)
  if (!bits) return []
  if (bits.unset !== undefined) return [{ about: 'Sentinel', text: `${bits.unset}.` }]
  const set = bits.groups
    .filter(({ value, width }) => value !== 0 || width > 1)
    .map(({ bit, width, name, value, valueName }) => ({
      about: width === 1 ? `Bit ${String(bit)}` : `Bits ${String(bit + width - 1)}–${String(bit)}`,
      text:
        width === 1
          ? `is 1: ${valueName ?? name}.`
          : `are ${value.toString(2).padStart(width, '0')} = ${String(value)}: ${name} ${valueName ?? 'unknown'}.`,
    }))
  if (set.length === 0 && bits.unknown === 0) return [{ about: 'Bits', text: `${binary(bytes)}: none is set.` }]
  const unknown = { about: `0x${bits.unknown.toString(16)}`, text: 'unknown bits.' }
  return [{ about: 'Bits', text: `${binary(bytes)}.` }, ...set, ...(bits.unknown === 0 ? [] : [unknown])]
}

const WIRE_TYPES: Readonly<Record<number, string>> = {
  0: 'a varint',
  1: 'eight bytes',
  2: 'length-delimited',
  5: 'four bytes',
}

/** Field number and wire type of a Protobuf field. */
export const protobufTagSteps = (tag: bigint): DerivationStep[] => [
  { about: `${String(tag)} >> 3`, text: `field number ${String(tag >> 3n)}.` },
  {
    about: 'Low 3 bits',
    text: `wire type ${String(tag & 7n)}: ${WIRE_TYPES[Number(tag & 7n)] ?? 'not in use'}.`,
  },
]

interface IntegerSteps {
  readonly steps: readonly DerivationStep[]
  readonly value: bigint
}

const asUnsigned = (bytes: Uint8Array): bigint => bytes.reduce((sum, byte) => sum * 256n + BigInt(byte), 0n)

/** A fixed-size integer, in two's complement if `sign` is set. */
export function fixedInteger(bytes: Uint8Array, sign: boolean, written: 'big' | 'little' = 'big'): IntegerSteps {
  const order = written === 'big' ? bytes : bytes.toReversed()
  const unsigned = asUnsigned(order)
  const bits = 8 * bytes.length
  const value = sign ? BigInt.asIntN(bits, unsigned) : unsigned
  const about = bytes.length === 1 ? 'Binary' : written === 'big' ? 'Big-endian' : 'Little-endian'
  const first = bytes.length === 1 ? `${binary(bytes)} = ` : ''
  if (value < 0n)
    return {
      steps: [
        { about, text: `${first}${String(unsigned)} unsigned.` },
        {
          about: 'Two’s complement',
          text: `${String(unsigned)} − ${power(2, bits)} = ${signed(value)}.`,
        },
      ],
      value,
    }
  const sum = `${first}${weights(order)}`
  if (sum === '')
    return { steps: [{ about: hexText(bytes), isHex: true, text: `is ${value}, ${written}-endian.` }], value }
  return { steps: [{ about, text: `${sum}${value}.` }], value }
}

/** Writes big-endian bytes as a sum, such as `117 × 256 + 48 = `; empty if one term is enough. */
function weights(bytes: Uint8Array): string {
  const terms = Array.from(bytes, (byte, i) => [byte, bytes.length - 1 - i] as const)
    .filter(([byte]) => byte !== 0)
    .map(([byte, exponent]) => (exponent === 0 ? String(byte) : `${String(byte)} × ${power(256, exponent)}`))
  if (bytes.length === 1) return ''
  if (terms.length === 0) return ''
  return terms.length === 1 && bytes.at(-1) !== 0 ? '' : `${sumText(terms)} = `
}

interface FloatSteps {
  readonly steps: readonly DerivationStep[]
  readonly value: number
}

/** The bits of exponent and fraction in IEEE 754, by the number's size in bytes. */
const FORMS: Readonly<Record<number, readonly [exponent: number, fraction: number]>> = { 4: [8, 23], 8: [11, 52] }

/** A floating-point number of four or eight bytes. */
export function floatingPoint(bytes: Uint8Array, written: 'big' | 'little'): FloatSteps {
  const [exponentBits, fractionBits] = FORMS[bytes.length]!
  const bits = asUnsigned(written === 'big' ? bytes : bytes.toReversed())
  const fraction = bits & ((1n << BigInt(fractionBits)) - 1n)
  const exponent = Number((bits >> BigInt(fractionBits)) & ((1n << BigInt(exponentBits)) - 1n))
  const negative = bits >> BigInt(exponentBits + fractionBits) === 1n
  const bias = 2 ** (exponentBits - 1) - 1
  const steps: DerivationStep[] = [
    {
      about: 'IEEE 754',
      text: `${written}-endian.`,
    },
    { about: `Sign ${negative ? '1' : '0'}`, text: negative ? 'negative.' : 'positive.' },
  ]
  if (exponent === 2 * bias + 1) {
    const value = fraction === 0n ? (negative ? -Infinity : Infinity) : NaN
    const text = `all ones: ${fraction === 0n ? 'infinity, since the fraction is 0' : 'NaN, since the fraction is not 0'}.`
    return { steps: [...steps, { about: 'Exponent', text }], value }
  }
  // A subnormal number has no implicit leading one.
  const isSubnormal = exponent === 0
  const scale = (isSubnormal ? 1 : exponent) - bias
  const mantissa = Number(fraction) / 2 ** fractionBits + (isSubnormal ? 0 : 1)
  const value = (negative ? -1 : 1) * mantissa * 2 ** scale
  return {
    steps: [
      ...steps,
      {
        about: 'Exponent',
        text: `${String(exponent)}${isSubnormal ? ' counts as 1' : ''}, minus ${String(bias)}: 2${raised(scale)}.`,
      },
      {
        about: 'Fraction',
        text: `${isSubnormal ? '' : '1 + '}${String(fraction)} ÷ ${power(2, fractionBits)} = ${String(mantissa)}.`,
      },
      { about: 'Value', text: `${negative ? '−' : ''}${String(mantissa)} × 2${raised(scale)} = ${realText(value)}.` },
    ],
    value,
  }
}

const realText = (value: number): string => (Object.is(value, -0) ? '−0' : signed(value))

/** The step for a boolean. */
export const boolStep = (bytes: Uint8Array): DerivationStep => ({
  about: 'Boolean',
  text: bytes[0] === 0 ? '0 is false.' : 'Anything but 0 is true.',
})
