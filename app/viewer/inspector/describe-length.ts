/** The encoding of a string or of bytes in two sentences: its length first, then its content. */
import { hexText, printable, type Layout } from '../../../codec/index.ts'
import { fieldStart, prefixLength, prefixRow } from '../grid/leaves.ts'
import { unsignedVarint } from './derive/varints.ts'

const KINDS = {
  int16: { name: 'an int16', nullHex: 'ff ff' },
  int32: { name: 'an int32', nullHex: 'ff ff ff ff' },
  compact: { name: 'a varint, stored as N+1', nullHex: '00' },
  zigzag: { name: 'a zigzag varint', nullHex: '01' },
} as const

function findKind(layout: Layout, row: number): keyof typeof KINDS | undefined {
  const prefix = prefixRow(layout, row)
  const { code } = layout.shape(prefix < 0 ? row : prefix)
  if (prefix >= 0) return code === 'varint' ? 'zigzag' : code === 'int32' ? 'int32' : undefined
  if (code === 'compactString' || code === 'compactBytes') return 'compact'
  return code === 'string' ? 'int16' : code === 'bytes' ? 'int32' : undefined
}

/** More is not searched for text. */
const MAX_TEXT_BYTES = 4096

/** Hex is in backticks. Undefined for rows without a length of their own, and for those with rows inside. */
export function describeLength(layout: Layout, row: number, isMasked: boolean): string | undefined {
  const kind = layout.isLeaf(row) ? findKind(layout, row) : undefined
  const content = layout.content(row)
  if (kind === undefined || content === undefined) return undefined
  const { name, nullHex } = KINDS[kind]
  const start = fieldStart(layout, row)
  const prefix = layout.bytes.subarray(
    start,
    start < layout.start(row) ? layout.start(row) : start + prefixLength(layout, row),
  )
  const lead = `The length is ${name}: \`${hexText(prefix)}\``
  if (content === null) return `${lead} means null. No bytes follow.`
  const stored = kind === 'compact' || kind === 'zigzag' ? `${unsignedVarint(prefix, 32).value}, which stands for ` : ''
  const { code, nullable } = layout.shape(row)
  const isText =
    /string|text/i.test(code) || (!isMasked && content.length <= MAX_TEXT_BYTES && printable(content) !== null)
  const follows =
    content.length === 0 ? 'No bytes follow.' : `That many bytes follow${isText ? ', here UTF-8 text' : ''}.`
  return `${lead} is ${stored}${content.length}. ${follows}${nullable ? ` \`${nullHex}\` would mean null.` : ''}`
}
