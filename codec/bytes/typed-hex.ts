/** Hex as people type it into a value, a search, a calculator or an exercise. Unlike `input/`, it never guesses. */

export const HEX_HINT = 'Write two hex digits for each byte, such as 00 0a.'
export const HALF_BYTE = 'half a byte: hex needs two digits per byte'

const SEPARATOR = /[\s,:]/
const PREFIXES = /[0\\]x/gi
const [SPACE, ZERO, BACKSLASH, LOWER_X] = [0x20, 0x30, 0x5c, 0x78]
const LOWER_CASE_BIT = 0x20

function hasPrefixAt(text: string, at: number): boolean {
  const code = text.charCodeAt(at)
  return (code === ZERO || code === BACKSLASH) && (text.charCodeAt(at + 1) | LOWER_CASE_BIT) === LOWER_X
}

/** -1 for anything but a hex digit, and for the zero of `0x`. */
function readDigit(text: string, at: number): number {
  const code = text.charCodeAt(at)
  if (code >= ZERO && code <= 0x39) return hasPrefixAt(text, at) ? -1 : code - ZERO
  const letter = code | LOWER_CASE_BIT
  return letter >= 0x61 && letter <= 0x66 ? letter - 0x57 : -1
}

/**
 * Parses groups of digits with whitespace, commas, colons, `0x` or `\x` between them. A group holds whole bytes, and `0x1`
 * is one, as in C. Null for anything else. It is a single pass, because splitting a large pasted value takes a second.
 */
export function parseTypedHex(text: string): Uint8Array | null {
  const bytes = new Uint8Array(text.length >> 1)
  let length = 0
  for (let at = 0; at < text.length;) {
    const start = hasPrefixAt(text, at) ? at + 2 : at
    let end = start
    while (readDigit(text, end) >= 0) end++
    const digits = end - start
    const isShortLiteral = digits === 1 && start > at && text.charCodeAt(at) === ZERO
    if (isShortLiteral) bytes[length++] = readDigit(text, start)
    else if (digits % 2 === 1 || (digits === 0 && !isSeparatorAt(text, at))) return null
    else for (let i = start; i < end; i += 2) bytes[length++] = (readDigit(text, i) << 4) | readDigit(text, i + 1)
    at = Math.max(end, at + 1)
  }
  return bytes.slice(0, length)
}

const isSeparatorAt = (text: string, at: number): boolean => text.charCodeAt(at) === SPACE || SEPARATOR.test(text[at]!)

/** Why `parseTypedHex` has refused a text. */
export function explainRefusedHex(text: string): string {
  const hasOtherCharacters = /[^\da-f\s,:]/i.test(text.replace(PREFIXES, ''))
  return hasOtherCharacters ? 'hex has the digits 0 to 9 and a to f' : HALF_BYTE
}
