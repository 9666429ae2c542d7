/** Which editor a row has. */
import { secretsIn, type Layout, type NodeShape, type Value } from '../../../codec/index.ts'
import { whyFixed } from './why-fixed.ts'

/**
 * `line` is one line of text, for any type; `list` is an array of scalars in one line; `null` has only the null switch.
 */
export type EditKind = 'line' | 'list' | 'bool' | 'bytes' | 'bits' | 'magic' | 'null'

/** Whether the editor is an input for one value. Only these can replace a masked value without showing it. */
export const isTyped = (kind: EditKind | null): boolean => kind === 'line' || kind === 'bytes'

const EDITABLE = new Set<NodeShape['role']>(['field', 'element', 'tagData', 'nullContent'])

/** Entries are mostly syntax, but a client chooses these. */
const CHOSEN_ENTRIES = new Set<NodeShape['words']>(['sasl.extension', 'sasl.extensionName'])

/** These fields have no editor, because the page's API and version selectors set them. */
const SET_BY_PAGE = new Set(['header.apiKey', 'header.apiVersion'])

/**
 * The kind of editor for a row, or null for none. A computed row, such as a length, has an editor only while it
 * `isWrong`.
 */
export function editKind(shape: NodeShape, path: string, isWrong = false): EditKind | null {
  if (isWrong && whyFixed(shape, path) !== null) return 'line'
  const isEditable = EDITABLE.has(shape.role) || CHOSEN_ENTRIES.has(shape.words)
  if (!isEditable || SET_BY_PAGE.has(path)) return null
  // Bytes with a nested format are edited through their fields. But a key or value is decoded automatically, even while
  // it is being typed, so it keeps its editor.
  if (shape.format === 'record-value' && shape.nullable === true) return 'bytes'
  if (shape.carries !== undefined) return shape.nullable === true ? 'null' : null
  const { code, words } = shape
  if (code === 'none') return null
  if (code === 'bool') return 'bool'
  const word = contentLabel(shape)
  if (word === 'bytes') return 'bytes'
  if (word !== 'text' && word !== 'value') return shape.nullable === true ? 'null' : null
  if (words === 'batch.attributes' || words === 'message.attributes') return 'bits'
  return words === 'batch.magic' || words === 'message.magic' ? 'magic' : 'line'
}

const UNEXPLAINED = new Set<NodeShape['role']>(['measure', 'compactMeasure', 'opaque', 'undecoded'])

/** Whether the row has bytes of a nested format that found no field in them, such as an unknown SASL token. */
function isUnexplained(layout: Layout, row: number): boolean {
  const { carries, role } = layout.shape(row)
  if (carries === undefined || !EDITABLE.has(role) || contentLabel(layout.shape(row)) !== 'bytes') return false
  for (let child = row + 1; child < layout.subtreeEnd(row); child++)
    if (!UNEXPLAINED.has(layout.shape(child).role)) return false
  return true
}

/** Like `editKind`, but bytes that no format explains keep their editor. */
export const rowEditKind = (layout: Layout, row: number, path = layout.path(row), isWrong = false): EditKind | null =>
  isUnexplained(layout, row) ? 'bytes' : editKind(layout.shape(row), path, isWrong)

/** Whether the row's editor holds a secret. An empty value is none. */
export const showsSecret = (layout: Layout, row: number): boolean =>
  (layout.shape(row).secret === true || isUnexplained(layout, row)) && secretsIn(layout, row).length > 0

export interface RowEditor {
  readonly kind: EditKind | null
  /** Whether the row is a secret that is not shown. */
  readonly isMasked: boolean
  /** Whether it has an editor or a null switch that would show no secret. */
  readonly isEditable: boolean
  /** Whether it has an editor that takes keys. */
  readonly isTypable: boolean
}

interface EditorOptions {
  readonly secretsShown: boolean
  readonly isReadOnly?: boolean
  /** A computed row has an editor only while it is wrong. */
  readonly isWrong?: boolean
  /** For an array of scalars that is shown in one line. */
  readonly isList?: boolean
}

/** Whether and how a row is edited, in every view. */
export function editorOf(layout: Layout, row: number, path: string, options: EditorOptions): RowEditor {
  const { secretsShown, isReadOnly, isWrong, isList } = options
  const isFixed = isReadOnly === true || layout.subject.fixed !== undefined || !layout.isWhole(row)
  const kind = isFixed ? null : isList ? 'list' : rowEditKind(layout, row, path, isWrong)
  const isMasked = !secretsShown && showsSecret(layout, row)
  const isEditable = isMasked ? isTyped(kind) : kind !== null
  return { kind, isMasked, isEditable, isTypable: isEditable && kind !== 'null' }
}

/** Only a line needs the whole value. `content` is a view of the bytes, where `value` would copy them. */
export const editorValue = (layout: Layout, row: number, kind: EditKind | null): Value | undefined =>
  kind === 'line' ? layout.value(row) : (layout.content(row) ?? layout.value(row))

/** What a nullable row holds when it is not null, as the null switch calls it. */
export const contentLabel = ({ code }: NodeShape): string =>
  /(?:string|text)$/i.test(code)
    ? 'text'
    : (/(?:bytes|array|records|struct)$/i.exec(code)?.[0].toLowerCase() ?? 'value')

/** Whether the row holds an API key. */
export const holdsApiKey = (shape: NodeShape): boolean =>
  shape.code === 'int16' && /^(Api|RequestApi)Key$/.test(shape.name)
