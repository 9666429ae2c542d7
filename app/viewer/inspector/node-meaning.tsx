/** What a row is for, what its value means, and the same bytes read as other types. */
import { Suspense, useMemo } from 'react'
import { type Layout, valueWords } from '../../../codec/index.ts'
import { KipText } from '../../text/kip-text.tsx'
import { useWords } from '../../text/use-words.ts'
import { describeNode } from '../../text/node-place.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { otherTypes } from './other-types.ts'

/** The meaning is complete without it, so a failure to load it is not reported. */
const ExplainedIn = lazyPart(
  async () => (await import('../../text/explained-in.tsx')).ExplainedIn,
  '',
  () => null,
)
/** Not NONE, which most responses have. */
const ERROR_NAME = /^[A-Z]+_[A-Z_]+$/

interface NodeMeaningProps {
  readonly layout: Layout
  readonly row: number
  /** Whether the bytes are a secret that is not shown. */
  readonly masked: boolean
}

interface Meaning {
  readonly description: string | undefined
  readonly value: ReturnType<typeof valueWords>
}

/** Nothing until the descriptions have arrived. */
export function useMeaning(layout: Layout, row: number, masked: boolean): Meaning {
  const words = useWords()
  // The derivation has already spelt out checksums, attributes, compression and deltas.
  const isDerived = /\.(crc|attributes|compressed|\w*[oO]ffsetDelta)$/.test(layout.shape(row).words ?? '')
  return {
    description: words === null ? undefined : describeNode(layout, row, words),
    value: words === null || masked || isDerived ? undefined : valueWords(layout, row),
  }
}

/** What the value means, then what the field is for. */
export function MeaningText({ description, value }: Meaning) {
  return (
    <>
      {value !== undefined && (
        <p>
          <b>{value.name}</b> <KipText text={value.about} />{' '}
          {ERROR_NAME.test(value.name) && (
            <Suspense>
              <ExplainedIn name={value.name} isBrief />
            </Suspense>
          )}{' '}
        </p>
      )}
      {description !== undefined && (
        <p className={value === undefined ? undefined : 'is-field'}>
          <KipText text={description} />
        </p>
      )}
    </>
  )
}

/** The last column; nothing where there is nothing to say. */
export function NodeMeaning({ layout, row, masked }: NodeMeaningProps) {
  const { description, value } = useMeaning(layout, row, masked)
  const shape = layout.shape(row)
  const others = useMemo(
    () =>
      layout.isLeaf(row) && !masked
        ? otherTypes(layout.bytes.subarray(layout.start(row), layout.end(row)), shape.code)
        : [],
    [layout, row, shape, masked],
  )
  // A time is said once.
  const dated = /\dT\d/.test(value?.name ?? '')
  const silent = description === undefined && value === undefined
  if (silent && others.length === 0) return null
  return (
    <section className="node-meaning">
      <h3 className="visually-hidden">{silent ? 'The same bytes' : 'Meaning'}</h3>
      <MeaningText description={description} value={value} />
      <dl>
        {others
          .filter(({ type }) => type !== 'time' || !dated)
          .map(({ type, text }) => (
            <div key={type}>
              <dt>as {type}</dt>
              <dd>{text}</dd>
            </div>
          ))}
      </dl>
    </section>
  )
}
