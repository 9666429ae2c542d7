/** What a document is made from: bytes, how they are read, and the formats that somebody chose for bytes inside. */
import {
  decodeAs,
  KnownSecrets,
  openedAs,
  openValues,
  SECRET_FORMAT,
  type FrameSpec,
  type Layout,
  type PrintedPart,
} from '../../codec/index.ts'
import { schemaStore } from './schema-store.ts'

/** Nested formats chosen by hand, by path. */
export type Formats = ReadonlyMap<string, string>

export const NO_FORMATS: Formats = new Map()

/** What a frame's secrets are known by: the topic in the folder name of a log segment, and the secrets of earlier frames. */
export function formatsOf({
  spec,
  echoes = [],
}: {
  readonly spec: FrameSpec
  readonly echoes?: readonly string[]
}): Formats {
  const formats = new Map(echoes.map((path) => [path, SECRET_FORMAT]))
  if ('topic' in spec) formats.set('', `topic:${String(spec.topic)}`)
  return formats.size === 0 ? NO_FORMATS : formats
}

/** A broker's response to these bytes, whose secrets it can repeat. */
export function sourceOfResponse(request: Uint8Array, { bytes, spec }: Omit<Source, 'formats'>): Source {
  const secrets = new KnownSecrets()
  secrets.learn(decodeAs(request, { format: 'size+header+body', side: 'request' }))
  const echoes = secrets.findEchoes(decodeAs(bytes, spec)).map(({ path }) => path)
  return { bytes, spec, formats: formatsOf({ spec, echoes }) }
}

/** All that has to be kept of a document to show it again. */
export interface Source {
  readonly bytes: Uint8Array
  /** How the bytes are read. */
  readonly spec: FrameSpec
  readonly formats: Formats
}

/** Every keystroke lays them out again. */
const MAX_VALUE_ROWS = 2 ** 20

/** The rows over the bytes of a source, with its nested formats, keys and values open. */
export function layoutOf(
  { bytes, spec, formats }: Source,
  topicNames?: ReadonlyMap<string, string>,
  printed?: PrintedPart,
): Layout {
  const layout = decodeAs(bytes, spec)
  const options = { schemas: schemaStore.getState().schemas, topicNames, printed, maxRows: MAX_VALUE_ROWS }
  return openValues(formats.size === 0 ? layout : openedAs(layout, formats), options)
}
