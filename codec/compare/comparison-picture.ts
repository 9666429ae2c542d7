/** Two frames in one picture. Fields that differ have a sign before their name, and the others are dimmed. */
import { offsetBefore } from '../bytes/byte-arrays.ts'
import { formatQuantity } from '../bytes/quantities.ts'
import type { Range } from '../bytes/range.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { findSecrets } from '../layout/secrets.ts'
import { drawFigures, type Figure, type PictureOptions, rangeOf } from '../output/picture/frame-picture.ts'
import type { Blank, Picture } from '../output/picture/shapes.ts'
import {
  limitParts,
  listParts,
  MAX_PARTS,
  type ShownPart,
  summarise,
  summariseFields,
} from '../output/picture/shown-parts.ts'
import { captionWithout } from '../output/picture/worksheet.ts'
import { elementName } from '../output/row/labels.ts'
import { specLabel } from '../output/row/spec-label.ts'
import type { DifferenceKind, Pair } from './align.ts'
import { DIFFERENCE_LABELS } from './compare.ts'
import { alignMalformed, findMistakes, type Mistakes } from './mistakes.ts'
import type { Node } from './nodes.ts'

export interface ComparedFrame {
  readonly spec: FrameSpec
  /** The frame, then its decompressed content. */
  readonly layouts: readonly Layout[]
}

type Side = 'a' | 'b'

const KINDS = Object.keys(DIFFERENCE_LABELS) as DifferenceKind[]
const INCIDENTAL_MARK = '(≠)'
/** A byte's code is its index here. Codes above that of an incidental difference are real ones. */
const MARKS = [undefined, INCIDENTAL_MARK, ...KINDS.map((kind) => DIFFERENCE_LABELS[kind].mark)]
const [SAME, INCIDENTAL] = [0, 1]
const codeOf = (kind: DifferenceKind): number => MARKS.indexOf(DIFFERENCE_LABELS[kind].mark)

/** For bytes that stand for several fields. If the other frame only lacks some of them, no change is known. */
function codeOfMixture(codes: Uint8Array): number {
  const missing = codeOf('missing')
  const isOnlyMissing = codes.includes(missing) && codes.every((code) => code <= INCIDENTAL || code === missing)
  return isOnlyMissing ? missing : codeOf('changed')
}

/** Differing elements that are drawn of a shortened array, and differing batches that are drawn decompressed. */
const MAX_UNFOLDED = 5
/** Fewer equal fields in a row are not worth a summary. */
const MIN_FOLDED = 3

/** `Fetch v11 request and Fetch v13 request`. Each frame of a worksheet has a heading without its answers. */
export function comparisonCaption(a: ComparedFrame, b: ComparedFrame, blank: readonly Blank[]): string {
  if (blank.length > 0) return 'Worksheet: A and B'
  const [first, second] = [specLabel(a.spec), specLabel(b.spec)]
  return first === second ? `${first}: A and B` : `${first} and ${second}`
}

/** Passwords and tokens are asterisks unless `showSecrets` is set. */
export function comparisonPicture(
  a: ComparedFrame,
  b: ComparedFrame,
  options: Omit<PictureOptions, 'range' | 'highlight' | 'secrets'> = {},
): Picture {
  const { showSecrets = false, blank = [] } = options
  const found = findMistakes(a.layouts, b.layouts)
  const differences = alignMalformed(a.layouts, b.layouts, found).filter(({ kind }) => kind !== undefined)
  const hasReal = differences.some(({ incidental }) => !incidental)
  const listFigures = (side: Side, { spec, layouts }: ComparedFrame): Figure[] => {
    const codes = markBytes(side, layouts, differences, found)
    const contents = layouts.slice(1).filter((layout) => codes.get(layout)!.some((code) => code > INCIDENTAL))
    return [layouts[0]!, ...contents.slice(0, MAX_UNFOLDED)].map((layout) => {
      const secrets = showSecrets ? [] : findSecrets(layout, layouts)
      const list = (range: Range): ShownPart[] => listParts(layout, range, showSecrets, secrets)
      const { origin } = layout
      const what =
        origin && blank.length === 0
          ? `${elementName(origin.layout, origin.layout.parent(origin.row))}, decompressed`
          : captionWithout(blank, spec, layout)
      const heading = [side.toUpperCase(), what].filter(Boolean).join(': ')
      return { layout, heading, parts: listMarkedParts(layout, codes.get(layout)!, list, hasReal) }
    })
  }
  return drawFigures([listFigures('a', a), listFigures('b', b)], listNotes(differences, found), options)
}

/** For each layout of a side, the code of each byte. */
function markBytes(
  side: Side,
  layouts: readonly Layout[],
  differences: readonly Pair[],
  { repair }: Mistakes,
): ReadonlyMap<Layout, Uint8Array> {
  const codes = new Map(layouts.map((layout) => [layout, new Uint8Array(layout.bytes.length)]))
  const marked = new Set<Layout>()
  // A real difference covers an incidental one, and that of a field covers that of its struct.
  for (const pair of differences.toSorted((x, y) => Number(y.incidental) - Number(x.incidental))) {
    const node = pair[side]
    if (!node) continue
    const code = pair.incidental ? INCIDENTAL : codeOf(pair.kind!)
    const { start, end } = findBytes(node, !pair.a || !pair.b)
    if (node.layout === repair?.layout)
      codes.get(layouts[0]!)!.fill(code, offsetBefore(repair.changes, start), offsetBefore(repair.changes, end))
    else codes.get(node.layout)!.fill(code, start, end)
    if (!pair.incidental) marked.add(node.layout)
  }
  for (const layout of layouts) {
    const { origin } = layout
    const outer = origin && codes.get(origin.layout)
    if (!origin || !outer) continue
    const [start, end] = [origin.layout.start(origin.row), origin.layout.end(origin.row)]
    if (marked.has(layout)) outer.fill(codeOfMixture(codes.get(layout)!), start, end)
  }
  return codes
}

/** A tagged field comes and goes with its tag and size. An empty key or value has only its length. */
function findBytes({ layout, row }: Node, isOnOneSide: boolean): Range {
  const rangeAt = (at: number): Range => ({ start: layout.start(at), end: layout.end(at) })
  const parent = layout.parent(row)
  const isInTag = isOnOneSide && parent >= 0 && layout.shape(parent).role === 'tag'
  if (isInTag) return rangeAt(parent)
  const isEmpty = row > 0 && layout.start(row) === layout.end(row) && layout.shape(row - 1).role === 'prefix'
  return rangeAt(isEmpty ? row - 1 : row)
}

/** The parts of a layout. What has to be left out is chosen among those that do not differ. */
function listMarkedParts(
  layout: Layout,
  codes: Uint8Array,
  list: (range: Range) => ShownPart[],
  dimsOthers: boolean,
): ShownPart[] {
  const differs = ({ start, end }: Range): boolean => codes.subarray(start, end).some((code) => code > INCIDENTAL)
  const unfold = (part: ShownPart): ShownPart[] =>
    part.isSummary && differs(part) ? unfoldElements(layout, part, differs, (own) => list(own).flatMap(unfold)) : [part]
  const parts = list(rangeOf(layout)).flatMap(unfold)
  return limitParts(parts.length > MAX_PARTS ? foldEqualFields(parts, differs) : parts).map((part) => {
    const own = codes.subarray(part.start, part.end)
    const isUniform = own.every((code) => code === own[0])
    const ofMixture = differs(part) ? codeOfMixture(own) : INCIDENTAL
    const code = isUniform ? (own[0] ?? SAME) : ofMixture
    return { ...fold(part), mark: MARKS[code], ...(dimsOthers && { isHighlighted: code > INCIDENTAL }) }
  })
}

/** Nobody compares rows of unnamed bytes. A summary of elements gets a noun, as one of fields has. */
function fold(part: ShownPart): ShownPart {
  if (!part.isSummary) return part
  const name = part.name.replace(/^(\d+) more$/, (_, count) => formatQuantity(Number(count), 'more element'))
  return { ...part, name, isFolded: true }
}

/** The first elements of a summary that differ, between summaries of the others. */
function unfoldElements(
  layout: Layout,
  summary: ShownPart,
  differs: (range: Range) => boolean,
  list: (range: Range) => ShownPart[],
): ShownPart[] {
  const elements = layout
    .children(layout.parent(summary.row))
    .map((row) => ({ row, start: layout.start(row), end: layout.end(row) }))
    .filter(({ start, end }) => start >= summary.start && start < end)
  const parts: ShownPart[] = []
  let next = 0
  const foldUpTo = (index: number): void => {
    if (next === index) return
    const range = { ...elements[next]!, end: elements[index - 1]!.end }
    parts.push(summarise({ ...summary, ...range }, `${String(index - next)} more`))
  }
  const differing = elements.flatMap((element, i) => (differs(element) ? i : []))
  for (const index of differing.slice(0, MAX_UNFOLDED)) {
    const element = elements[index]!
    foldUpTo(index)
    const around = layout.isLeaf(element.row) ? summary.element : element.row
    parts.push(...list(element).map((part) => ({ ...part, element: part.element ?? around })))
    next = index + 1
  }
  foldUpTo(elements.length)
  return parts
}

/** Keeps the fields that differ, and the one before each. */
function foldEqualFields(parts: readonly ShownPart[], differs: (range: Range) => boolean): ShownPart[] {
  const isKept = parts.map(differs).map((own, i, all) => own || all[i + 1] === true)
  const folded: ShownPart[] = []
  for (let start = 0; start < parts.length;) {
    const next = isKept.indexOf(true, start)
    const end = next < 0 ? parts.length : next
    const equal = parts.slice(start, end)
    folded.push(...(equal.length < MIN_FOLDED ? equal : [summariseFields(equal)]), ...parts.slice(end, end + 1))
    start = end + 1
  }
  return folded
}

/** The signs with their counts, as the compare page has them, and which frame is malformed. */
function listNotes(differences: readonly Pair[], { mistakes }: Mistakes): string[] {
  const real = differences.filter(({ incidental }) => !incidental)
  const counts = [
    ...KINDS.map((kind) => ({ ...DIFFERENCE_LABELS[kind], count: real.filter((pair) => pair.kind === kind).length })),
    { mark: INCIDENTAL_MARK, word: 'incidental', count: differences.length - real.length },
  ]
  const signs = counts
    .filter(({ count }) => count > 0)
    .map(({ mark, word, count }) => `${mark} ${String(count)} ${word}`)
  const malformed = mistakes.map(
    ({ side, repaired, truncated }) =>
      `${side.toUpperCase()} is ${truncated ? 'truncated' : 'malformed'}${repaired ? ', and is compared as if it were fixed' : ''}.`,
  )
  return [signs.length > 0 ? signs.join(', ') : 'No differences.', ...malformed]
}
