/** The parts that Copy and Share offer, from a whole frame down to the selection, and the part that each begins with. */
import { capitalise, elementName, hasHeader, isCompressed, type Layout } from '../../../codec/index.ts'
import type { ByteDocument, DocumentState } from '../../document/byte-document.ts'
import { isSelectedOnPurpose, selectionStore } from '../../document/selection.ts'
import { layoutShown, layoutWith, type ShownBytes, shownLayouts } from '../../document/shown-bytes.ts'
import {
  contains,
  findStructuresAround,
  partOfBytes,
  partOfContent,
  type SelectedPart,
  type StructureKind,
} from './frame-part.ts'

export interface OfferedPart {
  readonly id: string
  readonly kind: 'frame' | 'body' | StructureKind | 'decompressed' | 'selection'
  /** Such as `Request`, `Response body` or `Acks`. */
  readonly label: string
  readonly document: ByteDocument
  readonly state: DocumentState
  /** That of the frame, or of one of its decompressed batches. */
  readonly layout: Layout
  /** Undefined for all bytes of the layout. */
  readonly part?: SelectedPart | undefined
  /** Whether it has exactly the selected bytes. */
  readonly isSelected: boolean
  /** The single value in it that was selected on purpose. */
  readonly highlight?: SelectedPart | undefined
}

type Frame = Pick<ShownBytes, 'document' | 'title' | 'meant'>
type Candidate = Pick<OfferedPart, 'kind' | 'label' | 'layout' | 'part'>
type Selected = Pick<OfferedPart, 'layout'> & { readonly part: SelectedPart }

/** The parts of the frames that are in view. Those of one frame are in order from the outermost. */
export function listParts(frames: readonly Frame[]): OfferedPart[] {
  const sides = frames.map(({ document }) => document.store.getState().spec.side)
  const hasOwnSides = new Set(sides).size === frames.length
  return frames.flatMap((frame, index) =>
    listFrameParts(frame, hasOwnSides ? `${capitalise(sides[index] ?? 'frame')} body` : `Body of ${frame.title}`),
  )
}

function listFrameParts(frame: Frame, bodyLabel: string): OfferedPart[] {
  const { document, title, meant } = frame
  const state = document.store.getState()
  const { layout } = shownLayouts(state, meant)
  const selected = findSelected(frame)
  const body = hasHeader(state.spec) ? findBody(layout) : undefined
  const content = selected?.layout.origin ? selected.layout : findOnlyBatch(state)
  const around = (selected ? findStructuresAround(selected.layout, selected.part) : []).map((one): Candidate => ({
    ...one,
    label: elementName(one.layout, one.part.row),
  }))
  // A batch of one record decompresses to that record, whose name says more.
  const hasContent =
    content && content.bytes.length > 0 && !around.some((one) => hasSameBytes(one, { layout: content }))
  const candidates: Candidate[] = [
    { kind: 'frame', label: title, layout: state.layout },
    ...(body ? [{ kind: 'body', label: bodyLabel, layout, part: body } as const] : []),
    ...around.filter((one) => !one.layout.origin),
    ...(hasContent ? [{ kind: 'decompressed', label: nameContent(content), layout: content } as const] : []),
    ...around.filter((one) => one.layout.origin),
    ...(selected && selected.part.start < selected.part.end ? [describeSelection(selected)] : []),
  ]
  const value = selected && isSingleValue(selected) && isSelectedOnPurpose() ? selected : undefined
  return candidates
    .filter((one) => one === candidates.find((other) => hasSameBytes(one, other)))
    .map((one) => {
      const isSelected = selected !== undefined && hasSameBytes(one, selected)
      const highlight = value && !isSelected && hasAllOf(one, value) ? value.part : undefined
      return { ...one, id: `${document.id} ${one.kind}`, document, state, isSelected, highlight }
    })
}

/** The dragged bytes or the selected row of a frame. */
function findSelected({ document, meant }: Frame): Selected | undefined {
  const { selected, range } = selectionStore.getState()
  const state = document.store.getState()
  const shown = shownLayouts(state, meant)
  if (range?.document === document.id)
    return { layout: range.row === undefined ? shown.layout : layoutShown(state, range.row), part: partOfBytes(range) }
  if (selected?.document !== document.id) return undefined
  const layout = layoutWith(shown, selected.path)
  const row = layout.row(selected.path)
  return row > 0 ? { layout, part: partOfContent(layout, row) } : undefined
}

function describeSelection({ layout, part }: Selected): Candidate {
  return { kind: 'selection', label: part.row < 0 ? 'Selected bytes' : elementName(layout, part.row), layout, part }
}

const isSingleValue = ({ layout, part }: Selected): boolean => part.row >= 0 && layout.isLeaf(part.row)

type Bytes = Pick<OfferedPart, 'layout' | 'part'>

/** The bytes of a part in its layout. */
export const bytesOfPart = ({ layout, part }: Bytes): SelectedPart =>
  part ?? { start: 0, end: layout.bytes.length, row: 0, name: '' }

/** A frame as it was meant is another layout over the same bytes. */
const hasAllOf = (outer: Bytes, inner: Bytes): boolean =>
  outer.layout.bytes === inner.layout.bytes && contains(bytesOfPart(outer), bytesOfPart(inner))

export const hasSameBytes = (a: Bytes, b: Bytes): boolean => hasAllOf(a, b) && hasAllOf(b, a)

/** All bytes after the header, also those that do not decode. */
function findBody(layout: Layout): SelectedPart | undefined {
  const row = layout.row('body')
  const end = layout.bytes.length
  if (row < 0 || layout.start(row) === end) return undefined
  return { start: layout.start(row), end, row: layout.end(row) === end ? row : -1, name: 'body' }
}

/** Among several open batches, only the selection says which one is meant. */
function findOnlyBatch({ opened }: DocumentState): Layout | undefined {
  const [only] = opened
  const origin = opened.length === 1 ? only?.layout?.origin : undefined
  return origin && isCompressed(origin.layout, origin.row) ? only!.layout! : undefined
}

/**
 * Both begin with dragged bytes, and otherwise with the frame in use. Only Share follows a click: to a structure, or to
 * the innermost one around a single value, which alone would show too little.
 */
export function findFirstPart<T extends OfferedPart>(
  parts: readonly T[],
  purpose: 'copy' | 'share',
  inUse: ByteDocument | undefined,
): T | undefined {
  const frame = parts.find(({ document }) => document === inUse) ?? parts[0]
  const isDragged = selectionStore.getState().range !== null
  if (!isSelectedOnPurpose() || (purpose === 'copy' && !isDragged)) return frame
  const around = parts.filter(({ highlight }) => highlight)
  const innermost = around.findLast(({ kind }) => kind !== 'body') ?? around[0]
  return innermost ?? parts.find(({ isSelected }) => isSelected) ?? frame
}

const nameContent = (content: Layout): string => (content.isWhole(0) ? 'Decompressed' : 'Decompressed start')
