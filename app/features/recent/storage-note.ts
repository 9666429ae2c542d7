/** What a page says about a document that is not stored, or not whole. */
import { MAX_DOCUMENT_BYTES, type WriteFailure } from '../../document/stored-documents.ts'

const CAUSES: Readonly<Record<WriteFailure, string>> = {
  'too-large': `it is larger than ${MAX_DOCUMENT_BYTES / 1e6} MB`,
  'no-room': 'this browser’s storage has no room for it',
  unavailable: 'this browser’s storage is unavailable',
}

/** `remedy` says how to keep it. */
export const describeUnstored = (failure: WriteFailure, remedy: string): string =>
  `Not stored: ${CAUSES[failure]}. ${remedy}`

export const STORED_MASKED = 'Stored with its password or token masked. Only this tab has the real bytes.'

/** For a text whose words are not stored. */
export const describeWords = (hasFrames: boolean, isMasked: boolean): string =>
  hasFrames
    ? `Recent documents has only the bytes${isMasked ? ', with secrets masked' : ''}.`
    : 'The text is not stored.'
