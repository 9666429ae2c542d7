/** What a document is made from: bytes, how they are decoded, and the formats that the user chose for nested bytes. */
import {
  decodeAs,
  KnownSecrets,
  openedAs,
  openValues,
  sameBytes,
  sameSpec,
  type SecretMark,
  toMark,
  type FrameSpec,
  type Layout,
  type PrintedPart,
  type VersionStep,
} from '../../codec/index.ts'
import type { KnownTopics } from '../workers/paste-types.ts'
import { schemaStore } from './schema-store.ts'

/** Nested formats chosen by hand, by path. */
export type Formats = ReadonlyMap<string, string>

export const NO_FORMATS: Formats = new Map()

/** The formats with another one at `path`, or with none; the same map if nothing changes. */
export function withFormat(formats: Formats, path: string, name: string | undefined): Formats {
  if (formats.get(path) === name) return formats
  const changed = new Map(formats)
  if (name === undefined) changed.delete(path)
  else changed.set(path, name)
  return changed
}

/**
 * The formats that identify a frame's secrets: the topic in the folder name of a log segment, and what earlier frames
 * or compressed content show.
 */
export function formatsOf({
  spec,
  marks = [],
}: {
  readonly spec: FrameSpec
  readonly marks?: readonly SecretMark[]
}): Formats {
  const formats = new Map<string, string>(marks)
  if ('topic' in spec) formats.set('', `topic:${String(spec.topic)}`)
  return formats.size === 0 ? NO_FORMATS : formats
}

/** The source for a broker's response to `request`, whose secrets the response can repeat. */
export function sourceOfResponse(
  request: Uint8Array,
  { bytes, spec }: Omit<DocumentSource, 'formats'>,
): DocumentSource {
  const secrets = new KnownSecrets()
  secrets.learn(decodeAs(request, { format: 'size+header+body', side: 'request' }))
  const marks = secrets.findEchoes(decodeAs(bytes, spec)).map(toMark)
  return { bytes, spec, formats: formatsOf({ spec, marks }) }
}

/** Everything that is needed to show a document again. */
export interface DocumentSource {
  readonly bytes: Uint8Array
  /** How the bytes are decoded. */
  readonly spec: FrameSpec
  readonly formats: Formats
  /** What the frame was before the user edited it; absent if it has not been edited since it was last replaced. */
  readonly unedited?: Pick<DocumentSource, 'bytes' | 'spec'> | undefined
  /** The paths of the values that the user has typed since then. */
  readonly typed?: readonly string[] | undefined
  /** The version steps that led to it, the oldest first. Their frames have the values that this version lacks. */
  readonly steps?: readonly VersionStep[] | undefined
  /** Set if it comes from a record or a link in which asterisks had replaced secrets: their lengths, where known. */
  readonly maskedLengths?: readonly number[] | undefined
  /** Only on its way to another page: the names of topic ids, as its own page knew them. */
  readonly topicNames?: KnownTopics['names'] | undefined
}

/** With every property, so that it can take the place of another source in a store. */
export function toSource(source: DocumentSource): DocumentSource {
  const { bytes, spec, formats, unedited, typed, steps, maskedLengths } = source
  return { bytes, spec, formats, unedited, typed, steps, maskedLengths }
}

export const isSameSource = (a: DocumentSource, b: DocumentSource): boolean =>
  sameBytes(a.bytes, b.bytes) &&
  a.formats === b.formats &&
  sameSpec(a.spec, b.spec) &&
  a.steps === b.steps &&
  !a.unedited === !b.unedited

/** Whether a frame has values in its version steps that it does not show. */
export const hidesValues = ({ steps }: Pick<DocumentSource, 'steps'>): boolean =>
  (steps?.at(-1)?.to.dropped.length ?? 0) > 0

/** `after` as an edit of `before`. A frame that is edited back to what it was counts as unedited again. */
export function markEdited(before: DocumentSource, after: DocumentSource): DocumentSource {
  if (after.steps === before.steps && sameBytes(after.bytes, before.bytes))
    return { ...after, unedited: before.unedited }
  const { unedited = { bytes: before.bytes, spec: before.spec } } = before
  const isBack = sameBytes(after.bytes, unedited.bytes) && !hidesValues(after)
  return { ...after, unedited: isBack ? undefined : unedited }
}

/** The most rows for decoded keys and values. Every keystroke decodes them again. */
const MAX_VALUE_ROWS = 2 ** 20

/** Decodes a source, including its nested formats and its record keys and values. */
export function layoutOf(
  { bytes, spec, formats }: DocumentSource,
  { names: topicNames, precedents }: Partial<KnownTopics> = {},
  printed?: PrintedPart,
): Layout {
  const layout = decodeAs(bytes, spec)
  const options = { schemas: schemaStore.getState().schemas, topicNames, precedents, printed, maxRows: MAX_VALUE_ROWS }
  return openValues(formats.size === 0 ? layout : openedAs(layout, formats), options)
}
