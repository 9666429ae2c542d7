/** One line of a field's bytes, length and content apart. */
import type { ReactElement } from 'react'
import { hexText, type Layout, MASK, type Range, secretsIn } from '../../../codec/index.ts'
import { useView } from '../../ui/view-store.ts'
import { fieldStart, prefixLength } from '../grid/leaves.ts'
import { useTypedOffset } from '../grid/use-typed-offset.ts'

/** How many bytes are shown, including the length prefix. */
const MAX_BYTES = 16
/** So many bytes of content fit into the narrowest line. */
const MIN_VISIBLE_BYTES = 6

interface ByteLineProps {
  readonly layout: Layout
  readonly row: number
  /** Whether a long value is shown where it was just changed, instead of from its start. */
  readonly followsTyping: boolean
}

export function ByteLine({ layout, row, followsTyping }: ByteLineProps): ReactElement {
  const start = fieldStart(layout, row)
  const content = { start: layout.start(row) + leadLength(layout, row), end: layout.end(row) }
  const room = Math.max(1, MAX_BYTES - (content.start - start) - (content.end - start > MAX_BYTES ? 1 : 0))
  const typed = useTypedOffset(layout, followsTyping ? layout.path(row) : undefined)
  const keepsEnd = typed !== undefined && typed - content.start >= MIN_VISIBLE_BYTES
  const end = Math.min(content.end, keepsEnd ? typed + MIN_VISIBLE_BYTES - 1 : content.start + room)
  const shown = { start: Math.max(content.start, end - room), end }
  const isMasked =
    !useView((view) => view.secretsShown) &&
    secretsIn(layout, row).some((secret) => secret.start < shown.end && secret.end > shown.start)
  return (
    <p className="big">
      {content.start > start && (
        <code className="run-big prefix">{hexText(layout.bytes.subarray(start, content.start))}</code>
      )}
      {content.end > content.start && (
        <code className={keepsEnd ? 'run-big keeps-end' : 'run-big'}>
          <bdi dir="ltr">{isMasked ? MASK : formatExcerpt(layout.bytes, content, shown)}</bdi>
        </code>
      )}
    </p>
  )
}

function formatExcerpt(bytes: Uint8Array, whole: Range, shown: Range): string {
  const hex = hexText(bytes.subarray(shown.start, whole.end), shown.end - shown.start)
  return shown.start > whole.start ? `… ${hex}` : hex
}

const LEADS = new Set(['measure', 'compactMeasure', 'count', 'compactCount', 'marker'])

/** The size of the length, count or marker at the start of a row. If the row has children, that is its first child. */
function leadLength(layout: Layout, row: number): number {
  if (layout.isLeaf(row)) return prefixLength(layout, row)
  const { role } = layout.shape(row + 1)
  return LEADS.has(role) ? layout.end(row + 1) - layout.start(row + 1) : 0
}
