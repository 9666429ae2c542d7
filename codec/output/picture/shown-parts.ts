/** The fields that a picture has room for. */
import type { Range } from '../../bytes/range.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets, hexPairs } from '../../layout/secrets.ts'
import type { Region } from '../../layout/shape.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { NULL_LENGTH } from '../row/labels.ts'
import { frameParts, type FramePart } from './frame-parts.ts'

/** Fields of a picture; the rest is one part. */
const MAX_PARTS = 120

export interface ShownPart extends FramePart {
  /** Two characters for each byte in a range of the frame. */
  readonly pairs: (start: number, end: number) => readonly string[]
  /** Set on all parts of a picture that has a highlight. */
  readonly isHighlighted?: boolean
  /** The structures that begin and end with this part, from left to right. */
  readonly brackets?: { readonly label: string; readonly opens: readonly Region[]; readonly closes: readonly Region[] }
}

/** The parts in a range. */
export function shownParts(
  layout: Layout,
  range: Range,
  showSecrets: boolean,
  secrets: readonly Range[] = showSecrets ? [] : findSecrets(layout),
): ShownPart[] {
  const pairs = (start: number, end: number): string[] => hexPairs(layout.bytes, showSecrets ? [] : secrets, start, end)
  // Excerpts have room only for a short name of the tag count. Pictures use the tree's.
  const nameOf = ({ row, name }: FramePart): string => (layout.shape(row).role === 'tagCount' ? layout.name(row) : name)
  const valueOf = ({ row, value }: FramePart): string =>
    layout.shape(row).role === 'nullContent' ? `${value}, ${NULL_LENGTH}` : value
  const parts = frameParts(layout, range, showSecrets).map((part) => ({
    ...part,
    name: nameOf(part),
    value: valueOf(part),
    pairs,
  }))
  const next = parts[MAX_PARTS]
  if (!next) return parts
  const [count, end] = [parts.length - MAX_PARTS, parts.at(-1)!.end]
  const value = formatQuantity(end - next.start, 'byte')
  return [
    ...parts.slice(0, MAX_PARTS),
    { ...next, name: `${String(count)} more fields`, content: next.start, end, value },
  ]
}
