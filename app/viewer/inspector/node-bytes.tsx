/** The first column of the inspector: the field's bytes, length and content apart, and its value. */
import { labelValue, printable, secretsIn, visibleText, type Layout } from '../../../codec/index.ts'
import { formatJson, isJsonContainer } from '../editors/json-text.ts'
import { LOW, useMedia } from '../../ui/use-media.ts'
import { useView } from '../../ui/view-store.ts'
import { ByteLine } from './byte-line.tsx'

interface NodeBytesProps {
  readonly layout: Layout
  readonly row: number
  readonly isExpanded: boolean
}

export function NodeBytes({ layout, row, isExpanded }: NodeBytesProps) {
  // In a low window the grid may be out of sight.
  const followsTyping = useMedia(LOW)
  const secretsShown = useView((view) => view.secretsShown)
  const { text, look } = labelValue(layout, row, secretsShown)
  const isHidden = !secretsShown && secretsIn(layout, row).length > 0
  const json = isExpanded && !isHidden ? formattedJson(layout.content(row)) : undefined
  return (
    <div className="node-bytes">
      <ByteLine layout={layout} row={row} followsTyping={followsTyping} />
      {json === undefined ? (
        <p className={`node-value look-${look}`} translate="no">
          {text}
        </p>
      ) : (
        <pre className="node-json" translate="no">
          {json}
        </pre>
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
