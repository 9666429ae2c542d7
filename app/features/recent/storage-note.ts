/** What a page says about a document that is not stored. */
import type { SaveResult } from '../../document/autosave.ts'
import { MAX_DOCUMENT_BYTES, type WriteFailure } from '../../document/stored-documents.ts'

const CAUSES: Readonly<Record<WriteFailure, string>> = {
  'too-large': `it is larger than ${MAX_DOCUMENT_BYTES / 1e6} MB`,
  'no-room': 'this browser’s storage has no room for it',
  unavailable: 'this browser’s storage is unavailable',
}

/** Empty unless the document has secrets or its last write failed. `remedy` says how to keep it. */
export function describeUnstored(result: SaveResult | undefined, hasSecrets: boolean, remedy: string): string {
  if (hasSecrets) {
    const removal = result === 'removed' ? ' Its earlier version was removed from them.' : ''
    return `Not added to recent documents: it holds a password or a token.${removal}`
  }
  return isFailure(result) ? `Not stored: ${CAUSES[result]}. ${remedy}` : ''
}

const isFailure = (result: SaveResult | undefined): result is WriteFailure => result !== undefined && result in CAUSES
