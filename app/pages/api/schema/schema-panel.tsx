/** The message schema of one side as Kafka's JSON, in place of the grid. */
import {
  type CSSProperties,
  type KeyboardEvent,
  Fragment,
  Suspense,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import { useStore } from 'zustand'
import {
  type FieldSchema,
  formatQuantity,
  getKafkaMessage,
  getMessage,
  type Layout,
  type MessageSchema,
  resolveMessage,
  schemaLines,
  schemaToJson,
  type Side,
} from '../../../../codec/index.ts'
import { useExchange, useVersion } from '../exchange.ts'
import { selectionStore, useSelection } from '../../../document/selection.ts'
import { useDocument } from '../../../document/shown-bytes.ts'
import { useDescriptions } from '../../../text/use-descriptions.ts'
import { copyAndSay } from '../../../ui/copy-text.ts'
import { say } from '../../../ui/messages.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { showRows } from '../../../ui/show-rows.ts'
import { loadSchemaLibrary } from '../../../features/schemas/start-schemas.ts'
import { lazyPart } from '../../../ui/lazy-part.tsx'
import { schemaDrafts, writeDraft } from './schema-drafts.ts'
import './schema-panel.css'

const SchemaEditor = lazyPart(
  async () => (await Promise.all([import('./schema-editor.tsx'), loadSchemaLibrary()]))[0].SchemaEditor,
  'The schema editor',
)

/** The field names from the message down to `row`, which link a row to its schema field. Empty for header rows. */
export function fieldNames(layout: Layout, row: number): string[] {
  const line = layout.lineage(row)
  if (line.some((at) => layout.shape(at).region === 'header')) return []
  // The fields of a nested format belong to another schema.
  const carrier = line.findIndex((at) => layout.shape(at).carries !== undefined)
  return line.slice(0, carrier < 0 ? undefined : carrier + 1).flatMap((at) => {
    const { role, field } = layout.shape(at)
    return role === 'field' && field !== undefined ? [field.name] : []
  })
}

/** The field names of a path. One inside a compressed batch has no row in the frame, and counts as its batch. */
function namesAround(layout: Layout, path: string): string[] {
  const row = Math.max(layout.row(path), layout.row(path.replace(/\.batch\[.*/, '')))
  return row < 0 ? [] : fieldNames(layout, row)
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

/**
 * Renders the schema's lines. Each field is a button that selects it in the tree. Fields that this version lacks are
 * dimmed and labelled.
 */
export function SchemaPanel({ side }: { readonly side: Side }) {
  const { api, [side]: document } = useExchange()
  const version = useVersion()
  const { schema } = resolveMessage(getMessage(api[side]), version)
  const draft = useStore(schemaDrafts, ({ texts }) => texts.get(schema.name))
  const [isOpening, setOpening] = useState(false)
  const descriptions = useDescriptions()
  const layout = useDocument(document, (state) => state.layout)
  const selected = useSelection((state) => (state.selected?.document === document.id ? state.selected.path : null))
  const list = useRef<HTMLDivElement>(null)

  const about = useMemo(
    () => (descriptions === null ? undefined : (path: readonly string[]) => descriptions.field(schema.name, path)),
    [descriptions, schema],
  )
  const lines = useMemo(() => schemaLines(schema, version, about), [schema, version, about])
  const chosen = useMemo(() => {
    const paths = lines.flatMap(({ path }) => (path === null ? [] : [path]))
    return pathOfNames(paths, namesAround(layout, selected ?? ''))?.join('.')
  }, [lines, layout, selected])
  useLayoutEffect(() => {
    const line = list.current?.querySelector<HTMLElement>('[aria-current]')
    if (line) showRows(list.current!, line.offsetTop, line.offsetTop + line.offsetHeight)
  }, [chosen, lines])

  const choose = (path: readonly string[], present: boolean): void => {
    const now = document.store.getState().layout
    const row = rowOfField(now, path)
    if (row >= 0) selectionStore.getState().select(document.id, now.path(row), 'schema')
    else say(`${path.join('.')} is not in ${present ? 'these bytes' : `v${version}`}.`)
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
  const { lo, hi } = schema.validVersions!
  // A file can decide other versions than this one, and has its comments.
  const { source, buildWarning } = getMessage(api[side])
  const original = source ?? schemaToJson(getKafkaMessage(api[side]), about)
  const editButton = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (draft === undefined && schemaDrafts.getState().closed === schema.name) editButton.current?.focus()
    const timer = setTimeout(() => schemaDrafts.setState({ closed: undefined }))
    return () => clearTimeout(timer)
  }, [draft, schema.name])
  const edit = (): void => {
    setOpening(true)
    writeDraft(schema.name, original)
  }
  const name = schema.own?.file ?? `${schema.name}.json`
  const label = `Message schema of ${schema.draftName ?? schema.name}`
  const warning = buildWarning !== undefined && (
    <p className="schema-warning" role="status">
      {buildWarning}
    </p>
  )

  if (draft !== undefined)
    return (
      <section className="schema-panel" aria-label={label}>
        <div className="schema-head">
          <code>{name}</code>
        </div>
        {warning}
        <Suspense>
          <SchemaEditor side={side} text={draft} original={original} hasFocus={isOpening} />
        </Suspense>
      </section>
    )

  return (
    <section className="schema-panel" aria-label={label}>
      <div className="schema-head">
        <code>{name}</code>
        <span>
          <span>{formatQuantity(fieldCount(schema), 'field')}</span>
          <span>{lo === hi ? `, version ${lo}` : `, versions ${lo} to ${hi}`}</span>
        </span>
        <button type="button" onClick={() => void copyAndSay('The schema', schemaToJson(schema, about))}>
          Copy schema
        </button>
        <button ref={editButton} type="button" onClick={edit}>
          Edit
        </button>
      </div>
      {warning}
      <div ref={list} className="schema-lines" tabIndex={firstField < 0 ? 0 : undefined} onKeyDown={walk}>
        {lines.map(({ text, path, present }, i) => {
          const indent = { '--line-indent': text.search(/\S/) } as CSSProperties
          const className = `schema-line${present ? '' : ' is-absent'}`
          if (path === null || !isField(text, path))
            return (
              <div key={i} className={className} translate="no" style={indent}>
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
              <Phrase>
                <LineText text={text.trimStart()} />
              </Phrase>
              {!present && <span className="schema-absent">{`not in v${version}`}</span>}
            </button>
          )
        })}
      </div>
      {!schema.own && (
        <p className="schema-note">The fields and versions come from Kafka. Wirescope adds its own “about” texts.</p>
      )}
    </section>
  )
}

/** Whether a line starts a field, as opposed to opening or closing a list of fields. */
const isField = (text: string, path: readonly string[] | null): boolean =>
  path !== null && text.trimStart().startsWith('{')

/** A property with the punctuation after it. A field's values are strings, numbers and booleans. */
const PROPERTY = /("\w+": )("(?:[^"\\]|\\.)*"|[^\s,]+)(,| \},?)/g

/** Renders a field's line so that it breaks between properties. The name is bold, and "about" has a line of its own. */
function LineText({ text }: { readonly text: string }) {
  return [...text.matchAll(PROPERTY)].map(([, key, value, end], index) => (
    <Fragment key={key}>
      {index === 0 ? '{ ' : ' '}
      {key === '"about": ' ? (
        <>
          <br />
          <span className="schema-about">
            {key}
            {value}
          </span>
          {end}
        </>
      ) : (
        <span className="schema-property" translate="no">
          {key}
          {key === '"name": ' ? <b>{value}</b> : value}
          {end}
        </span>
      )}
    </Fragment>
  ))
}

/** Counts the fields of a message over all versions, including those of its structs. */
function fieldCount(schema: MessageSchema): number {
  const count = (fields: readonly FieldSchema[] | undefined): number =>
    (fields ?? []).reduce((sum, field) => sum + 1 + count(field.fields), 0)
  return count(schema.fields) + schema.commonStructs.reduce((sum, struct) => sum + count(struct.fields), 0)
}
