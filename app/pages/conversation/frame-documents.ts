/** Where a conversation's views get the document of a frame, and what is known of a frame as it was found. */
import { createContext, useContext } from 'react'
import { type Problem, type ProblemCode, sameSpec } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import type { UndoHistory } from '../../document/history.ts'
import { FrameDocuments } from '../../features/paste/frame-documents.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'

export const captureDocuments = new FrameDocuments()

const Context = createContext((frame: FoundFrame, history?: UndoHistory): ByteDocument =>
  captureDocuments.of(frame, history),
)

/** A paste provides its own documents. */
export const DocumentOfProvider = Context.Provider

export const useDocumentOf = () => useContext(Context)

/** Whether the pasted text says that it omits the end of the frame. */
export const lacksEnd = ({ holes, bytes }: FoundFrame): boolean => holes.includes(bytes.length)

const UNKNOWN_START_CODES: readonly ProblemCode[] = ['unknown-api', 'unknown-version', 'unknown-record-type']

const isAboutSize = ({ code, start }: Problem): boolean =>
  code === 'size-mismatch' || (code === 'negative-length' && start === 0)

/** Whether even the best guess at what the bytes are fails at their start, with no size to confirm that they are a frame. */
export function startsNoFrame(frame: FoundFrame, document: ByteDocument): boolean {
  const { bytes, spec, layout } = document.store.getState()
  if (frame.sure || frame.foreign || bytes !== frame.bytes || !sameSpec(spec, frame.spec)) return false
  const codes = layout.problems.flatMap(({ code, severity }) => (severity === 'error' ? code : []))
  const hasRightSize = layout.subject.hasSize === true && !layout.problems.some(isAboutSize)
  return !hasRightSize && codes.some((code) => UNKNOWN_START_CODES.includes(code))
}
