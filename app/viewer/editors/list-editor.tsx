/** An array of scalars, typed in one line: `1, 2, 3` or `"a", "b"`. */
import type { NodeShape, Value, ValueCode } from '../../../codec/index.ts'
import { layoutWith, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { DraftField } from './draft-field.tsx'
import { formatElements, formatList } from './list-text.ts'
import { isFloating, parseText, type Parsed } from './parse-text.ts'
import { useDraft } from './use-draft.ts'

interface ListEditorProps {
  readonly shape: NodeShape
  readonly path: string
  readonly label: string
}

/**
 * Parses a comma-separated list. Brackets and a trailing comma are optional, and so are quotes if no string has any.
 */
export function parseList(code: ValueCode, text: string): Parsed {
  const inner = text
    .trim()
    .replace(/^\[|\]$/g, '')
    .trim()
    .replace(/,$/, '')
  if (inner === '') return { value: [] }
  if (code === 'string' && inner.includes('"')) return parseStrings(inner)
  if (code !== 'string' && mayBeOneNumber(code, text)) return { message: AMBIGUOUS }
  const values: Value[] = []
  for (const item of inner.split(code === 'string' ? ',' : /\s*,\s*|\s+/)) {
    const parsed = parseText(code, item.trim())
    if (parsed.message !== undefined) return parsed
    values.push(parsed.value)
  }
  return { value: values }
}

/** A separator of thousands: `1,000`, `12,345,678`, `1 000`. Brackets say that `[101,102]` is a list. */
const THOUSANDS = /\d[ ,]+0\d\d\b|(?:^|\s)[-+\u2212]?\d{1,3}(?:,\d{3})+(?![^\s,]|,\d)/
const AMBIGUOUS = 'write one number as 1000, and several as 1, 2'

function mayBeOneNumber(code: ValueCode, text: string): boolean {
  if (text.includes('[')) return false
  const hasDecimalComma = isFloating(code) && /\d,\d/.test(text)
  return hasDecimalComma || THOUSANDS.test(text)
}

function parseStrings(text: string): Parsed {
  const refusal = { message: 'strings in quotes are needed: "a", "b"' }
  try {
    const values = JSON.parse(`[${text}]`) as unknown[]
    return values.every((value) => typeof value === 'string') ? { value: values } : refusal
  } catch {
    return refusal
  }
}

export function ListEditor({ shape, path, label }: ListEditorProps) {
  const { document } = useShownBytes()
  const layout = useDocument(document, (state) => layoutWith(state, path))
  const row = layout.row(path)
  const code = shape.element!.kind as ValueCode
  const isTagged = (shape.field?.tag ?? -1) >= 0
  const draft = useDraft({
    path,
    label,
    shown: row < 0 ? '' : formatElements(layout, row),
    parse: (text) => parseList(code, text),
    format: (values) => formatList(shape, values as readonly Value[]),
    // An empty tagged array is not sent.
    waits: isTagged ? (values) => (values as readonly Value[]).length === 0 : undefined,
    set: (values) => document.type(path, values),
  })
  return (
    <span className="editor">
      <DraftField draft={draft} label={label} isNull={row >= 0 && layout.value(row) === null} />
    </span>
  )
}
