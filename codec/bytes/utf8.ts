/** Text to UTF-8 and back. Decoding replaces invalid bytes; `isUtf8` says whether there are any. */

const encoder = new TextEncoder()
const lenient = new TextDecoder('utf-8', { ignoreBOM: true })

/** Lone surrogates become U+FFFD; Java's String.getBytes replaces them too. */
export function utf8Encode(text: string): Uint8Array {
  // For a short name, copying is faster than a call of TextEncoder.
  if (text.length > 40) return encoder.encode(text)
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code >= 0x80) return encoder.encode(text)
    bytes[i] = code
  }
  return bytes
}

export const utf8Decode = (bytes: Uint8Array): string => lenient.decode(bytes)

/** Up to here, `String.fromCharCode` is faster than a call of TextDecoder. */
const MAX_SHORT_TEXT = 48
/** An array of character codes for each length. Reusing them saves half of the time. */
const codesByLength: (number[] | undefined)[] = []

/** Decodes `bytes[start, end)`, which must exist. It is fast for a short ASCII text, such as a name. */
export function utf8At(bytes: Uint8Array, start: number, end: number): string {
  const length = end - start
  if (length <= MAX_SHORT_TEXT) {
    const codes = (codesByLength[length] ??= Array.from({ length }, () => 0))
    let bits = 0
    for (let i = 0; i < length; i++) bits |= codes[i] = bytes[start + i]!
    if (bits < 0x80) return String.fromCharCode(...codes)
  }
  return utf8Decode(bytes.subarray(start, end))
}

const singleByte = /* @__PURE__ */ new TextDecoder('latin1')

/** One character for each byte, so that indexes are offsets. Only ASCII is sure to keep its codes. */
export const latin1Decode = (bytes: Uint8Array): string => singleByte.decode(bytes)

export function isUtf8(bytes: Uint8Array, start: number, end: number): boolean {
  // By hand (RFC 3629, section 4), because the exception of a strict TextDecoder costs microseconds.
  const last = Math.min(end, bytes.length)
  for (let at = start; at < last;) {
    const first = bytes[at++]!
    if (first < 0x80) continue
    const next = at + (first < 0xe0 ? 1 : first < 0xf0 ? 2 : 3)
    if (first < 0xc2 || first > 0xf4 || next > last) return false
    // No overlong forms, no surrogates, and nothing beyond U+10FFFF.
    const min = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80
    const max = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf
    if (bytes[at]! < min || bytes[at]! > max) return false
    while (++at < next) if ((bytes[at]! & 0xc0) !== 0x80) return false
  }
  return true
}
