/** What a row is for, what its value means, and the same bytes read as other types. */
import { Suspense, useMemo } from 'react'
import {
  base64UrlEncode,
  type Layout,
  quotedText,
  readUvarint,
  unzigzag32,
  type ValueCode,
  explainValue,
} from '../../../codec/index.ts'
import { KipText } from '../../text/kip-text.tsx'
import { useDescriptions } from '../../text/use-descriptions.ts'
import { describeNode } from '../../text/schema-location.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'

/** One other way to read the bytes. */
interface OtherType {
  readonly type: string
  readonly text: string
}

/** Types whose value the inspector shows as text already. */
const SHOWN_AS_TEXT: ReadonlySet<ValueCode> = new Set([
  'string',
  'compactString',
  'bytes',
  'compactBytes',
  'rawBytes',
  'rawText',
])
const MIN_PLAUSIBLE_TIME = Date.UTC(2001, 0)
const MAX_PLAUSIBLE_TIME = Date.UTC(2101, 0)

/** A node's first bytes as up to `maxCount` other types, which often shows where a client went wrong. */
export function otherTypes(bytes: Uint8Array, code: ValueCode, maxCount = 4): OtherType[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const size = bytes.length
  const found: OtherType[] = []
  const add = (type: string, text: string): void => {
    if (found.length < maxCount && type !== code) found.push({ type, text })
  }
  if (size === 0) return found
  if (size >= 8) {
    const whole = view.getBigInt64(0)
    if (whole > MIN_PLAUSIBLE_TIME && whole < MAX_PLAUSIBLE_TIME)
      found.push({
        type: 'time',
        text: new Date(Number(whole)).toISOString().replace('T', ' ').replace('Z', ' UTC'),
      })
  }
  if (size === 1) add('int8', String(view.getInt8(0)))
  if (size === 2) add('int16', String(view.getInt16(0)))
  if (size >= 4) add('int32', String(view.getInt32(0)))
  if (size >= 8) add('int64', String(view.getBigInt64(0)))
  const varint = readUvarint(bytes)
  if (varint !== undefined) {
    add('uvarint', String(varint))
    if (size <= 5) add('varint', String(unzigzag32(varint)))
  }
  if (size === 8) add('float64', String(view.getFloat64(0)))
  if (size === 16 && code !== 'uuid') add('uuid', base64UrlEncode(bytes))
  const text = asText(bytes.subarray(0, 40))
  if (text !== null && !SHOWN_AS_TEXT.has(code)) add('text', quotedText(text) + (size > 40 ? '…' : ''))
  return found
}

const asText = (bytes: Uint8Array): string | null =>
  bytes.every((byte) => byte >= 0x20 && byte < 0x7f) ? String.fromCharCode(...bytes) : null

/** The link to a story is optional, so a failure to load it is not reported. */
const ExplainedIn = lazyPart(
  async () => (await import('../../text/explained-in.tsx')).ExplainedIn,
  '',
  () => null,
)
/** Matches error names other than NONE, which most responses have. */
const ERROR_NAME = /^[A-Z]+_[A-Z_]+$/

interface NodeMeaningProps {
  readonly layout: Layout
  readonly row: number
  /** Whether the bytes are a secret that is not shown. */
  readonly masked: boolean
}

interface Meaning {
  readonly description: string | undefined
  readonly value: ReturnType<typeof explainValue>
}

/** The description of a row and the meaning of its value. Both are undefined until the descriptions have loaded. */
export function useMeaning(layout: Layout, row: number, masked: boolean): Meaning {
  const descriptions = useDescriptions()
  // The derivation has already spelt out checksums, attributes, compression and deltas.
  const isDerived = /\.(crc|attributes|compressed|\w*[oO]ffsetDelta)$/.test(layout.shape(row).words ?? '')
  return {
    description: descriptions === null ? undefined : describeNode(layout, row, descriptions),
    value: descriptions === null || masked || isDerived ? undefined : explainValue(layout, row),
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

/** The column with a row's meaning and its bytes as other types. It renders nothing if both are empty. */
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
  // Do not show the same time twice.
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
