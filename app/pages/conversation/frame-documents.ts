/** The editable documents of a conversation's frames. Each is created when its frame is first shown. */
import {
  hasSecrets,
  type Layout,
  type Problem,
  type ProblemCode,
  sameBytes,
  sameSpec,
  worstOf,
} from '../../../codec/index.ts'
import { createByteDocument, type ByteDocument } from '../../document/byte-document.ts'
import type { UndoHistory } from '../../document/history.ts'
import { formatsOf } from '../../document/source.ts'
import { followHeader } from '../../features/paste/chosen-spec.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'

const documents = new WeakMap<FoundFrame, ByteDocument>()
const histories = new WeakMap<FoundFrame, UndoHistory>()
const listeners = new Set<(document: ByteDocument) => void>()
let opened = 0
let edits = 0

export const countFrameEdits = (): number => edits

/** Calls `listener` after each edit of a frame. Returns a cleanup function. */
export function onFrameEdit(listener: (document: ByteDocument) => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

/** The document of a frame; undefined if the frame has not been shown yet. */
export const knownDocument = (frame: FoundFrame): ByteDocument | undefined => documents.get(frame)

/** Makes the documents that these frames will get record their edits in one history. A frame keeps its first one. */
export function shareHistory(frames: readonly FoundFrame[], history: UndoHistory): void {
  for (const frame of frames) if (!histories.has(frame)) histories.set(frame, history)
}

/** Lets a frame that was found again, as it was or with its edits, continue its document from an earlier text. */
export function shareDocument(earlier: FoundFrame, frame: FoundFrame): void {
  const document = documentOf(earlier)
  documents.set(frame, document)
  const { bytes, spec } = document.store.getState()
  // Edits are detected by comparing these two by identity.
  Object.assign(frame, {
    bytes: sameBytes(frame.bytes, bytes) ? bytes : earlier.bytes,
    spec: [spec, earlier.spec].find((one) => !('chosen' in one) && sameSpec(frame.spec, one)) ?? frame.spec,
  })
}

/** A frame with its edits. */
export function withEdits(frame: FoundFrame): FoundFrame {
  const now = knownDocument(frame)?.store.getState()
  if (!now || (now.bytes === frame.bytes && now.spec === frame.spec)) return frame
  const { bytes, spec, layout } = now
  return { ...frame, bytes, spec, worst: worstOf(layout.problems), hasSecrets: frame.hasSecrets || hasSecrets(layout) }
}

/** The bytes of a frame with its edits. */
export const bytesNow = (frame: FoundFrame): Uint8Array => knownDocument(frame)?.store.getState().bytes ?? frame.bytes

export const layoutNow = (frame: FoundFrame): Layout => documentOf(frame).store.getState().layout

/** The document of a frame. It is created on first use. */
export function documentOf(frame: FoundFrame): ByteDocument {
  const known = documents.get(frame)
  if (known) return known
  const { bytes, spec } = frame
  const made = createByteDocument(
    {
      id: `frame-${String(++opened)}`,
      bytes,
      spec,
      formats: formatsOf(frame),
      topics: frame.topics,
      printed: frame.printed,
    },
    { history: histories.get(frame), specAfter: followHeader },
  )
  documents.set(frame, made)
  made.store.subscribe((now, before) => {
    if (now.bytes === before.bytes && now.spec === before.spec && now.formats === before.formats) return
    edits++
    for (const listener of listeners) listener(made)
  })
  return made
}

/** Whether the pasted text says that it omits the end of the frame. */
export const lacksEnd = ({ holes, bytes }: FoundFrame): boolean => holes.includes(bytes.length)

const UNKNOWN_START_CODES: readonly ProblemCode[] = ['unknown-api', 'unknown-version', 'unknown-record-type']

const isAboutSize = ({ code, start }: Problem): boolean =>
  code === 'size-mismatch' || (code === 'negative-length' && start === 0)

/** Whether even the best guess at what the bytes are fails at their start, with no size to confirm that they are a frame. */
export function startsNoFrame(frame: FoundFrame): boolean {
  const { bytes, spec, layout } = documentOf(frame).store.getState()
  if (frame.sure || frame.foreign || bytes !== frame.bytes || !sameSpec(spec, frame.spec)) return false
  const codes = layout.problems.flatMap(({ code, severity }) => (severity === 'error' ? code : []))
  const hasRightSize = layout.subject.hasSize === true && !layout.problems.some(isAboutSize)
  return !hasRightSize && codes.some((code) => UNKNOWN_START_CODES.includes(code))
}
