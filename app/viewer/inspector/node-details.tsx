/** The other columns of the inspector: how the bytes become the value, which versions have the field, and what it means. */
import { useMemo } from 'react'
import { type Layout, type NodeShape, secretsIn } from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { useView } from '../../ui/view-store.ts'
import { prefixRow } from '../grid/leaves.ts'
import { derivation, type DerivationStep } from './derivation.ts'
import { NodeMeaning } from './node-meaning.tsx'
import { fieldHistory, spanVersions } from './field-history.ts'
import { KipText } from '../../text/kip-text.tsx'
import { schemaLocation } from '../../text/schema-location.ts'

/** Which record formats have a row that is not a field of a schema; undefined for rows outside of records. */
export function recordFormat({ words, role }: NodeShape): string | undefined {
  if (words === undefined || role === 'opaque' || role === 'root') return undefined
  if (words === 'message.timestamp') return 'Message format v1 added this field in Kafka 0.10 (KIP-32).'
  if (words.startsWith('message.'))
    return 'Message formats v0 and v1 have this field. They were used before Kafka 0.11.'
  if (/^(batch|record)(\.|$)|^header\.(?!re)/.test(words))
    return 'Record batches (magic 2) have this field. They came with Kafka 0.11 (KIP-98).'
  return undefined
}

/**
 * A line of all versions with the current one marked, and a description of each span. Nothing for rows outside a
 * schema.
 */
function NodeVersions({ layout, row }: { readonly layout: Layout; readonly row: number }) {
  const { schema, version } = schemaLocation(layout, row)
  const shape = layout.shape(row)
  const { field } = shape
  const spans = useMemo(
    () => (field === undefined || schema === undefined ? [] : fieldHistory(field.schema, schema)),
    [field, schema],
  )
  const format = field === undefined ? recordFormat(shape) : undefined
  if (spans.length === 0)
    return format === undefined ? null : (
      <section className="node-versions">
        <h3 className="visually-hidden">Versions</h3>
        <p>
          <KipText text={format} />
        </p>
      </section>
    )
  const own = schema === layout.subject.schema
  return (
    <section className="node-versions">
      <h3 className="visually-hidden">{own ? 'Versions' : `Versions of ${schema?.name ?? ''}`}</h3>
      <ol className="version-line" aria-hidden="true">
        {spans.flatMap(({ from, to, kind }) =>
          Array.from({ length: to - from + 1 }, (_, i) => (
            <li key={from + i} className={`in-${kind}${from + i === version ? ' now' : ''}`}>
              {from + i}
            </li>
          )),
        )}
      </ol>
      <ul className="version-spans">
        {spans.map((span) => (
          <Phrase as="li" key={span.from} className={`in-${span.kind}`}>
            <i />
            {spanVersions(span)}, {span.description}
          </Phrase>
        ))}
      </ul>
    </section>
  )
}

interface NodeProps {
  readonly layout: Layout
  readonly row: number
}

/** The columns for derivation, meaning and versions. An empty one is left out. */
export function NodeDetails({
  decompressed,
  ...props
}: NodeProps & { readonly decompressed?: Uint8Array | undefined }) {
  const secretsShown = useView((view) => view.secretsShown)
  const masked = !secretsShown && secretsIn(props.layout, props.row).length > 0
  return (
    <>
      <Derivation {...props} masked={masked} decompressed={decompressed} />
      <NodeMeaning {...props} masked={masked} />
      <NodeVersions {...props} />
    </>
  )
}

interface DerivationProps extends NodeProps {
  readonly masked: boolean
  readonly decompressed: Uint8Array | undefined
}

function Derivation({ layout, row, masked, decompressed }: DerivationProps) {
  const prefix = prefixRow(layout, row)
  const own = derivation(layout, row, masked, decompressed).steps
  // The length prefix has steps of its own, which replace the content's step "Length".
  const steps =
    prefix < 0 ? own : [...derivation(layout, prefix).steps, ...own.filter(({ about }) => about !== 'Length')]
  if (steps.length === 0) return null
  const whole = ['none', 'struct'].includes(layout.shape(row).code)
  return (
    <section className="node-steps">
      <h3 className="visually-hidden">{whole ? 'Parts' : 'Encoding'}</h3>
      <StepList steps={steps} />
    </section>
  )
}

export function StepList({ steps }: { readonly steps: readonly DerivationStep[] }) {
  return (
    <ol>
      {steps.map(({ about, isHex, text }, i) => (
        <Phrase as="li" key={i}>
          {isHex ? <code>{about}</code> : <b translate="no">{about}</b>} {text}{' '}
        </Phrase>
      ))}
    </ol>
  )
}
