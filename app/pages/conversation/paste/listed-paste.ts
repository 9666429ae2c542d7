/** Gives the capture page the frames of a paste, and finds their documents again. */
import { isInputProblem, sameBytes } from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import type { Paste } from '../../../features/paste/paste.ts'
import type { Visit } from '../../../routing/router.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { showFiles } from '../capture/open-from-url.ts'
import { isLog } from './describe-paste.ts'

interface Listing {
  /** With their edits, in the order of the paste. */
  readonly frames: readonly FoundFrame[]
  readonly files: readonly File[]
  /** The frames that were sent to the worker, and their indexes in the paste. Undefined if it reads the file. */
  readonly sent?: { readonly frames: readonly FoundFrame[]; readonly order: readonly number[] } | undefined
}

/** What the capture page got of each paste, so that Back and Forward do not analyse it again. */
const listed = new WeakMap<Paste, Listing>()

/** Gives the capture page the frames of the paste, with their edits. */
export function openConversation(paste: Paste, { isReturn }: Visit): void {
  const { text, file, part, found } = paste.state
  const { parsed, frames: original } = found!
  const frames = original.map(paste.documents.withEdits)
  const areThese = (others: readonly object[] = []): boolean => frames.every((frame, i) => frame === others[i])
  if (!areThese(listed.get(paste)?.frames)) {
    const name = isLog(found!) ? 'Pasted log' : 'Pasted frames'
    const files = [file ?? new File([text.slice(part?.start, part?.end)], name, { lastModified: 0 })]
    const isDump = !isInputProblem(parsed) && parsed.capture !== undefined
    // An unedited dump of packets is read as the capture that it is, which also has the connections without a frame.
    const sent = isDump && areThese(original) ? undefined : arrange(frames, isDump)
    listed.set(paste, { frames, files, sent })
  }
  const { files, sent } = listed.get(paste)!
  showFiles(files, isReturn, sent?.frames)
}

/** A paste has what one side of a dumped connection sent in a row together. A conversation is in time order. */
function arrange(frames: readonly FoundFrame[], isDump: boolean): NonNullable<Listing['sent']> {
  const order = frames.map((_, index) => index)
  if (!isDump) return { frames, order }
  order.sort((a, b) => (frames[a]!.time ?? 0) - (frames[b]!.time ?? 0))
  const movedTo = new Map(order.map((from, to) => [from, to]))
  const move = (frame: FoundFrame): FoundFrame =>
    frame.partner === undefined ? frame : { ...frame, partner: movedTo.get(frame.partner)! }
  return { frames: order.map((index) => move(frames[index]!)), order }
}

/** The index of a capture's frame among those of its dump, or -1. Other connections can have the same bytes. */
function findInDump(frames: readonly FoundFrame[], copy: FoundFrame): number {
  const { connection, ordinal = 0 } = copy.position ?? {}
  const equal = frames.filter((frame) => frame.connection?.id === connection && sameBytes(frame.bytes, copy.bytes))
  const repeats = frames.filter(
    (frame) =>
      frame.connection?.id === connection &&
      frame.direction === copy.direction &&
      frame.correlationId === copy.correlationId,
  )
  const found = equal.length === 1 ? equal[0] : equal.find((frame) => frame === repeats[ordinal])
  return found ? frames.indexOf(found) : -1
}

/** The paste's document for a frame that the conversation's worker has sent back. */
export function findDocument(paste: Paste, copy: FoundFrame): ByteDocument | undefined {
  const { frames, sent } = listed.get(paste)!
  const index = sent ? (sent.order[copy.chunk] ?? -1) : findInDump(frames, copy)
  // Until the worker has read new frames, the page still shows a copy of an earlier one.
  const isCopy = index >= 0 && sameBytes(frames[index]!.bytes, copy.bytes)
  const frame = isCopy ? paste.state.found?.frames[index] : undefined
  return frame && paste.documents.of(frame)
}

export const listsEdits = (paste: Paste): boolean =>
  listed.get(paste)!.frames.some((frame, i) => frame !== paste.state.found?.frames[i])
