/** The parts that Copy and Share offer: each frame, its body, a decompressed batch, and the selection. */
import { capitalise, hasHeader, isCompressed, type Layout } from '../../../codec/index.ts'
import type { ByteDocument, DocumentState } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutShown, layoutWith, type ShownBytes, shownLayouts } from '../../document/shown-bytes.ts'
import { partOfFrame, type SelectedPart } from './copy-forms.ts'

export interface OfferedPart {
  readonly id: string
  readonly kind: 'frame' | 'body' | 'decompressed' | 'selection'
  /** Such as `Request`, `Response body` or `Acks`. */
  readonly label: string
  readonly document: ByteDocument
  readonly state: DocumentState
  /** That of the frame, or of one of its decompressed batches. */
  readonly layout: Layout
  /** Undefined for all bytes of the layout. */
  readonly part?: SelectedPart | undefined
  readonly isSelected: boolean
}

type Frame = Pick<ShownBytes, 'document' | 'title' | 'meant'>

export function listParts(frames: readonly Frame[]): OfferedPart[] {
  const { selected, range } = selectionStore.getState()
  const sides = frames.map(({ document }) => document.store.getState().spec.side)
  const hasOwnSides = new Set(sides).size === frames.length
  return frames.flatMap(({ document, title, meant }): OfferedPart[] => {
    const state = document.store.getState()
    const shown = shownLayouts(state, meant)
    const offer = (kind: OfferedPart['kind'], label: string, layout: Layout, part?: SelectedPart): OfferedPart => {
      const isSelected =
        part !== undefined && part.start === selection?.start && part.end === selection.end && layout === inner
      return { id: `${document.id} ${kind}`, kind, label, document, state, layout, part, isSelected }
    }
    const inner =
      range?.document === document.id ? layoutShown(state, range.row) : layoutWith(shown, selected?.path ?? '')
    const selection = partOfFrame(inner, document.id, selected, range)
    const body = hasHeader(state.spec) ? findBody(shown.layout) : undefined
    const bodyLabel = hasOwnSides ? `${capitalise(state.spec.side ?? 'frame')} body` : `Body of ${title}`
    const content = selection && inner.origin ? inner : findOnlyBatch(state)
    const own = [
      offer('frame', title, state.layout),
      ...(body ? [offer('body', bodyLabel, shown.layout, body)] : []),
      ...(content ? [offer('decompressed', 'Decompressed', content)] : []),
    ]
    const isListed = own.some(({ isSelected }) => isSelected)
    return selection && !isListed
      ? [...own, offer('selection', selection.name || 'Selected bytes', inner, selection)]
      : own
  })
}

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
