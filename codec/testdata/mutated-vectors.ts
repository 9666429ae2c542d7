/** Frames that Kafka wrote, and mistakes that programmers make when they write one. For tests only. */
import { spliced } from '../bytes/byte-arrays.ts'
import { uvarintAt, uvarintBytes, uvarintSize } from '../bytes/varint.ts'
import { int32Bytes } from '../diagnose/hypotheses/change-bytes.ts'
import type { Site, SiteKind } from './sites.ts'
import { sitesOf } from './sites.ts'
import { decodePlainFrame } from '../frame/decode-frame.ts'
import type { FrameSpec, Layout, Side, Splice } from '../index.ts'
import { listApis } from '../index.ts'
import type { Vector } from './fixtures.ts'
import { bytesOf, messageVectors, nameOf } from './fixtures.ts'

/** A frame as Kafka wrote it. */
export interface Subject {
  readonly name: string
  readonly bytes: Uint8Array
  readonly layout: Layout
  readonly spec: FrameSpec & { readonly side: Side; readonly apiKey: number; readonly version: number }
  readonly headerVersion: number
}

const NOTHING = new Uint8Array(0)
/** Only every nth vector is used; all of them would take minutes. */
const EVERY = 43

const apiOf = (message: string) =>
  listApis().find(({ request, response }) => request === message || response === message)

function subjectOf(vector: Vector): Subject {
  const bytes = bytesOf(vector.frame ?? '')
  const side = vector.type as Side
  const apiKey = apiOf(vector.message)?.apiKey ?? -1
  const spec = { format: 'size+header+body' as const, side, apiKey, version: vector.version }
  const layout = decodePlainFrame(bytes, spec)
  return { name: nameOf(vector), bytes, layout, spec, headerVersion: vector.headerVersion ?? 0 }
}

export const mutatedSubjects: readonly Subject[] = messageVectors()
  .filter(({ frame }) => frame !== undefined)
  .filter((_, i) => i % EVERY === 0)
  .map(subjectOf)

/** The frame after replacements, with its size corrected. */
function mutated(bytes: Uint8Array, ...changes: Splice[]): Uint8Array {
  const made = spliced(bytes, changes)
  return spliced(made, [{ start: 0, end: 4, bytes: int32Bytes(made.length - 4) }])
}

const withSizeOf = (bytes: Uint8Array, size: Uint8Array): Uint8Array =>
  spliced(bytes, [{ start: 0, end: 4, bytes: size }])

/** One of the sites of a kind, a different one for each frame. */
function pickSite({ layout, bytes }: Subject, kind: SiteKind, filter: (site: Site) => boolean): Site | undefined {
  const sites = sitesOf(layout).filter((site) => site.kind === kind && filter(site))
  return sites[bytes.length % Math.max(1, sites.length)]
}

const emptyTags = (subject: Subject): Site | undefined =>
  pickSite(subject, 'tags', ({ offset }) => subject.bytes[offset] === 0)

/** The offset after the fields that every header of a side has. */
const headerFieldsEnd = ({ layout, spec }: Subject): number =>
  layout.end(layout.row(spec.side === 'request' ? 'header.clientId' : 'header.correlationId'))

export const MISTAKES: Readonly<Record<string, (subject: Subject) => Uint8Array | undefined>> = {
  'a tag buffer removed': (subject) => {
    const at = emptyTags(subject)?.offset
    return at === undefined ? at : mutated(subject.bytes, { start: at, end: at + 1, bytes: NOTHING })
  },
  'a tag buffer removed, and the size left as it was': (subject) => {
    const at = emptyTags(subject)?.offset
    return at === undefined ? at : spliced(subject.bytes, [{ start: at, end: at + 1, bytes: NOTHING }])
  },
  'a tag buffer inserted beside another': (subject) => {
    const at = emptyTags(subject)?.offset
    return at === undefined ? at : mutated(subject.bytes, { start: at, end: at, bytes: Uint8Array.of(0) })
  },
  'a tag buffer at the end where none is expected': ({ bytes, layout }) =>
    sitesOf(layout).some(({ kind }) => kind === 'tags')
      ? undefined
      : mutated(bytes, { start: bytes.length, end: bytes.length, bytes: Uint8Array.of(0) }),
  'a compact length without the plus one': (subject) => {
    const { bytes } = subject
    const at = pickSite(subject, 'compact', ({ offset }) => bytes[offset]! > 0)?.offset
    if (at === undefined) return undefined
    const raw = uvarintAt(bytes, at)
    return mutated(bytes, { start: at, end: at + uvarintSize(raw), bytes: uvarintBytes(raw - 1) })
  },
  'a size that counts itself': ({ bytes }) => withSizeOf(bytes, int32Bytes(bytes.length)),
  'a size that is four too small': ({ bytes }) => withSizeOf(bytes, int32Bytes(bytes.length - 8)),
  'a size in little-endian order': ({ bytes }) => withSizeOf(bytes, int32Bytes(bytes.length - 4).reverse()),
  'no size': ({ bytes }) => bytes.slice(4),
  'the other header version': (subject) => {
    const { bytes, spec, headerVersion } = subject
    if (spec.side === 'request' && headerVersion === 0) return undefined
    const at = headerFieldsEnd(subject)
    const tagged = headerVersion >= (spec.side === 'request' ? 2 : 1)
    return tagged
      ? mutated(bytes, { start: at, end: at + 1, bytes: NOTHING })
      : mutated(bytes, { start: at, end: at, bytes: Uint8Array.of(0) })
  },
}