/** Text, bytes and UUIDs: with a length before them, or up to the end of what contains them. */
import {
  formatQuantity,
  base64UrlEncode,
  hexDigits,
  utf8Decode,
  visibleText,
  hexText,
} from '../../../../codec/index.ts'
import { type DerivationStep, type DerivationInput } from './step.ts'

/** The steps for UTF-8 text. If it has multi-byte characters, the first is shown as an example. */
export function textSteps(content: Uint8Array, hidden: boolean): DerivationStep[] {
  if (content.length === 0) return [{ about: 'Empty', text: 'string.' }]
  if (hidden)
    return [{ about: formatQuantity(content.length, 'byte'), text: 'of UTF-8, masked until secrets are shown.' }]
  const at = content.findIndex((byte) => byte >= 0x80)
  const text = 'one byte per character.'
  if (at < 0) return [{ about: 'UTF-8', text }]
  const first = utf8Decode(content.subarray(at, at + 4)).codePointAt(0) ?? 0xfffd
  const size = new TextEncoder().encode(String.fromCodePoint(first)).length
  const sign = visibleText(String.fromCodePoint(first))
  const point = `U+${hexDigits(first).toUpperCase()}`
  const example =
    first === 0xfffd
      ? `${hexText(content.subarray(at, at + 1))} is invalid and shows as ${sign}`
      : `${hexText(content.subarray(at, at + size))} is ${sign}, ${point}`
  return [{ about: 'UTF-8', text: `one to four bytes per character: ${example}.` }]
}

/** The step for raw bytes, which have no further encoding. */
export const bytesSteps = (content: Uint8Array, hidden: boolean): DerivationStep[] =>
  content.length === 0
    ? [{ about: 'Empty', text: 'but not null.' }]
    : [
        {
          about: 'Raw bytes',
          text: hidden ? 'masked until secrets are shown.' : 'with no further encoding.',
        },
      ]

/** Sixteen bytes and the two ways in which they are written. */
export function uuidSteps(bytes: Uint8Array): { steps: DerivationStep[]; value: string } {
  const hex = hexText(bytes).replaceAll(' ', '')
  const groups = hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
  const value = base64UrlEncode(bytes)
  return {
    steps: [
      { about: 'UUID', text: `${groups}.` },
      { about: 'Base64url', text: 'without padding is how Kafka prints it.' },
    ],
    value,
  }
}

/** Why a row without a length of its own ends where it does. */
export function extentStep({ layout, row }: DerivationInput): DerivationStep | undefined {
  const { role, words } = layout.shape(row)
  const before = row > 0 ? layout.shape(row - 1) : undefined
  const size = formatQuantity(layout.end(row) - layout.start(row), 'byte')
  if (words === 'undecoded.other') return { about: size, text: 'in which no batch with a valid CRC begins.' }
  if (words === 'undecoded.unknown') return { about: size, text: 'were not decoded, because their format is unknown.' }
  if (words === 'undecoded.start') return { about: size, text: 'are all that the input has of this field.' }
  if (role === 'undecoded') return { about: size, text: 'were not decoded because of the error before them.' }
  if (role === 'padding') return { about: size, text: 'of zero padding, to the end of the record set.' }
  if (role === 'opaqueMessage') return { about: size, text: 'in an unknown record format.' }
  if (words === 'opaque.fragment') return { about: size, text: 'from the end of a batch whose start is missing.' }
  if (words?.startsWith('sasl.') === true && role !== 'opaque')
    return { about: size, text: 'up to the next separator or the end; no length prefix.' }
  if (words === 'plain.text' || words === 'plain.json' || words === 'registry.payload')
    return { about: size, text: 'up to the end; no length prefix.' }
  const measured = before?.role === 'measure' && layout.end(row) === layout.end(layout.parent(row))
  if (before !== undefined && (before.role === 'prefix' || measured))
    return { about: 'Length', text: `given by ${before.label ?? before.name}.` }
  return undefined
}
