/** When the text of a paste changes, its frames keep their documents where they can. */
import { sameBytes, sameSpec } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { withTyped } from '../../document/edited-values.ts'
import { markEdited } from '../../document/source.ts'
import type { FoundFrame, KnownTopics } from '../../workers/paste-types.ts'
import { followHeader, inferAgain } from './chosen-spec.ts'
import type { FrameDocuments } from './frame-documents.ts'
import { isEditedInText, type ReadText } from './shown-text.ts'
import { findChange, isRetyped } from './text-change.ts'

interface NextText {
  readonly frames: readonly FoundFrame[]
  /** Whether it was pasted in place of the other, whose edits then do not apply to it. */
  readonly isNew: boolean
  /** Whether keystrokes have made it, which edit the frames that are written in it. */
  readonly isTyped: boolean
}

interface Losses {
  /** A document whose edits were not in the text either. */
  readonly discarded: ByteDocument | undefined
  /** Whether any edited frame is gone. */
  readonly hasEdits: boolean
}

/** Gives unchanged frames their documents, and retyped ones the choices that were made for them. */
export function carryOver(
  documents: FrameDocuments,
  before: ReadText,
  { frames: after, isNew, isTyped }: NextText,
): Losses {
  let hasEdits = false
  const lost = before.found?.frames.filter((frame, index) => {
    const document = documents.find(frame)
    if (!document || after.some((other) => documents.find(other) === document)) return false
    const { bytes, spec, unedited, typed, maskedLengths } = document.store.getState()
    const retyped = after[index]
    const candidates = [...(retyped ? [retyped] : []), ...after].filter((other) => !documents.find(other))
    const isInText = bytes === frame.bytes || isEditedInText(before, frame, documents)
    const same = candidates.find(
      (other) =>
        (sameBytes(other.bytes, bytes) || (!isInText && !isNew && sameBytes(other.bytes, frame.bytes))) &&
        (sameSpec(other.spec, frame.spec) || sameSpec(other.spec, spec)) &&
        other.printed?.record.topic === frame.printed?.record.topic,
    )
    const isAsDetected = sameSpec(spec, frame.spec) || sameSpec(spec, followHeader(frame, bytes))
    const isChosen = 'chosen' in spec || !isAsDetected
    if (same) documents.share(frame, same)
    else if (retyped && !documents.find(retyped) && isRetyped(bytes, retyped.bytes)) {
      const next = documents.of(retyped)
      const own = isChosen ? followHeader({ bytes, spec }, retyped.bytes) : retyped.spec
      const { unedited: start } = markEdited(document.source(), next.source())
      const { layout } = next.store.getState()
      const at = Math.min(findChange(bytes, retyped.bytes).end, retyped.bytes.length) - 1
      const edits = {
        unedited: start,
        typed: isTyped && at >= 0 ? withTyped(typed, layout.path(layout.at(at))) : typed,
      }
      next.restore({ ...next.source(), spec: own, ...(!isNew && { ...edits, maskedLengths }) })
      if (isChosen) void inferAgain(next, retyped)
    }
    hasEdits ||= !same && unedited !== undefined && !(isInText && isTyped)
    return !same && !isInText && !(retyped && sameBytes(bytes, documents.bytesOf(retyped)))
  })
  return { discarded: lost?.[0] && documents.find(lost[0]), hasEdits }
}

const NO_TOPICS: KnownTopics = { names: new Map(), partitionCounts: new Map() }

const sameEntries = <T>(a: ReadonlyMap<string, T>, b: ReadonlyMap<string, T>): boolean =>
  a.size === b.size && [...a].every(([key, value]) => b.get(key) === value)

/** A document outlives its text, and the frame that names its topics can come or go. A conversation knows more of them. */
export function updateTopics(document: ByteDocument | undefined, now: KnownTopics = NO_TOPICS): void {
  const before = document?.topics ?? NO_TOPICS
  const hasSameTopics = sameEntries(before.names, now.names) && sameEntries(before.partitionCounts, now.partitionCounts)
  if (!hasSameTopics || before.precedents !== now.precedents) document?.applySchemas(now)
}
