/** Variable-length integers: seven bits a byte, zigzag, two's complement, and lengths that are written plus one. */
import { formatQuantity } from '../../../../codec/index.ts'
import { binary, power, signed, sumText, type DerivationStep } from './step.ts'

interface Unsigned {
  readonly steps: readonly DerivationStep[]
  readonly value: bigint
}

const MAX_BINARY_BYTES = 3

/** Decodes an unsigned varint, and keeps its low `bits` bits. */
export function unsignedVarint(bytes: Uint8Array, bits: 32 | 64): Unsigned {
  const whole = Array.from(bytes).reduce((sum, byte, i) => sum + (BigInt(byte & 0x7f) << BigInt(7 * i)), 0n)
  const value = BigInt.asUintN(bits, whole)
  const steps = bytes.length === 1 ? [oneByte(bytes, whole)] : severalBytes(bytes, whole)
  if (value !== whole) steps.push({ about: `${String(bits)} bits`, text: `are kept: ${String(value)}.` })
  return { steps, value }
}

const oneByte = (bytes: Uint8Array, value: bigint): DerivationStep => ({
  about: 'Varint',
  text: `${binary(bytes)} = ${String(value)}; a top bit of 0 ends the number.`,
})

function severalBytes(bytes: Uint8Array, value: bigint): DerivationStep[] {
  const terms = Array.from(bytes, (byte, i) => [byte & 0x7f, i] as const)
    .filter(([group]) => group !== 0)
    .map(([group, i]) => (i === 0 ? String(group) : `${String(group)} × ${power(128, i)}`))
  const bits = bytes.length <= MAX_BINARY_BYTES ? binary(bytes) : `${String(bytes.length)} bytes`
  const sum = terms.length > 1 ? `${sumText(terms)} = ` : ''
  return [
    { about: 'Varint', text: `${bits}; a top bit of 1 means that another byte follows.` },
    { about: '7-bit groups', text: `least significant first: ${sum}${String(value)}.` },
  ]
}

/** Decodes zigzag to a signed number. */
export function zigzag(stored: bigint): Unsigned {
  const odd = (stored & 1n) === 1n
  const value = odd ? -((stored + 1n) / 2n) : stored / 2n
  const how = odd ? `odd, so −(${String(stored)} + 1) ÷ 2` : `even, so ${String(stored)} ÷ 2`
  return { steps: [{ about: 'Zigzag', text: `${String(stored)} is ${how} = ${signed(value)}.` }], value }
}

/** Reads 64 bits as a signed number. */
export function twosComplement64(stored: bigint): Unsigned {
  const value = BigInt.asIntN(64, stored)
  const text = `${String(stored)} − ${power(2, 64)} = ${signed(value)}.`
  return { steps: value < 0n ? [{ about: 'Two’s complement', text }] : [], value }
}

/** A compact length or count: the stored value minus one. */
export function minusOneStep(stored: bigint, noun: string, nullable: boolean): DerivationStep {
  if (stored === 0n) return { about: 'Stored as N+1', text: '0 means null.' }
  return {
    about: 'Stored as N+1',
    text: `${String(stored)} − 1 = ${formatQuantity(stored - 1n, noun)}.${nullable ? ' 0 would mean null.' : ''}`,
  }
}
