/** The first column of the inspector: the field's bytes, length and content apart, and its value. */
import { hexText, labelValue, MASK, printable, secretsIn, visibleText, type Layout } from '../../../codec/index.ts'
import { formatJson, isJsonContainer } from '../editors/json-text.ts'
import { fieldStart, prefixLength } from '../grid/leaves.ts'
import { useView } from '../../ui/view-store.ts'

/** How many bytes are shown, including the length prefix. */
const MAX_BYTES = 16

interface NodeBytesProps {
  readonly layout: Layout
  readonly row: number
  readonly isExpanded: boolean
}

export function NodeBytes({ layout, row, isExpanded }: NodeBytesProps) {
  const start = fieldStart(layout, row)
  const end = layout.end(row)
  const content = layout.start(row) + leadLength(layout, row)
  const room = Math.max(1, MAX_BYTES - (content - start) - (end - start > MAX_BYTES ? 1 : 0))
  const secretsShown = useView((view) => view.secretsShown)
  const { text, look } = labelValue(layout, row, secretsShown)
  const shownEnd = Math.min(end, content + room)
  const masked = !secretsShown && secretsIn(layout, row).some((range) => range.start < shownEnd && range.end > content)
  const isHidden = !secretsShown && secretsIn(layout, row).length > 0
  const json = isExpanded && !isHidden ? formattedJson(layout.content(row)) : undefined
  return (
    <div className="node-bytes">
      <p className="big">
        {content > start && <code className="run-big prefix">{hexText(layout.bytes.subarray(start, content))}</code>}
        {end > content && (
          <code className="run-big">{masked ? MASK : hexText(layout.bytes.subarray(content, end), room)}</code>
        )}
      </p>
      {json === undefined ? (
        <p className={`node-value look-${look}`}>{text}</p>
      ) : (
        <pre className="node-json">{json}</pre>
      )}
    </div>
  )
}

const MAX_JSON_BYTES = 1 << 18

function formattedJson(bytes: Uint8Array | null | undefined): string | undefined {
  const text = bytes && bytes.length <= MAX_JSON_BYTES ? printable(bytes) : null
  return text !== null && isJsonContainer(text)
    ? formatJson(text).replace(/.+/g, (line) => visibleText(line))
    : undefined
}

const LEADS = new Set(['measure', 'compactMeasure', 'count', 'compactCount', 'marker'])

/** The size of the length, count or marker at the start of a row. If the row has children, that is its first child. */
function leadLength(layout: Layout, row: number): number {
  if (layout.isLeaf(row)) return prefixLength(layout, row)
  const { role } = layout.shape(row + 1)
  return LEADS.has(role) ? layout.end(row + 1) - layout.start(row + 1) : 0
}
