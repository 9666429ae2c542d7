/** Hex as people type it into a calculator, an exercise or the search. */
import { hexDecode } from '../../codec/index.ts'

export const HEX_HINT = 'Write two hex digits for each byte, such as 00 0a.'

/** Parses hex with spaces, commas, colons, `0x` or `\x` between bytes. Null for anything else, and for half a byte. */
export function parseTypedHex(text: string): Uint8Array | null {
  const groups = text.split(/[\s,:]+|\b0x|\\x/i)
  return groups.some(({ length }) => length % 2 === 1) ? null : hexDecode(groups.join(''))
}
