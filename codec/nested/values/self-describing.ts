/** Keys and values that need no schema: MessagePack, Avro container files, and the windowed keys of Kafka Streams. */
import { hexEncode } from '../../bytes/hex.ts'
import { int32At, int64At, isRecentTime } from '../../bytes/numbers.ts'
import { topicFormats } from '../field-formats.ts'
import type { NestedFormat } from '../nested-format.ts'
import { encodeTextWithout, note, shapeOn, undecodedShape } from '../row-helpers.ts'
import { addContainerRows, containerToJson, isAvroContainer, readContainer } from '../avro/container.ts'
import { findSuffix, type SuffixKind } from './damage.ts'
import { decodePlainText } from './json.ts'
import { MSGPACK_TYPE, startsLikeMsgpackMap } from './msgpack.ts'
import type { ResolvedValue } from './resolve.ts'
import { addSuffixRows } from './suffix-rows.ts'
import { type DecodeResult, ValueError, type ValueType } from './types.ts'

function attempt<T>(read: () => T): T | ValueError {
  try {
    return read()
  } catch (error) {
    if (error instanceof ValueError) return error
    throw error
  }
}

/** Guesses this type if the bytes decode to their end, or up to a known suffix. */
function resolveAs(type: ValueType, bytes: Uint8Array): ResolvedValue | undefined {
  const result = attempt(() => type.decode(bytes, 0))
  if (result instanceof ValueError) return undefined
  const suffix = findSuffix(bytes, result.end)
  if (result.end < bytes.length && !suffix) return undefined
  return { format: type.kind, text: result.json, type, match: 'fits', suffix }
}

export const resolveMsgpack = (bytes: Uint8Array): ResolvedValue | undefined =>
  startsLikeMsgpackMap(bytes) ? resolveAs(MSGPACK_TYPE, bytes) : undefined

const CONTAINER_TYPE: ValueType = {
  kind: 'avro',
  name: 'container file',
  files: [],
  // Compressed blocks have rows of their own, which report their problems.
  decode: (bytes, start) => {
    if (!isAvroContainer(bytes, start)) throw new ValueError(start, 'it does not start with "Obj" 01')
    return { json: '', end: readContainer(bytes, start, bytes.length).end }
  },
  addRows: addContainerRows,
}

interface ResolvedContainer extends ResolvedValue {
  /** Why its records cannot be read. */
  readonly error?: ValueError
  readonly schemaWarning?: string | undefined
}

/** The records of the container at `start`. */
export function resolveContainer(bytes: Uint8Array, start: number): ResolvedContainer {
  const container = attempt(() => readContainer(bytes, start, bytes.length))
  if (container instanceof ValueError) return { format: 'bytes', error: container }
  const suffix = findSuffix(bytes, container.end)
  if (container.end < bytes.length && !suffix)
    return { format: 'bytes', error: new ValueError(container.end, 'the bytes end inside a block') }
  const text = attempt(() => containerToJson(bytes, container))
  const value = { type: CONTAINER_TYPE, prefix: { end: start }, suffix, schemaWarning: container.warning }
  if (text instanceof ValueError) return { ...value, format: 'bytes', error: text }
  return { ...value, format: text === undefined ? 'bytes' : 'avro', text }
}

/** The key's own bytes, then `size` bytes of times. There is no marker, so it is read from the end. */
function defineWindowedKey(name: string, kind: SuffixKind, size: number): ValueType {
  const decode = (bytes: Uint8Array, start: number): DecodeResult => {
    const at = bytes.length - size
    if (at < start) throw new ValueError(start, `its window alone takes ${size} bytes`)
    const own = bytes.subarray(start, at)
    const [key, first] = [decodePlainText(own) ?? `0x${hexEncode(own)}`, int64At(bytes, at)]
    const window =
      kind === 'session'
        ? { windowStart: int64At(bytes, at + 8), windowEnd: first }
        : { windowStart: first, sequence: kind === 'window' ? undefined : int32At(bytes, at + 8) }
    return { json: JSON.stringify({ key, ...window }), end: bytes.length }
  }
  const addRows: ValueType['addRows'] = (tape, start, end, region) => {
    const isText = decodePlainText(tape.bytes.subarray(start, end - size)) !== undefined
    const shape = shapeOn(tape, `windowed key ${region} ${String(isText)}`, () => ({
      ...({ name: 'key', region, role: 'field', words: 'suffix.key' } as const),
      ...(isText
        ? { type: 'text', code: 'rawText', encode: encodeTextWithout('key') }
        : { type: 'bytes', code: 'rawBytes' }),
    }))
    tape.leaf(shape, start, end - size)
    addSuffixRows(tape, 0, end, { kind, start: end - size })
  }
  return { kind: 'streams', name, files: [], decode, addRows }
}

const WINDOW_KEY = defineWindowedKey('window key', 'window', 8)
const WINDOW_STORE_KEY = defineWindowedKey('window store key', 'window-sequence', 12)
const SESSION_KEY = defineWindowedKey('session key', 'session', 16)

/** The type of a store's key whose last bytes are plausible times. */
export function findStoreKeyType(bytes: Uint8Array, start = 0, end = bytes.length): ValueType | undefined {
  const timeAt = (size: number): number => (end - size > start ? int64At(bytes, end - size) : 0)
  if (isRecentTime(timeAt(16)) && isRecentTime(timeAt(8)) && timeAt(8) <= timeAt(16)) return SESSION_KEY
  return isRecentTime(timeAt(12)) && int32At(bytes, end - 4) >= 0 ? WINDOW_STORE_KEY : undefined
}

const isChangelog = (topic: string | undefined): boolean => topic?.endsWith('-changelog') === true

/** Whether the name of a topic says something about its keys or values. */
export const hasOwnFormats = (topic: string | undefined): boolean =>
  isChangelog(topic) || topicFormats(topic) !== undefined

/** Only in changelog topics: elsewhere, an application's own key can end with a time too. */
export function resolveStoreKey(bytes: Uint8Array, topic: string | undefined): ResolvedValue | undefined {
  const type = isChangelog(topic) ? findStoreKeyType(bytes) : undefined
  return type && resolveAs(type, bytes)
}

/** An Integer or Long in front of the window starts with a zero byte, as a registry prefix does. */
export function resolveNumericStoreKey(bytes: Uint8Array, topic: string | undefined): ResolvedValue | undefined {
  const key = resolveStoreKey(bytes, topic)
  const ownSize = bytes.length - (key?.type === SESSION_KEY ? 16 : 12)
  return ownSize === 4 || ownSize === 8 ? key : undefined
}

function toFormat(name: string, label: string, type: ValueType, fits: NestedFormat['fits']): NestedFormat {
  const read: NestedFormat['read'] = (tape, start, end, region) => {
    const result = attempt(() => type.decode(tape.bytes.subarray(0, end), start))
    const at = result instanceof ValueError ? start : result.end
    if (result instanceof ValueError) note(tape, 'invalid-value', result.offset, end, label, result.message)
    else {
      type.addRows(tape, start, at, region)
      if (at < end) note(tape, 'trailing-bytes', at, end, 0, end - at)
    }
    if (at < end) tape.leaf(tape.use([undecodedShape(region)]), at, end)
    return { label }
  }
  return { name, label, group: 'plain', fits, read }
}

/** The same types as formats that the user can choose. */
export const SELF_DESCRIBING: readonly NestedFormat[] = [
  toFormat('msgpack', 'MessagePack', MSGPACK_TYPE, (bytes) => resolveMsgpack(bytes) !== undefined),
  toFormat('avro-container', 'Avro container file', CONTAINER_TYPE, (bytes) => isAvroContainer(bytes, 0)),
  toFormat(
    'streams-window-key',
    'Streams window key',
    WINDOW_KEY,
    (bytes) => bytes.length > 8 && isRecentTime(int64At(bytes, bytes.length - 8)),
  ),
  toFormat(
    'streams-window-store-key',
    'Streams window store key',
    WINDOW_STORE_KEY,
    (bytes) => findStoreKeyType(bytes) === WINDOW_STORE_KEY,
  ),
  toFormat(
    'streams-session-key',
    'Streams session key',
    SESSION_KEY,
    (bytes) => findStoreKeyType(bytes) === SESSION_KEY,
  ),
]
