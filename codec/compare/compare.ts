/** The differences between two frames as data, and where a broken frame departs from a sound one. */
import { hexDigits } from '../bytes/hex.ts'
import { int32At } from '../bytes/numbers.ts'
import type { Range } from '../bytes/range.ts'
import { diagnose } from '../diagnose/diagnose.ts'
import { decodeAs } from '../inside/decode.ts'
import { bareSpec, type FrameSpec } from '../inside/frame-spec.ts'
import { openAllCompressed } from '../inside/open-compressed.ts'
import type { Layout } from '../layout/layout.ts'
import { isIndexed } from '../layout/path.ts'
import { isBroken, type Problem } from '../layout/problem.ts'
import { findSecrets, overlaps } from '../layout/secrets.ts'
import { printable } from '../output/format-value.ts'
import { nodeValue } from '../output/shown-value.ts'
import { alignFrames, hasParts, type DifferenceKind } from './align.ts'
import { bytesOf, FrameTree, isComputed, nodeAt, type Node } from './nodes.ts'

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json }

/** docs/json-output.md describes these. Programs depend on the names. */
export interface Difference {
  /** In A, or in B for what was added. */
  readonly path: string
  /** Only if the same field has another path in B. */
  readonly pathB?: string
  readonly kind: DifferenceKind
  readonly a: Json
  readonly b: Json
  readonly incidental: boolean
}

export interface Departure {
  /** The broken frame. */
  readonly side: 'a' | 'b'
  readonly offset: number
  readonly path: string
}

export interface Comparison {
  /** Incidental ones come last. */
  readonly differences: readonly Difference[]
  /** Null unless exactly one frame is broken. */
  readonly departure: Departure | null
}

export interface CompareOptions {
  readonly showSecrets?: boolean
}

interface ValueOptions extends CompareOptions {
  /** Whether printable bytes are given as text instead of hex. */
  readonly bytesAsText?: boolean
}

export const DIFFERENCE_LABELS: Readonly<Record<DifferenceKind, { readonly mark: string; readonly word: string }>> = {
  changed: { mark: '≠', word: 'changed' },
  added: { mark: '+', word: 'added' },
  removed: { mark: '−', word: 'removed' },
  reencoded: { mark: '≈', word: 're-encoded' },
}

/** Compares two decoded frames field by field, inside their compressed batches too. Secrets are masked by default. */
export async function compareFrames(a: Layout, b: Layout, options: CompareOptions = {}): Promise<Comparison> {
  return compareOpened(await openAllCompressed(a), await openAllCompressed(b), options)
}

/** The same for frames that are followed by their decompressed content. */
export function compareOpened(a: readonly Layout[], b: readonly Layout[], options: ValueOptions = {}): Comparison {
  const [valueInA, valueInB] = [createValueReader(a, options), createValueReader(b, options)]
  const departure = findDeparture(a[0]!, b[0]!)
  const differences: Difference[] = []
  for (const { a: left, b: right, kind, incidental } of alignFrames(a, b, false, departure?.path)) {
    if (kind === undefined) continue
    const pathB = right?.layout.path(right.row)
    const path = left?.layout.path(left.row) ?? pathB!
    differences.push({
      path,
      kind,
      a: valueInA(left),
      b: valueInB(right),
      incidental,
      ...(right && pathB !== path && { pathB }),
    })
  }
  differences.sort((x, y) => Number(x.incidental) - Number(y.incidental))
  return { differences, departure }
}

/** Values as in the nodes of `decode`; structs and arrays with their content. */
function createValueReader(
  layouts: readonly Layout[],
  { showSecrets, bytesAsText }: ValueOptions,
): (node: Node | undefined) => Json {
  const tree = new FrameTree(layouts)
  const secrets = new Map<Layout, readonly Range[]>(
    layouts.map((layout) => [layout, showSecrets ? [] : findSecrets(layout, layouts)]),
  )
  const read = (node: Node | undefined): Json => {
    if (!node) return null
    const { layout, row, shape } = node
    if (!hasParts(node) || shape.carries !== undefined) {
      const hidden = secrets.get(layout)!
      const content = bytesAsText && !overlaps(hidden, layout.start(row), layout.end(row)) ? layout.content(row) : null
      return (content && printable(content)) ?? nodeValue(layout, row, hidden)
    }
    const parts = tree.children(node).filter(({ shape }) => !isComputed(shape) && shape.words !== 'protobuf.tag')
    // A Protobuf scalar is its value, without the tag.
    if (
      parts.length === 1 &&
      parts[0]!.shape.name === 'value' &&
      !hasParts(parts[0]!) &&
      layout.shape(row + 1).words === 'protobuf.tag'
    )
      return read(parts[0])
    if (parts.every(({ shape }) => isIndexed(shape))) return parts.map(read)
    return Object.fromEntries(parts.map((part) => [part.layout.name(part.row), read(part)]))
  }
  return read
}

const findError = ({ problems }: Layout): Problem | undefined => problems.find(({ severity }) => isBroken(severity))

/** The first byte at which the structure of a broken frame leaves that of a sound one. */
export function findDeparture(a: Layout, b: Layout): Departure | null {
  const [broken, sound] = findError(a) ? [a, b] : [b, a]
  const error = findError(broken)
  if (!error || findError(sound)) return null
  const place = (error.code === 'crc-mismatch'
    ? undefined
    : (findSlip(broken, sound) ?? findRootCause(broken, sound))) ?? {
    offset: error.start,
    path: error.path,
  }
  return { side: broken === a ? 'a' : 'b', offset: place.offset, path: place.path }
}

/** Bytes that one wrongly encoded field can add, drop or replace. */
const MAX_SLIP = 8

/** The first differing byte from which the frames are equal again, apart from a few bytes. Earlier differences are just values. */
function findSlip(broken: Layout, sound: Layout): Omit<Departure, 'side'> | undefined {
  const shorter = Math.min(broken.bytes.length, sound.bytes.length)
  let equalEnd = 0
  while (equalEnd < shorter && broken.bytes.at(-1 - equalEnd) === sound.bytes.at(-1 - equalEnd)) equalEnd++
  for (let row = 0; row < Math.min(broken.rowCount, sound.rowCount); row++) {
    const expected = nodeAt(sound, row)
    const { name, role } = expected.shape
    const start = broken.start(row)
    const isValue = name === 'correlationId' || role === 'checksum' || role.toLowerCase().endsWith('measure')
    const at =
      sound.isLeaf(row) && !isValue ? bytesOf(expected).findIndex((byte, i) => byte !== broken.bytes[start + i]) : -1
    const rest = Math.max(broken.bytes.length - start, sound.bytes.length - sound.start(row)) - at - equalEnd
    // A slip changes the length of the rest, or starts at a length; anything else is another value.
    const isShifted = broken.bytes.length - start !== sound.bytes.length - sound.start(row)
    const hasLength = isComputed(expected.shape) || broken.end(row) - start !== bytesOf(expected).length
    if (at >= 0 && rest <= MAX_SLIP && (isShifted || hasLength)) return { offset: start + at, path: sound.path(row) }
    if (broken.shape(row).name !== name) break
  }
  return undefined
}

function findRootCause(
  { bytes, subject, problems }: Layout,
  sound: Layout,
): Omit<Departure, 'side'> | null | undefined {
  if (subject.kind !== 'frame' || subject.hasSize === false) return undefined
  const { side, apiKey, version } = subject
  const { rootCause } = diagnose(bytes, bareSpec({ format: 'size+header+body', side, apiKey, version }))
  const unfinished = problems.findLast(({ severity, code }) => severity === 'incomplete' && code !== 'size-mismatch')
  if (rootCause?.problem?.code !== 'size-mismatch' || !unfinished) return rootCause
  // The size is right, and the frame is truncated.
  const hasSameSize = sound.bytes.length > bytes.length && int32At(bytes, 0) === int32At(sound.bytes, 0)
  return { offset: bytes.length, path: hasSameSize ? sound.path(sound.at(bytes.length)) : unfinished.path }
}

export function formatDeparture({ side, offset, path }: Departure): string {
  const [broken, sound] = side === 'a' ? ['A', 'B'] : ['B', 'A']
  return `${broken} is malformed. Its structure departs from ${sound} at 0x${hexDigits(offset)}${path === '' ? '' : `, in ${path}`}.`
}

interface GuessedFrame {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  readonly sure: boolean
}

/** A response does not name its API. If its spec is a guess, it is most likely of the same kind as the sound frame beside it. */
export function borrowSpec(frame: GuessedFrame, other: Omit<GuessedFrame, 'sure'>): FrameSpec | undefined {
  const fits = (bytes: Uint8Array, spec: FrameSpec): boolean => !findError(decodeAs(bytes, spec))
  if (frame.sure || !fits(other.bytes, other.spec)) return undefined
  return !fits(frame.bytes, frame.spec) || fits(frame.bytes, other.spec) ? other.spec : undefined
}
