/** The comparison of a malformed frame: its diagnosis, and its fields aligned as if the fix were applied. */
import { type PlacedSplice, placeSplices, spliced, type Splice } from '../bytes/byte-arrays.ts'
import { diagnose } from '../diagnose/diagnose.ts'
import type { Diagnosis } from '../diagnose/diagnosis.ts'
import { isOnlyTruncated } from '../diagnose/truncation.ts'
import { formatRootCause } from '../diagnose/wording/format-diagnosis.ts'
import { bareSpec } from '../frame/frame-spec.ts'
import { formatProblem } from '../layout/format-problem.ts'
import type { Layout } from '../layout/layout.ts'
import { alignFrames, type Pair } from './align.ts'
import { findDeparture, findError, type Departure } from './departure.ts'
import { nodeAt } from './nodes.ts'

/** Why one of the two frames is malformed. */
export interface Mistake {
  readonly side: 'a' | 'b'
  /** The cause, and the fix if one is known. */
  readonly message: string
  /** Whether the frame's other fields are compared as if the fix were applied. */
  readonly repaired: boolean
  /** Set if it lacks bytes, and nothing else is known to be wrong with it. */
  readonly truncated?: true
}

/** A malformed frame after its fix. */
export interface Repair {
  readonly side: Mistake['side']
  readonly layout: Layout
  readonly changes: readonly PlacedSplice[]
  /** Where the mistake is, in the malformed frame. */
  readonly offset: number
}

export interface Mistakes {
  readonly mistakes: readonly Mistake[]
  readonly departure: Departure | null
  /** Set only if the other frame is valid, and the repair leaves fewer differences. */
  readonly repair: Repair | undefined
}

/** Each side is a frame followed by its decompressed content. */
export function findMistakes(a: readonly Layout[], b: readonly Layout[]): Mistakes {
  const broken = (['a', 'b'] as const).flatMap((side) => {
    const layout = (side === 'a' ? a : b)[0]!
    const error = findError(layout)
    return error ? [{ side, layout, error, diagnosis: diagnoseFrame(layout) }] : []
  })
  const [first] = broken
  const departure = findDeparture(a[0]!, b[0]!, first?.diagnosis?.rootCause)
  const count = (repair?: Repair): number =>
    alignMalformed(a, b, { departure, repair }).filter(({ kind, incidental }) => kind && !incidental).length
  const possible = departure && first?.diagnosis ? applyFix(first.side, first.layout, first.diagnosis) : undefined
  const repair = possible && count(possible) < count() ? possible : undefined
  const mistakes = broken.map(({ side, layout, error, diagnosis }) => ({
    side,
    message: diagnosis?.rootCause
      ? formatRootCause(diagnosis.rootCause, diagnosis.explanations[0])
      : formatProblem(error),
    repaired: repair !== undefined,
    ...(isOnlyTruncated(layout, diagnosis?.explanations[0]) && { truncated: true as const }),
  }))
  return { mistakes, departure, repair }
}

function diagnoseFrame(layout: Layout): Diagnosis | undefined {
  const { bytes, subject, problems } = layout
  // A diagnosis would quote the size and the header.
  if (bytes.length > 0 && layout.shape(layout.at(0)).secret === true) return undefined
  const hasGap = problems.some(({ code }) => code === 'gap')
  if (subject.kind !== 'frame' || subject.hasSize === false || hasGap) return undefined
  const { side, apiKey, version } = subject
  return diagnose(bytes, bareSpec({ format: 'size+header+body', side, apiKey, version }))
}

function applyFix(side: Mistake['side'], broken: Layout, { rootCause, explanations }: Diagnosis): Repair | undefined {
  const [best] = explanations
  if (!best?.fix || best.code !== rootCause?.code || isOnlyTruncated(broken, best)) return undefined
  const changes = placeSplices(best.fix.changes)
  const layout = broken.subject.read(spliced(broken.bytes, best.fix.changes))
  return findError(layout) ? undefined : { side, layout, changes, offset: best.at.offset }
}

/** Like `alignFrames`. With a repair it lists all pairs, and compressed batches stay closed. */
export function alignMalformed(
  a: readonly Layout[],
  b: readonly Layout[],
  { departure, repair }: Omit<Mistakes, 'mistakes'>,
  listsAll = false,
): Pair[] {
  if (!repair) return alignFrames(a, b, listsAll, departure?.path)
  const { side, layout } = repair
  const broken = (side === 'a' ? a : b)[0]!
  const pairs = side === 'a' ? alignFrames([layout], [b[0]!], true) : alignFrames([a[0]!], [layout], true)
  const fixedRows = findFixedRows(repair)
  return pairs.flatMap((pair): Pair | [] => {
    const node = pair[side]
    const change = node && fixedRows.get(node.row)
    if (!node || !change) return pair
    const isMissing =
      change.start === change.end && change.bytes.length >= layout.end(node.row) - layout.start(node.row)
    if (isMissing && !(pair.a && pair.b)) return []
    if (isMissing) return { ...pair, [side]: undefined, kind: side === 'a' ? 'added' : 'removed', incidental: false }
    // Up to its first mistake, the malformed frame shows what a broker would read.
    const row = layout.start(node.row) <= repair.offset ? broken.row(layout.path(node.row)) : -1
    return row >= 0 && pair.a && pair.b
      ? { ...pair, [side]: nodeAt(broken, row), kind: 'changed', incidental: false }
      : { ...pair, kind: pair.kind ?? 'reencoded', incidental: false }
  })
}

/** The rows that the fix writes, without the sizes and checksums that only follow from it. */
function findFixedRows({ layout, changes, offset }: Repair): ReadonlyMap<number, Splice> {
  const rows = new Map<number, Splice>()
  for (const { change, after } of changes) {
    for (let at = after.start; at < after.end; at++) {
      const row = layout.at(at)
      const isFollowing = /measure$|^checksum$/i.test(layout.shape(row).role) && change.start !== offset
      if (!isFollowing) rows.set(row, change)
    }
  }
  return rows
}

export function describeMistake({ message, repaired }: Mistake): string {
  return `${message}${repaired ? ' The other fields are compared as if this were fixed.' : ''}`
}
