/** Above the bytes: the schema that keys and values lack, or what is wrong with them. */
import { type ReactNode, useEffect, useState } from 'react'
import { useStore } from 'zustand'
import {
  bySeverity,
  describeProblem,
  encodeFrame,
  findKafkaJsonFits,
  isValueProblem,
  type Problem,
  type ProblemCode,
  UNRECOGNISED_FORMAT,
  utf8Decode,
  visibleText,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { listLayouts, listSchemaUses, schemaStore, showSchemaDialog } from '../../document/schema-store.ts'
import { selectionStore } from '../../document/selection.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { Button } from '../../ui/button.tsx'
import '../problem-list.css'

const MAX_NOTES = 2
const MAX_IDS = 4
/** Problems that another schema can solve. */
const SCHEMA_CODES: readonly ProblemCode[] = [
  'schema-missing',
  'schema-ambiguous',
  'wrong-schema',
  'bytes-left-over',
  'unknown-fields',
  'prefix-missing',
  'prefix-not-skipped',
  'id-width',
  'wrong-message-index',
  'trailing-zeros',
]

/** Renders the notes. It also decodes the document again when the schemas change. */
export function ValueNotes() {
  const { document } = useShownBytes()
  const schemas = useStore(schemaStore, (state) => state.schemas)
  useEffect(() => document.applySchemas(), [document, schemas])
  const layout = useDocument(document, (state) => state.layout)
  const opened = useDocument(document, (state) => state.opened)
  const isUnrecognised = useDocument(document, ({ spec }) => spec.format === UNRECOGNISED_FORMAT)
  if (isUnrecognised) return <ValueOffer />
  const all = listLayouts({ layout, opened })
    .flatMap((one) => one.problems.filter(isValueProblem))
    .sort(bySeverity)
  const listTargets = () => [...new Set(listSchemaUses({ layout, opened }).map(({ target }) => target))]
  // JSON, MessagePack and containers have no schema file and need none.
  const lacksSchema =
    layout.subject.format === 'record-value' &&
    !all.some(({ severity }) => severity !== 'info') &&
    layout.tape.shapes.some(
      ({ schemaUse, carries, isGuessedSchema }) =>
        schemaUse?.files.length === 0 && (carries === undefined || isGuessedSchema === true),
    )
  const missing = all.find(({ code }) => code === 'schema-missing')
  const problems = lacksSchema ? all.filter((problem) => problem !== missing) : all
  return (
    <>
      {lacksSchema && (
        <SchemaDrop
          title={missing ? `No schema for id ${missing.actual}.` : 'No schema for these bytes.'}
          hasTriedSome={(missing ? schemas.unbound : schemas.all).length > 0}
          onAdd={() => showSchemaDialog(listTargets())}
        />
      )}
      {problems.length > 0 && (
        <ProblemList problems={problems} onChoose={lacksSchema ? undefined : () => showSchemaDialog(listTargets())} />
      )}
    </>
  )
}

/** For bytes that are not recognised. Adding a schema makes the page decode them again. */
export function ValueOffer() {
  const { document } = useShownBytes()
  return (
    <SchemaDrop
      title="If these bytes are a record's key or value, add their schema."
      onAdd={() => showSchemaDialog([])}
    >
      <Button variant="line" onClick={() => document.amend({ spec: { format: 'reading:record-value' } })}>
        Decode as key or value
      </Button>
    </SchemaDrop>
  )
}

/** A drop zone for a missing schema. It is only a hint: the whole page accepts a dropped file. */
function SchemaDrop({
  title,
  hasTriedSome = false,
  onAdd,
  children,
}: {
  readonly title: string
  readonly hasTriedSome?: boolean
  readonly onAdd: () => void
  readonly children?: ReactNode
}) {
  const [isOver, setOver] = useState(false)
  const leave = (): void => setOver(false)
  return (
    <div
      className={isOver ? 'schema-drop is-over' : 'schema-drop'}
      role="group"
      aria-label="Missing schema"
      onDragOver={() => setOver(true)}
      onDragLeave={leave}
      onDrop={leave}
    >
      <p>
        <b>{title}</b>{' '}
        <span>{`${hasTriedSome ? 'None of your schemas fits. ' : ''}Drop the .avsc or .proto file here, or paste it.`}</span>
      </p>
      <Button variant="line" aria-haspopup="dialog" onClick={onAdd}>
        Add schema
      </Button>
      {children}
    </div>
  )
}

function ProblemList({
  problems,
  onChoose,
}: {
  readonly problems: readonly Problem[]
  readonly onChoose: (() => void) | undefined
}) {
  const { document } = useShownBytes()
  const codes = [...new Set(problems.map(({ code }) => code))].slice(0, MAX_NOTES)
  return (
    <ul className="problems" aria-label="Problems of keys and values">
      {codes.map((code, i) => {
        const same = problems.filter((problem) => problem.code === code)
        return (
          <li key={code} className={same[0]!.severity === 'info' ? undefined : 'is-bad'}>
            <button
              type="button"
              onClick={() => selectionStore.getState().select(document.id, same[0]!.path, 'inspector')}
            >
              {visibleText(describeAll(same))}
            </button>
            {code === 'kafka-json' && (
              <Button variant="line" onClick={() => encodeJson(document)}>
                Encode as frame
              </Button>
            )}
            {i === 0 && onChoose && SCHEMA_CODES.includes(code) && (
              <Button variant="line" aria-haspopup="dialog" onClick={onChoose}>
                {code === 'schema-missing' ? 'Add schema' : 'Choose schema'}
              </Button>
            )}
          </li>
        )
      })}
    </ul>
  )
}

/** Replaces Kafka JSON with the frame that it describes. */
function encodeJson(document: ByteDocument): void {
  const [fit] = findKafkaJsonFits(utf8Decode(document.store.getState().bytes))
  if (!fit) return
  const { side, apiKey, version } = fit
  document.amend({ bytes: encodeFrame(fit), spec: { format: 'size+header+body', side, apiKey, version } })
}

/** Problems with the same code, in one sentence. */
function describeAll(problems: readonly Problem[]): string {
  const first = problems[0]!
  if (first.code === 'schema-missing') {
    const ids = [...new Set(problems.map(({ actual }) => actual))]
    return `No schema for id ${ids.slice(0, MAX_IDS).join(', ')}${ids.length > MAX_IDS ? ' and others' : ''}. Drop or paste its .avsc or .proto file.`
  }
  const subject = /\w+\[\d+\]\.(?:key|value)/.exec(first.path)?.[0] ?? 'The value'
  return `${subject}${problems.length > 1 ? `, like ${problems.length - 1} more,` : ''} ${describeProblem(first)}.`
}
