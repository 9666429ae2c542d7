/** The copy actions of a row: its path, its value, and its bytes as hex. */
import { formatNotation, hexText, printable, secretsIn, type Layout, signedText } from '../../../codec/index.ts'
import { copyAndSay } from '../../ui/copy-text.ts'
import { formatElements } from '../editors/list-text.ts'
import { holdsScalars } from '../tree/compact-rules.ts'
import { type CopiedPart, rememberCopy } from './copied-part.ts'

export interface RowCopy {
  readonly name: 'path' | 'value' | 'hex'
  readonly copy: () => void
  /** For a copy event, which has the clipboard already. */
  readonly copyTo: (data: DataTransfer) => void
}

/** Lists what can be copied from a row. A masked secret offers only its path, and a group or a truncated field has no value. */
export function rowCopies(layout: Layout, row: number, showSecrets: boolean): RowCopy[] {
  const isMasked = !showSecrets && secretsIn(layout, row).length > 0
  const hasValue = layout.isWhole(row) && (Boolean(layout.content(row)) || layout.value(row) !== undefined)
  const bytes = layout.bytes.subarray(layout.start(row), layout.end(row))
  const offer = (name: RowCopy['name'], getText: () => string): RowCopy => {
    const take = (): string => {
      const text = getText()
      if (name === 'hex') rememberCopy(text, bytes, layout)
      if (name === 'value') rememberCopy(text, layout.content(row) ?? bytes, layout, findKind(layout, row))
      return text
    }
    return {
      name,
      copy: () => void copyAndSay(`The ${name}`, take()),
      copyTo: (data) => data.setData('text/plain', take()),
    }
  }
  return [
    offer('path', () => layout.fieldPath(row)),
    ...(isMasked || !hasValue
      ? []
      : [offer('value', () => formatNotation(layout, row, showSecrets) ?? valueToCopy(layout, row))]),
    ...(isMasked || bytes.length === 0 ? [] : [offer('hex', () => hexText(bytes))]),
  ]
}

function findKind(layout: Layout, row: number): CopiedPart['kind'] {
  if (layout.content(row)) return layout.shape(row).notation ? undefined : 'content'
  return layout.value(row) === null ? 'null' : undefined
}

/** The value as a user would paste it: text without quotes, other bytes as hex. */
function valueToCopy(layout: Layout, row: number): string {
  const value = layout.value(row)
  if (value !== null && holdsScalars(layout, row)) return `[${formatElements(layout, row)}]`
  if (value instanceof Uint8Array) return printable(value) ?? hexText(value)
  return value === undefined || typeof value === 'object' ? 'null' : signedText(value)
}
