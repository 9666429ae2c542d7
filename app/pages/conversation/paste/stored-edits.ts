/** The edits of a stored paste. Releases up to 3.0.0 store only its text, in which this one may find other frames. */
import { crc32c, hexText, sameBytes } from '../../../../codec/index.ts'
import { type DocumentSource, type Formats, formatsOf } from '../../../document/source.ts'
import { readFrame, type StoredFrame } from '../../../document/stored-frames.ts'
import type { Paste } from '../../../features/paste/paste.ts'
import { warn } from '../../../ui/messages.ts'
import { save } from '../../../ui/save-bytes.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { appendLines } from './insert-text.ts'

export interface EditedFrame extends StoredFrame {
  readonly index: number
  /** A checksum of the bytes that were pasted. */
  readonly found: number
}

/** Whether a record has to say more about a frame than its text does. */
export const isChanged = (
  frame: FoundFrame,
  { bytes, spec, formats, unedited, maskedLengths }: DocumentSource,
): boolean =>
  bytes !== frame.bytes ||
  spec !== frame.spec ||
  unedited !== undefined ||
  maskedLengths !== undefined ||
  !isSameFormats(formats, formatsOf(frame))

const isSameFormats = (a: Formats, b: Formats): boolean =>
  a.size === b.size && [...a].every(([path, name]) => b.get(path) === name)

/** Gives the frames their edits, without an undo step. Returns the index that each edited frame has now, by its stored one. */
export function applyEdits(
  paste: Paste,
  edits: readonly EditedFrame[],
  frames: readonly FoundFrame[],
): ReadonlyMap<number, number> {
  const places = new Map<number, number>()
  if (edits.length === 0) return places
  const unclaimed: (number | undefined)[] = frames.map(({ bytes }) => crc32c(bytes))
  let shift = 0
  paste.history.group(() => {
    for (const { index, found, ...source } of edits) {
      // Equal frames keep their order, and a newer release usually finds more frames.
      const later = unclaimed.indexOf(found, index + shift)
      const place = later >= 0 ? later : unclaimed.lastIndexOf(found)
      if (place < 0) continue
      unclaimed[place] = undefined
      shift = place - index
      places.set(index, place)
      const document = paste.documents.of(frames[place]!)
      const { bytes, spec } = document.source()
      // Without other bytes, it only says how the frame is read. Releases up to 2.0.0 do not store `unedited`.
      const isAsFound = sameBytes(source.bytes, bytes)
      const own = isAsFound ? { ...source, bytes } : { unedited: { bytes, spec }, ...source }
      // A spec counts as found, and so as a guess, only while it is the same object.
      document.restore(readFrame(JSON.stringify(source.spec) === JSON.stringify(spec) ? { ...own, spec } : own))
    }
  })
  return places
}

/** Hands over the edited bytes of frames that are no longer found, which the next autosave would lose. */
export function rescueEdits(paste: Paste, edits: readonly EditedFrame[], frames: readonly FoundFrame[]): void {
  const lost = edits.filter(
    ({ bytes, found }) => crc32c(bytes) !== found && !frames.some((frame) => sameBytes(frame.bytes, bytes)),
  )
  if (lost.length === 0) return
  const lead = 'A frame that you edited is read differently now.'
  if (paste.state.file) {
    const run = (): void => lost.forEach(({ bytes, index }) => save(bytes, `edited-frame-${index + 1}.bin`))
    warn(lead, { actions: [{ label: 'Save the edited bytes', run }] })
  } else {
    appendLines(paste, lost.map(({ bytes }) => hexText(bytes)).join('\n'))
    warn(`${lead} Your edited bytes are added at the end of the text.`)
  }
}
