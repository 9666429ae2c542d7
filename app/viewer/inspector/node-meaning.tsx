/** What a row is for, what its value means, and bytes of unknown meaning read as numbers. */
import { Suspense, useMemo } from 'react'
import {
  base64UrlEncode,
  isCompressed,
  type Layout,
  printable,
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
import { Phrase } from '../../ui/phrase.tsx'

/** One other way to read the bytes. */
interface OtherType {
  readonly type: string
  readonly text: string
}

const MIN_PLAUSIBLE_TIME = Date.UTC(2001, 0)
const MAX_PLAUSIBLE_TIME = Date.UTC(2101, 0)

const MAX_OTHER_TYPES = 4

/** The first bytes as other types, which often shows what they are, or where a client went wrong. */
export function otherTypes(bytes: Uint8Array): OtherType[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const size = bytes.length
  const found: OtherType[] = []
  const add = (type: string, text: string): void => {
    if (found.length < MAX_OTHER_TYPES) found.push({ type, text })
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
  if (size === 16) add('uuid', base64UrlEncode(bytes))
  const text = asText(bytes.subarray(0, 40))
  if (text !== null) add('text', quotedText(text) + (size > 40 ? '…' : ''))
  return found
}

const asText = (bytes: Uint8Array): string | null =>
  bytes.every((byte) => byte >= 0x20 && byte < 0x7f) ? String.fromCharCode(...bytes) : null

const BYTES_CODES: ReadonlySet<ValueCode> = new Set(['bytes', 'compactBytes', 'rawBytes'])
/** Only the start of a value is checked for being text. */
const MAX_CHECKED_BYTES = 64

/** The content of a row that no type, format or text explains; undefined for any other row. */
function findUnknownBytes(layout: Layout, row: number): Uint8Array | undefined {
  const { role, code, startOf } = layout.shape(row)
  if (startOf) return undefined
  if (role === 'undecoded') return layout.bytes.subarray(layout.start(row), layout.end(row))
  if (!BYTES_CODES.has(code) || !layout.isLeaf(row) || role === 'padding' || isCompressed(layout, row)) return undefined
  const content = layout.content(row)
  return content && printable(content.subarray(0, MAX_CHECKED_BYTES)) === null ? content : undefined
}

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
        <Phrase as="p">
          <b translate="no">{value.name}</b> <KipText text={value.about} />{' '}
          {ERROR_NAME.test(value.name) && (
            <Phrase>
              <Suspense>
                <ExplainedIn name={value.name} isBrief />
              </Suspense>
            </Phrase>
          )}{' '}
        </Phrase>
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
  const others = useMemo(() => {
    const unknown = masked ? undefined : findUnknownBytes(layout, row)
    return unknown ? otherTypes(unknown) : []
  }, [layout, row, masked])
  const silent = description === undefined && value === undefined
  if (silent && others.length === 0) return null
  return (
    <section className="node-meaning">
      <h3 className="visually-hidden">{silent ? 'The same bytes' : 'Meaning'}</h3>
      <MeaningText description={description} value={value} />
      <dl>
        {others.map(({ type, text }) => (
          <div key={type}>
            <dt>{`as ${type}`}</dt>
            <dd translate="no">{text}</dd>
          </div>
        ))}
      </dl>
    </section>
  )
}
