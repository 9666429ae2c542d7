/** The differences between two frames as data. */
import type { Range } from '../bytes/range.ts'
import { decodeAs } from '../frame/decode.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { openAllCompressed } from '../frame/open-compressed.ts'
import type { Layout } from '../layout/layout.ts'
import { isIndexed } from '../layout/path.ts'
import { findSecrets, overlaps } from '../layout/secrets.ts'
import { printable } from '../output/row/format-value.ts'
import { meaningOf } from '../output/row/meaning.ts'
import { nameOwners } from '../output/row/owners.ts'
import { nodeValue } from '../output/row/shown-value.ts'
import { hasParts, type DifferenceKind } from './align.ts'
import { findError, type Departure } from './departure.ts'
import { alignMalformed, findMistakes, type Mistake } from './mistakes.ts'
import { FrameTree, isComputed, type Node } from './nodes.ts'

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
  /** @internal The names of the elements that it is in, from the outside in. Only with `isForPeople`. */
  readonly owners?: readonly string[]
  /** @internal What `a` and `b` stand for, such as an error's name. Only with `isForPeople`. */
  readonly meanings?: readonly (string | undefined)[]
  /** @internal The first side that has the whole value, which can be null. Only with `isForPeople`. */
  readonly wholeSide?: 'a' | 'b' | undefined
}

export interface Comparison {
  /** Incidental ones come last. */
  readonly differences: readonly Difference[]
  /** Null unless exactly one frame is broken. */
  readonly departure: Departure | null
  /** The diagnosis of each malformed frame. Absent if both are well-formed. */
  readonly mistakes?: readonly Mistake[]
}

export interface CompareOptions {
  readonly showSecrets?: boolean
}

interface ValueOptions extends CompareOptions {
  /** Whether printable bytes are given as text instead of hex. */
  readonly bytesAsText?: boolean
  readonly isForPeople?: boolean
}

export const DIFFERENCE_LABELS: Readonly<Record<DifferenceKind, { readonly mark: string; readonly word: string }>> = {
  changed: { mark: '≠', word: 'changed' },
  added: { mark: '+', word: 'added' },
  removed: { mark: '−', word: 'removed' },
  reencoded: { mark: '≈', word: 're-encoded' },
  missing: { mark: '?', word: 'missing' },
}

/** Compares two decoded frames field by field, inside their compressed batches too. Secrets are masked by default. */
export async function compareFrames(a: Layout, b: Layout, options: CompareOptions = {}): Promise<Comparison> {
  return compareOpened(await openAllCompressed(a), await openAllCompressed(b), options)
}

/** The same for frames that are followed by their decompressed content. */
export function compareOpened(a: readonly Layout[], b: readonly Layout[], options: ValueOptions = {}): Comparison {
  const found = findMistakes(a, b)
  const { departure, mistakes, repair } = found
  const secrets = new Map<Layout, readonly Range[]>()
  const readerOf = (side: Mistake['side'], own: readonly Layout[]): ReturnType<typeof createValueReader> => {
    const layouts = repair?.side === side ? [...own, repair.layout] : own
    for (const layout of layouts) secrets.set(layout, options.showSecrets ? [] : findSecrets(layout, layouts))
    return createValueReader(layouts, secrets, options)
  }
  const [valueInA, valueInB] = [readerOf('a', a), readerOf('b', b)]
  const differences: Difference[] = []
  for (const { a: left, b: right, kind, incidental } of alignMalformed(a, b, found)) {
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
      ...(options.isForPeople && {
        owners: listOwners(left ?? right!),
        meanings: [left, right].map(findMeaning),
        wholeSide: isWhole(left) ? 'a' : isWhole(right) ? 'b' : undefined,
      }),
    })
  }
  differences.sort((x, y) => Number(x.incidental) - Number(y.incidental))
  return { differences, departure, ...(mistakes.length > 0 && { mistakes }) }
}

type Secrets = ReadonlyMap<Layout, readonly Range[]>

const isWhole = (node: Node | undefined): boolean => node?.layout.isWhole(node.row) === true

const findMeaning = (node: Node | undefined): string | undefined =>
  node && node.shape.secret !== true ? meaningOf(node.layout, node.row) : undefined

/** Leaves out the elements that have only an index, which the path gives. */
function listOwners({ layout, row }: Node): string[] {
  return nameOwners(layout, row).filter((name) => !/\[\d+\]$/.test(name))
}

/** Values as in the nodes of `decode`; structs and arrays with their content. */
function createValueReader(
  layouts: readonly Layout[],
  secrets: Secrets,
  { bytesAsText }: ValueOptions,
): (node: Node | undefined) => Json {
  const tree = new FrameTree(layouts)
  const read = (node: Node | undefined): Json => {
    if (!node?.layout.isWhole(node.row)) return null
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

interface GuessedFrame {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  readonly sure: boolean
  /** What only the text around it shows to be secret. */
  readonly marks?: readonly unknown[] | undefined
}

/** A response does not name its API. If its spec is a guess, it is most likely of the same kind as the sound frame beside it. */
export function borrowSpec(frame: GuessedFrame, other: Omit<GuessedFrame, 'sure'>): FrameSpec | undefined {
  const fits = (bytes: Uint8Array, spec: FrameSpec): boolean => !findError(decodeAs(bytes, spec))
  // Another layout would have no such marks.
  if (frame.sure || frame.marks?.length || !fits(other.bytes, other.spec)) return undefined
  return !fits(frame.bytes, frame.spec) || fits(frame.bytes, other.spec) ? other.spec : undefined
}
