/** Which editor a row has. */
import type { NodeShape } from '../../../codec/index.ts'

/** `line` is one line of text, whatever it is read as; `null` has nothing to edit but whether it is there. */
export type EditKind = 'line' | 'bool' | 'bytes' | 'bits' | 'magic' | 'null'

const EDITABLE = new Set<NodeShape['role']>(['field', 'element', 'tagData', 'nullContent'])

/** Fields that are picked elsewhere on the page. */
const PICKED = new Set(['header.apiKey', 'header.apiVersion'])

export function editKind(shape: NodeShape, path: string): EditKind | null {
  if (!EDITABLE.has(shape.role) || PICKED.has(path)) return null
  // What was opened is edited inside.
  // A key or value opens by itself, also while it is being typed, so it keeps its editor.
  if (shape.format === 'record-value' && shape.nullable === true) return 'bytes'
  if (shape.carries !== undefined) return shape.nullable === true ? 'null' : null
  const { code, words } = shape
  if (code === 'none') return null
  if (code === 'bool') return 'bool'
  const word = contentWord(shape)
  if (word === 'bytes') return 'bytes'
  if (word !== 'text' && word !== 'value') return shape.nullable === true ? 'null' : null
  if (words === 'batch.attributes' || words === 'message.attributes') return 'bits'
  return words === 'batch.magic' || words === 'message.magic' ? 'magic' : 'line'
}

/** What a nullable row holds when it is not null, as the null switch calls it. */
export const contentWord = ({ code }: NodeShape): string =>
  /(?:string|text)$/i.test(code)
    ? 'text'
    : (/(?:bytes|array|records|struct)$/i.exec(code)?.[0].toLowerCase() ?? 'value')

/** Whether the row holds the number of an API. */
export const holdsApiKey = (shape: NodeShape): boolean =>
  shape.code === 'int16' && /^(Api|RequestApi)Key$/.test(shape.name)
