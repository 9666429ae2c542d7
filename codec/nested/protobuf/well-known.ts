/** The special JSON forms of the types in google/protobuf. */

/** The years 1 to 9999. */
const MIN_SECONDS = -62_135_596_800
const MAX_SECONDS = 253_402_300_799

/**
 * `read` gives the JSON of a field, or of its default; `present` has the numbers of those that were sent.
 * Undefined for other types and for values out of range, which are written as ordinary messages.
 */
export function formatWellKnown(
  name: string,
  read: (field: number) => string,
  present: readonly number[],
): string | undefined {
  const type = name.slice('google.protobuf.'.length)
  if (type === 'Value') return present[0] === undefined ? 'null' : read(present[0])
  if (/^(?:Struct|(?:List|Double|Float|U?Int\d\d|Bool|String|Bytes)Value)$/.test(type)) return read(1)
  if (type === 'FieldMask')
    return JSON.stringify(String(JSON.parse(read(1))).replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()))
  if (type !== 'Timestamp' && type !== 'Duration') return undefined
  const seconds = Number(read(1).slice(1, -1))
  const nanos = Number(read(2))
  if (!(Math.abs(nanos) < 1e9) || !Number.isSafeInteger(seconds)) return undefined
  const fraction =
    nanos === 0
      ? ''
      : `.${String(Math.abs(nanos))
          .padStart(9, '0')
          .replace(/(?:000)+$/, '')}`
  if (type === 'Duration')
    return seconds * nanos < 0 ? undefined : `"${seconds < 0 || nanos < 0 ? '-' : ''}${Math.abs(seconds)}${fraction}s"`
  if (nanos < 0 || seconds < MIN_SECONDS || seconds > MAX_SECONDS) return undefined
  return `"${new Date(seconds * 1000).toISOString().slice(0, 19)}${fraction}Z"`
}
