/** What the page shows while its text changes. Frames keep their edits where they can, and edits that are lost can be restored. */
import { createStore } from 'zustand/vanilla'
import { sameBytes, sameSpec } from '../../../../codec/index.ts'
import type { ByteDocument } from '../../../document/byte-document.ts'
import type { ShownBytes } from '../../../document/shown-bytes.ts'
import { followHeader, inferAgain } from '../../../features/paste/chosen-spec.ts'
import { type Pasted, pasteStore } from '../../../features/paste/paste-store.ts'
import { isRetyped } from '../../../features/paste/text-change.ts'
import type { FoundFrame, KnownTopics } from '../../../workers/paste-types.ts'
import { bytesNow, documentOf, knownDocument, shareDocument } from '../frame-documents.ts'
import { pasteHistory, recordText, undoPaste } from './paste-history.ts'
import { isEditedInText, showText } from './shown-text.ts'

interface LiveState {
  /** The last text in which something was found. It stays on screen while a byte is half typed. */
  readonly shown: Pasted | null
  /** The last edited frame that a change of the text has removed, until that is undone. */
  readonly discarded: ByteDocument | undefined
  /** Whether `shown` came from editing the text before it, and not from pasting frames. */
  readonly isTyped: boolean
}

export const liveStore = createStore<LiveState>()(() => ({ shown: null, discarded: undefined, isTyped: false }))

/** The frames on screen that have a fault. */
export const faultStore = createStore<{ readonly faulty: readonly ShownBytes[] }>()(() => ({ faulty: [] }))

export function showFaults(shown: readonly ShownBytes[]): void {
  const faulty = shown.filter(({ fault }) => fault)
  if (faulty.length + faultStore.getState().faulty.length > 0) faultStore.setState({ faulty })
}

const framesOf = (pasted: Pasted | null): readonly FoundFrame[] => pasted?.found?.frames ?? []
const hasItems = ({ found }: Pasted): boolean => found !== null && found.items.length > 0

/** Keeps `liveStore` up to date with the paste store. Returns a cleanup function. */
export function followText(): () => void {
  const first = pasteStore.getState()
  liveStore.setState({ shown: hasItems(first) ? first : null, discarded: undefined, isTyped: false })
  return pasteStore.subscribe((now) => {
    const { shown, discarded } = liveStore.getState()
    if (now.found === shown?.found || (now.status !== 'empty' && (now.status !== 'read' || !hasItems(now)))) return
    const lost = carryOver(shown, framesOf(now), now.isNew) ?? discarded
    framesOf(now).forEach(updateTopics)
    const isBack = framesOf(now).some((frame) => knownDocument(frame) === lost)
    const isTyped = shown !== null && shown.text !== now.text && now.pastedFrames === 0
    liveStore.setState({ shown: now.found && now, discarded: isBack ? undefined : lost, isTyped })
  })
}

const NO_TOPICS: KnownTopics = { names: new Map(), partitionCounts: new Map() }

const sameEntries = <T>(a: ReadonlyMap<string, T>, b: ReadonlyMap<string, T>): boolean =>
  a.size === b.size && [...a].every(([key, value]) => b.get(key) === value)

/** A document outlives its text, and the frame that names its topics can come or go. */
function updateTopics(frame: FoundFrame): void {
  const document = knownDocument(frame)
  if (!document) return
  const [before, now] = [document.topics ?? NO_TOPICS, frame.topics ?? NO_TOPICS]
  const isSame = sameEntries(before.names, now.names) && sameEntries(before.partitionCounts, now.partitionCounts)
  if (!isSame) document.applySchemas(now)
}

/** Undoes steps until the discarded edits are back. */
export function undoDiscarding(): void {
  while (liveStore.getState().discarded) if (!undoPaste(false)) liveStore.setState({ discarded: undefined })
}

/**
 * Begins an undo step, and makes the text as it is shown, with the frames' edits, the one that is read. Call it before
 * changing the text, or reading it in another way.
 */
export function commitText(isTyped = false): void {
  recordText(isTyped)
  const paste = pasteStore.getState()
  const { text, move } = showText(paste)
  if (text !== paste.text) pasteStore.setState({ text, part: paste.part && move(paste.part), status: 'reading' })
}

/**
 * Gives unchanged frames their documents, and retyped ones the choices that were made for them. Returns a document
 * whose edits are lost, if there is one.
 */
function carryOver(before: Pasted | null, after: readonly FoundFrame[], isNew: boolean): ByteDocument | undefined {
  const lost = before?.found?.frames.filter((frame, index) => {
    const document = knownDocument(frame)
    if (document?.history !== pasteHistory() || after.some((other) => knownDocument(other) === document)) return false
    const { bytes, spec } = document.store.getState()
    const retyped = after[index]
    const candidates = [...(retyped ? [retyped] : []), ...after].filter((other) => !knownDocument(other))
    const isInText = bytes === frame.bytes || isEditedInText(before, frame)
    const same = candidates.find(
      (other) =>
        (sameBytes(other.bytes, bytes) || (!isInText && !isNew && sameBytes(other.bytes, frame.bytes))) &&
        (sameSpec(other.spec, frame.spec) || sameSpec(other.spec, spec)) &&
        other.printed?.record.topic === frame.printed?.record.topic,
    )
    const isAsDetected = sameSpec(spec, frame.spec) || sameSpec(spec, followHeader(frame, bytes))
    const isChosen = 'chosen' in spec || !isAsDetected
    if (same) shareDocument(frame, same)
    else if (retyped && !knownDocument(retyped) && isChosen && isRetyped(bytes, retyped.bytes)) {
      documentOf(retyped).restore({
        ...documentOf(retyped).source(),
        spec: followHeader({ bytes, spec }, retyped.bytes),
      })
      void inferAgain(documentOf(retyped), retyped)
    }
    return !same && !isInText && !(retyped && sameBytes(bytes, bytesNow(retyped)))
  })
  return lost?.map(knownDocument)[0]
}
