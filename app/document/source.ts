/** What a document is made from: bytes, how they are read, and the formats that somebody chose for bytes inside. */
import { decodeAs, openedAs, type FrameSpec, type Layout } from '../../codec/index.ts'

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

/** The rows over the bytes of a source, with its nested formats open. */
export function layoutOf({ bytes, spec, formats }: Source): Layout {
  const layout = decodeAs(bytes, spec)
  return formats.size === 0 ? layout : openedAs(layout, formats)
}
