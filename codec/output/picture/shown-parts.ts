/** The fields that a picture has room for. */
import type { Range } from '../../bytes/range.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets, hexPairs } from '../../layout/secrets.ts'
import type { Region } from '../../layout/shape.ts'
import { formatQuantity } from '../../bytes/quantities.ts'
import { NULL_LENGTH } from '../row/labels.ts'
import { frameParts, type FramePart } from './frame-parts.ts'
import type { Blank } from './shapes.ts'

/** Fields of a picture; the rest is one part. */
export const MAX_PARTS = 120

export interface ShownPart extends FramePart {
  /** Two characters for each byte in a range of the frame. */
  readonly pairs: (start: number, end: number) => readonly string[]
  /** Set on all parts of a picture that has a highlight. */
  readonly isHighlighted?: boolean
  /** The structures that begin and end with this part, from left to right. */
  readonly brackets?: { readonly label: string; readonly opens: readonly Region[]; readonly closes: readonly Region[] }
  /** Stands for several elements or fields that are left out. */
  readonly isSummary?: boolean
  /** A summary whose first bytes are enough. */
  readonly isFolded?: boolean
  /** Its blanks on a worksheet. */
  readonly asks?: readonly Blank[]
  /** In a comparison, the sign of its difference. */
  readonly mark?: string
}

/** The name of a part, behind its mark. */
export const markedName = ({ mark, name }: ShownPart): string => (mark === undefined ? name : `${mark} ${name}`.trim())

/** The parts in a range. */
export function shownParts(
  layout: Layout,
  range: Range,
  showSecrets: boolean,
  secrets: readonly Range[] = showSecrets ? [] : findSecrets(layout),
): ShownPart[] {
  return limitParts(listParts(layout, range, showSecrets, secrets))
}

/** The same without a limit. */
export function listParts(layout: Layout, range: Range, showSecrets: boolean, secrets: readonly Range[]): ShownPart[] {
  const pairs = (start: number, end: number): string[] => hexPairs(layout.bytes, showSecrets ? [] : secrets, start, end)
  // Excerpts have room only for a short name of the tag count. Pictures use the tree's.
  const nameOf = ({ row, name }: FramePart): string => (layout.shape(row).role === 'tagCount' ? layout.name(row) : name)
  const valueOf = ({ row, value }: FramePart): string =>
    layout.shape(row).role === 'nullContent' ? `${value}, ${NULL_LENGTH}` : value
  return frameParts(layout, range, showSecrets).map((part) => ({
    ...part,
    name: nameOf(part),
    value: valueOf(part),
    pairs,
    isSummary: part.end > layout.end(part.row),
  }))
}

export const limitParts = (parts: ShownPart[]): ShownPart[] =>
  parts.length > MAX_PARTS ? [...parts.slice(0, MAX_PARTS), summariseFields(parts.slice(MAX_PARTS))] : parts

/** One part in place of these. */
export const summariseFields = (parts: readonly ShownPart[]): ShownPart =>
  summarise({ ...parts[0]!, end: parts.at(-1)!.end }, `${String(parts.length)} more fields`)

export const summarise = (part: ShownPart, name: string): ShownPart => ({
  ...part,
  name,
  content: part.start,
  value: formatQuantity(part.end - part.start, 'byte'),
  isSummary: true,
})
