/** What the page shows while its text changes. Frames keep their edits where they can, and edits that are lost can be restored. */
import { createStore } from 'zustand/vanilla'
import { sameBytes, sameSpec } from '../../../../codec/index.ts'
import type { ShownBytes } from '../../../document/shown-bytes.ts'
import { type Pasted, pasteStore } from '../../../features/paste/paste-store.ts'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import { bytesNow, documentOf, knownDocument, shareDocument } from '../frame-documents.ts'
import { isPlainHex, showText } from './shown-text.ts'

interface LiveState {
  /** The last text in which something was found. It stays on screen while a byte is half typed. */
  readonly shown: Pasted | null
  /** Earlier texts whose frames had edits, the newest last. */
  readonly discarded: readonly Pasted[]
}

export const liveStore = createStore<LiveState>()(() => ({ shown: null, discarded: [] }))

/** The frames on screen that have a fault. */
export const faultStore = createStore<{ readonly faulty: readonly ShownBytes[] }>()(() => ({ faulty: [] }))

export function showFaults(shown: readonly ShownBytes[]): void {
  const faulty = shown.filter(({ fault }) => fault)
  if (faulty.length + faultStore.getState().faulty.length > 0) faultStore.setState({ faulty })
}

/** A frame or text that differs by at most this many bytes or characters from the one before was typed in, not replaced. */
const MAX_TYPED_BYTES = 8

const framesOf = (pasted: Pasted | null): readonly FoundFrame[] => pasted?.found?.frames ?? []
const hasItems = ({ found }: Pasted): boolean => found !== null && found.items.length > 0

/** Keeps `liveStore` up to date with the paste store. Returns a cleanup function. */
export function followText(): () => void {
  const first = pasteStore.getState()
  liveStore.setState({ shown: hasItems(first) ? first : null, discarded: [] })
  return pasteStore.subscribe((now) => {
    const { shown, discarded } = liveStore.getState()
    if (now.found === shown?.found || (now.status !== 'empty' && (now.status !== 'read' || !hasItems(now)))) return
    const isLost = shown !== null && !carryOver(shown, framesOf(now), now.isNew)
    // Undo in the box can have restored one.
    const others = discarded.filter(({ found }) => found !== now.found)
    liveStore.setState({ shown: now.found && now, discarded: isLost ? [...others, shown] : others })
  })
}

/** Makes the text as it is shown, with the frames' edits, the one that is read. Call it before reading it in another way. */
export function commitText(): void {
  const paste = pasteStore.getState()
  const { text, move } = showText(paste)
  if (text !== paste.text) pasteStore.setState({ text, part: paste.part && move(paste.part), status: 'reading' })
}

/** Goes back to an earlier text, with the edits of its frames. Returns false if no edits were discarded. */
export function restoreEdits(): boolean {
  const earlier = liveStore.getState().discarded.at(-1)
  if (!earlier) return false
  pasteStore.getState().restore(earlier)
  return true
}

/**
 * Gives unchanged frames their documents, and retyped ones the format that was chosen for them. Returns false if edits
 * are lost.
 */
function carryOver(before: Pasted, after: readonly FoundFrame[], isNew: boolean): boolean {
  const arePreserved = framesOf(before).map((frame, index) => {
    const document = knownDocument(frame)
    if (!document || after.some((other) => knownDocument(other) === document)) return true
    const { bytes, spec } = document.store.getState()
    const retyped = after[index]
    const candidates = [...(retyped ? [retyped] : []), ...after].filter((other) => !knownDocument(other))
    const isInText = bytes === frame.bytes || isPlainHex(before, frame)
    const same = candidates.find(
      (other) =>
        (sameBytes(other.bytes, bytes) || (!isInText && !isNew && sameBytes(other.bytes, frame.bytes))) &&
        (sameSpec(other.spec, frame.spec) || sameSpec(other.spec, spec)) &&
        other.printed?.record.topic === frame.printed?.record.topic,
    )
    if (same) shareDocument(frame, same)
    else if (retyped && !knownDocument(retyped) && !sameSpec(spec, frame.spec) && isRetyped(bytes, retyped.bytes))
      documentOf(retyped).replace({ spec })
    return same !== undefined || isInText || (retyped !== undefined && sameBytes(bytes, bytesNow(retyped)))
  })
  return arePreserved.every(Boolean)
}

/** Whether two texts or two frames differ as they do after a few keystrokes. */
export function isRetyped<T extends Uint8Array | string>(before: T, after: T): boolean {
  const shorter = Math.min(before.length, after.length)
  let [head, tail] = [0, 0]
  while (head < shorter && before[head] === after[head]) head++
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return Math.max(before.length, after.length) - head - tail <= MAX_TYPED_BYTES
}
