/** Validates JSON (RFC 8259) in bytes. For a list of records, JSON.parse takes a third of the time only to discard its result. */

const [QUOTE, BACKSLASH, COMMA, COLON, MINUS, PLUS, DOT, ZERO] = [0x22, 0x5c, 0x2c, 0x3a, 0x2d, 0x2b, 0x2e, 0x30]
const [OPEN_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x7b, 0x7d]
/** What the functions below return in place of the offset after their token. */
const INVALID = 2 ** 30 - 1

const byteAt = (bytes: Uint8Array, at: number): number => (at < bytes.length ? bytes[at]! : -1)

function skipSpace(bytes: Uint8Array, start: number): number {
  for (let at = start; ; at++) {
    const byte = byteAt(bytes, at)
    if (byte > 0x20 || (byte !== 0x20 && byte !== 0x0a && byte !== 0x0d && byte !== 0x09)) return at
  }
}

function skipString(bytes: Uint8Array, start: number): number {
  if (byteAt(bytes, start) !== QUOTE) return INVALID
  for (let at = start + 1; at < bytes.length; at++) {
    const byte = bytes[at]!
    if (byte === QUOTE) return at + 1
    if (byte < 0x20 || (byte === BACKSLASH && !isEscape(bytes, ++at))) break
  }
  return INVALID
}

const isEscape = (bytes: Uint8Array, at: number): boolean =>
  '"\\/bfnrt'.includes(String.fromCharCode(byteAt(bytes, at))) ||
  /^u[\da-fA-F]{4}/.test(String.fromCharCode(...bytes.subarray(at, at + 5)))

function skipDigits(bytes: Uint8Array, start: number): number {
  let at = start
  while (at < bytes.length && bytes[at]! >= ZERO && bytes[at]! <= ZERO + 9) at++
  return at === start ? INVALID : at
}

function skipScalar(bytes: Uint8Array, start: number): number {
  const first = byteAt(bytes, start)
  if (first === QUOTE) return skipString(bytes, start)
  if (first > COLON) {
    const word = first === 0x74 ? 'true' : first === 0x66 ? 'false' : 'null'
    for (let i = 0; i < word.length; i++) if (byteAt(bytes, start + i) !== word.charCodeAt(i)) return INVALID
    return start + word.length
  }
  let at = first === MINUS ? start + 1 : start
  at = byteAt(bytes, at) === ZERO ? at + 1 : skipDigits(bytes, at)
  if (byteAt(bytes, at) === DOT) at = skipDigits(bytes, at + 1)
  // An exponent starts with e or E.
  if ((byteAt(bytes, at) | 0x20) !== 0x65) return at
  const sign = byteAt(bytes, at + 1)
  return skipDigits(bytes, sign === PLUS || sign === MINUS ? at + 2 : at + 1)
}

/** Whether strings are valid UTF-8 is not checked. */
export function isValidJson(bytes: Uint8Array): boolean {
  const outer: number[] = []
  // The bracket that closes the current array or object; 0 outside any.
  let closer = 0
  for (let at = 0; ; at++) {
    if (closer === CLOSE_OBJECT) {
      at = skipSpace(bytes, skipString(bytes, skipSpace(bytes, at)))
      if (byteAt(bytes, at++) !== COLON) return false
    }
    at = skipSpace(bytes, at)
    const first = byteAt(bytes, at)
    if (first === OPEN_ARRAY || first === OPEN_OBJECT) {
      outer.push(closer)
      closer = first + 2
      if (byteAt(bytes, skipSpace(bytes, at + 1)) !== closer) continue
      at++
    } else at = skipScalar(bytes, at)
    for (at = skipSpace(bytes, at); closer !== 0 && byteAt(bytes, at) === closer; at = skipSpace(bytes, at + 1))
      closer = outer.pop()!
    if (closer === 0) return at === bytes.length
    if (byteAt(bytes, at) !== COMMA) return false
  }
}

/** Only objects and arrays count: the key `42` is more likely text. */
export function isJsonDocument(bytes: Uint8Array): boolean {
  const first = byteAt(bytes, skipSpace(bytes, 0))
  return (first === OPEN_OBJECT || first === OPEN_ARRAY) && isValidJson(bytes)
}
