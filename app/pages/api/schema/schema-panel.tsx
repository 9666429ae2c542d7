/** The message schema of one side as Kafka's JSON, in place of the tree. */
import { getMessage, type FieldSchema, type MessageSchema, type Side } from '../../../../codec/index.ts'
import { useFocusAfter } from '../../../ui/use-focus-after.ts'
import { useExchange } from '../exchange.ts'
import { SchemaSource } from './schema-source.tsx'
import './schema-panel.css'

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
