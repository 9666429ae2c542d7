/** What a document is made from: bytes, how they are read, and the formats that somebody chose for bytes inside. */
import { decodeAs, openedAs, openValues, type FrameSpec, type Layout, type PrintedPart } from '../../codec/index.ts'
import { schemaStore } from './schema-store.ts'

/** Nested formats chosen by hand, by path. */
export type Formats = ReadonlyMap<string, string>

export const NO_FORMATS: Formats = new Map()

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
