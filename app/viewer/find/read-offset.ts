/** The offsets that a text in Go to can mean. */

export interface OffsetReading {
  readonly base: 'hex' | 'decimal'
  readonly offset: number
}

/** Hex first, as in the gutter. With a sign, it counts from the caret. Plain digits can also be decimal. */
export function readOffset(typed: string, caret: number): OffsetReading[] {
  const text = typed.trim()
  if (/^\d{1,3}(?:,\d{3})+$/.test(text)) return [{ base: 'decimal', offset: Number(text.replaceAll(',', '')) }]
  const [, sign, digits] = /^([-+]?)(?:0x)?([\da-f]+)$/i.exec(text) ?? []
  if (digits === undefined) return []
  const number = parseInt(`${sign}${digits}`, 16)
  const hex: OffsetReading = { base: 'hex', offset: sign ? caret + number : number }
  const isAmbiguous = /^\d+$/.test(text) && Number(text) !== number
  return isAmbiguous ? [hex, { base: 'decimal', offset: Number(text) }] : [hex]
}
