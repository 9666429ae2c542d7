/** The message schema of one side as Kafka's JSON, in place of the tree. */
import { type CSSProperties, type KeyboardEvent, useMemo, useRef, useState } from 'react'
import {
  type FieldSchema,
  getMessage,
  type Layout,
  type MessageSchema,
  schemaLines,
  schemaToJson,
  type Side,
} from '../../../../codec/index.ts'
import { useFocusAfter } from '../../../ui/use-focus-after.ts'
import { useExchange, useVersion } from '../exchange.ts'
import { selectionStore, useSelection } from '../../../document/selection.ts'
import { useDocument } from '../../../document/shown-bytes.ts'
import { useDescriptions } from '../../../text/use-descriptions.ts'
import { copyAndSay } from '../../../ui/copy-text.ts'
import './schema-panel.css'

/** The field names from the message down to `row`, which link a row to its schema field. Empty for header rows. */
export function fieldNames(layout: Layout, row: number): string[] {
  const line = layout.lineage(row)
  if (line.some((at) => layout.shape(at).region === 'header')) return []
  return line.flatMap((at) => {
    const { role, field } = layout.shape(at)
    return role === 'field' && field !== undefined ? [field.name] : []
  })
}

/** Fields of common structs are not below a field of the message, so their names are the end of a row's names. */
const endsWith = (names: readonly string[], end: readonly string[]): boolean =>
  end.length <= names.length && end.every((name, i) => names[names.length - end.length + i] === name)

/** The first row of the field; -1 if the bytes do not have it. */
export function rowOfField(layout: Layout, path: readonly string[]): number {
  let likely = -1
  for (let row = 0; row < layout.rowCount; row++) {
    const { role, field } = layout.shape(row)
    if (role !== 'field' || field?.name !== path.at(-1)) continue
    const names = fieldNames(layout, row)
    if (!endsWith(names, path)) continue
    if (names.length === path.length) return row
    if (likely < 0) likely = row
  }
  return likely
}

/**
 * Finds the schema path for a row's field names: the identical one, or else that of a common struct that they end with.
 */
export function pathOfNames(
  paths: readonly (readonly string[])[],
  names: readonly string[],
): readonly string[] | undefined {
  if (names.length === 0) return undefined
  return (
    paths.find((path) => path.length === names.length && endsWith(names, path)) ??
    paths.find((path) => endsWith(names, path))
  )
}

interface SchemaSourceProps {
  readonly schema: MessageSchema
  readonly side: Side
}

/**
 * Renders the schema's lines. Each field is a button that selects it in the tree. Fields that this version lacks are
 * dimmed and labelled.
 */
function SchemaSource({ schema, side }: SchemaSourceProps) {
  const document = useExchange()[side]
  const version = useVersion()
  const descriptions = useDescriptions()
  const layout = useDocument(document, (state) => state.layout)
  const selected = useSelection((state) => (state.selected?.document === document.id ? state.selected.path : null))
  const list = useRef<HTMLDivElement>(null)
  const [status, setStatus] = useState('')

  const about = useMemo(
    () => (descriptions === null ? undefined : (path: readonly string[]) => descriptions.field(schema.name, path)),
    [descriptions, schema],
  )
  const lines = useMemo(() => schemaLines(schema, version, about), [schema, version, about])
  const chosen = useMemo(() => {
    const row = selected === null ? -1 : layout.row(selected)
    const paths = lines.flatMap(({ path }) => (path === null ? [] : [path]))
    return row < 0 ? undefined : pathOfNames(paths, fieldNames(layout, row))?.join('.')
  }, [lines, layout, selected])

  const choose = (path: readonly string[], present: boolean): void => {
    const now = document.store.getState().layout
    const row = rowOfField(now, path)
    if (row >= 0) selectionStore.getState().select(document.id, now.path(row), 'schema')
    setStatus(
      row >= 0 ? '' : present ? `${path.join('.')} is not in these bytes` : `${path.join('.')} is not in v${version}`,
    )
  }
  const walk = (event: KeyboardEvent): void => {
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (by === undefined) return
    const buttons = [...(list.current?.querySelectorAll('button') ?? [])]
    event.preventDefault()
    buttons[buttons.indexOf(event.target as HTMLButtonElement) + by]?.focus()
  }
  const firstField = lines.findIndex(({ text, path }) => isField(text, path))
  const tabStop = lines.findIndex(({ text, path }) => isField(text, path) && path?.join('.') === chosen)

  return (
    <div className="schema-source">
      <div className="schema-tools">
        <span role="status">{status}</span>
        <button type="button" onClick={() => void copyAndSay('The schema', schemaToJson(schema, about))}>
          Copy schema
        </button>
      </div>
      <div ref={list} className="schema-lines" onKeyDown={walk}>
        {lines.map(({ text, path, present }, i) => {
          const indent = { '--indent': text.search(/\S/) } as CSSProperties
          const className = `schema-line${present ? '' : ' is-absent'}`
          if (path === null || !isField(text, path))
            return (
              <div key={i} className={className} style={indent}>
                {text.trimStart()}
              </div>
            )
          return (
            <button
              key={i}
              type="button"
              className={className}
              style={indent}
              tabIndex={i === (tabStop < 0 ? firstField : tabStop) ? 0 : -1}
              aria-current={path.join('.') === chosen ? 'true' : undefined}
              onClick={() => choose(path, present)}
            >
              <LineText text={text.trimStart()} name={path.at(-1) ?? ''} />
              {!present && <span className="schema-absent">not in v{version}</span>}
            </button>
          )
        })}
      </div>
    </div>
  )
}

/** Whether a line starts a field, as opposed to opening or closing a list of fields. */
const isField = (text: string, path: readonly string[] | null): boolean =>
  path !== null && text.trimStart().startsWith('{')

/** Renders a line with the field's name in bold. */
function LineText({ text, name }: { readonly text: string; readonly name: string }) {
  const at = text.indexOf(`"${name}"`)
  if (at < 0) return text
  return (
    <>
      {text.slice(0, at)}
      <b>{`"${name}"`}</b>
      {text.slice(at + name.length + 2)}
    </>
  )
}

interface SchemaPanelProps {
  readonly side: Side
  readonly onClose: () => void
}

/** Renders the schema under a heading, with a button back to the tree. */
export function SchemaPanel({ side, onClose }: SchemaPanelProps) {
  const { api } = useExchange()
  const schema = getMessage(api[side])
  const { lo, hi } = api.versions
  const versions = lo === hi ? `version ${lo}` : `versions ${lo} to ${hi}`
  const count = fieldCount(schema)
  useFocusAfter(`[data-side=${side}] .tree`)
  return (
    <section className="schema-panel" aria-label={`Message schema of ${schema.name}`}>
      <div className="schema-head">
        <code>{schema.name}.json</code>
        <span>
          {count} {count === 1 ? 'field' : 'fields'}, {versions}
        </span>
        <button type="button" autoFocus onClick={onClose}>
          Back to the tree
        </button>
      </div>

      <p className="schema-note">Fields and versions are Kafka’s; the “about” texts are Wirescope’s.</p>
      <SchemaSource key={schema.name} schema={schema} side={side} />
    </section>
  )
}

/** Counts the fields of a message over all versions, including those of its structs. */
function fieldCount(schema: MessageSchema): number {
  const count = (fields: readonly FieldSchema[] | undefined): number =>
    (fields ?? []).reduce((sum, field) => sum + 1 + count(field.fields), 0)
  return count(schema.fields) + schema.commonStructs.reduce((sum, struct) => sum + count(struct.fields), 0)
}
