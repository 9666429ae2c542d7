/** What can be shared of a page: its frames, and what is selected of one of them. */
import { captionFor, frameLine, specTitle, utf8Encode } from '../../../codec/index.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import { selectionStore } from '../../document/selection.ts'
import { layoutShown, type ShownBytes } from '../../document/shown-bytes.ts'
import type { PicturedBytes } from '../../ui/view-store.ts'
import { fileNameOf } from '../../viewer/copy/file-name.ts'
import { partOfBytes } from '../../viewer/copy/frame-part.ts'
import { bytesOfPart, findFirstPart, hasSameBytes, listParts, type OfferedPart } from '../../viewer/copy/list-parts.ts'
import { isWholeFrame } from './open-exchange.ts'

/** A frame, or a part of one. */
export interface SharedFrame extends OfferedPart {
  /** Such as `Produce v9 request, 245 bytes`. */
  readonly caption: string
}

function withCaption(offered: OfferedPart): SharedFrame {
  const { kind, state, layout, part } = offered
  // A link can name decompressed content only by its bytes.
  const content = kind === 'decompressed' && { part: partOfBytes(bytesOfPart(offered)) }
  return { ...offered, ...content, caption: captionFor(state.spec, layout, part) }
}

/** A link cannot name the rows of a frame as it was meant, so these are the parts of the frames as they are. */
export const listSharedFrames = (shown: readonly ShownBytes[]): SharedFrame[] =>
  listParts(shown.map(({ document, title }) => ({ document, title }))).map(withCaption)

/** What Share offers, and what it begins with. Bytes that Copy asks a picture of are added, if no part has them. */
export function chooseShared(
  shown: readonly ShownBytes[],
  current: ShownBytes | undefined,
  pictured: PicturedBytes | null,
): { readonly subjects: readonly SharedFrame[]; readonly first: SharedFrame | undefined } {
  const subjects = listSharedFrames(shown)
  const frame = subjects.find(({ document }) => document.id === pictured?.document)
  if (!pictured || !frame) {
    const withSelection = shown.find(({ document }) => document.id === selectionStore.getState().selected?.document)
    return { subjects, first: findFirstPart(subjects, 'share', (withSelection ?? current)?.document) }
  }
  const bytes = { layout: layoutShown(frame.state, pictured.row), part: partOfBytes(pictured) }
  const listed = subjects.find((one) => one.document === frame.document && hasSameBytes(one, bytes))
  if (listed) return { subjects, first: listed }
  const added = withCaption({ ...frame, ...bytes, id: 'pictured', kind: 'selection', label: 'Chosen bytes' })
  return { subjects: [...subjects, added], first: added }
}

/**
 * Builds a file that the page can open again: JSON lines that name API and version, or raw bytes if those are not
 * known.
 */
export function toSharedFile(
  frames: readonly SharedFrame[],
  showSecrets: boolean,
): { readonly bytes: Uint8Array; readonly name: string } {
  const { spec } = frames[0]!.state
  const whole = frames.flatMap(({ state }) =>
    isWholeFrame(state) ? [{ ...state.spec, bytes: sharedBytes(state, showSecrets) }] : [],
  )
  if (whole.length === 0) return { bytes: sharedBytes(frames[0]!.state, showSecrets), name: fileNameOf(spec, '') }
  const name = `${specTitle(spec).replaceAll(' ', '-')}.jsonl`
  return { bytes: utf8Encode(whole.map((frame) => `${frameLine(frame)}\n`).join('')), name }
}
