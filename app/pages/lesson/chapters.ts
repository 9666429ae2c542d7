/** All chapters and figures of the course. */
import { decodeAs, encodeFrame, type Value } from '../../../codec/index.ts'
import { ASSIGNMENT } from './chapters/assignment.ts'
import { BATCH } from './chapters/batch.ts'
import { CLASSIC } from './chapters/classic.ts'
import { COMPRESSION } from './chapters/compression.ts'
import { HEADERS } from './chapters/headers.ts'
import { MARKER } from './chapters/marker.ts'
import { TAGS } from './chapters/tags.ts'
import { VERSIONS } from './chapters/versions.ts'
import type { Chapter } from './chapters/chapter.ts'
import { PING_FIGURE } from './connection-text.ts'
import type { Figure } from './figure/figure.ts'
import { findExchange, type RecordedExchange, type RecordedFrame } from './recording.ts'

export const CHAPTERS: readonly Chapter[] = [VERSIONS, CLASSIC, TAGS, HEADERS, BATCH, COMPRESSION, ASSIGNMENT, MARKER]

/** The figures that show frames. The others are calculators. */
export const FIGURES: readonly Figure[] = [
  PING_FIGURE,
  ...CHAPTERS.flatMap(({ ideas }) => ideas.map(({ figure }) => figure)).filter((figure) => 'rows' in figure),
]

/** Re-encodes a request in another version, with the same header and an empty body, as ApiVersions v0 has. */
function inVersion(request: RecordedFrame, version: number): RecordedFrame {
  const spec = { ...request.spec, version }
  const layout = decodeAs(request.bytes, request.spec)
  const valueOf = (field: string): Value | null => layout.value(layout.row(`header.${field}`)) ?? null
  const header = { correlationId: valueOf('correlationId'), clientId: valueOf('clientId') }
  return { ...request, spec, bytes: encodeFrame({ ...spec, header, body: {} }) }
}

/** The whole frame of a chapter, and what its link opens: a request and its response in one version. */
export function chapterFrame({ exchange: name, side, responseVersion }: Chapter): {
  readonly frame: RecordedFrame
  readonly opened: RecordedExchange
} {
  const exchange = findExchange(name)
  const recorded = exchange[side]
  if (responseVersion === undefined) return { frame: recorded, opened: exchange }
  const frame = { ...recorded, spec: { ...recorded.spec, version: responseVersion } }
  return { frame, opened: { request: inVersion(exchange.request, responseVersion), response: frame } }
}
