/** Numbers whose bits have a meaning each: attributes, operations, and the tags of Protobuf. */
import { bitsOf, type Layout } from '../../../../codec/index.ts'
import { binary, type DerivationStep } from './step.ts'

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
          ? `1: ${valueName ?? name}.`
          : `${value.toString(2).padStart(width, '0')} = ${String(value)}: ${name} ${valueName ?? 'unknown'}.`,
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
