/** What the reader of a conversation and the parts that bring frames into it have in common. */
import type { StoredConversation } from '../../../codec/index.ts'
import type { Contents } from './contents.ts'
import type { ShownList } from './shown-list.ts'
import type { ConversationState } from './types.ts'

/** What is said of files or of live traffic, beside their exchanges. */
export type ReadingState = Pick<
  ConversationState,
  'phase' | 'name' | 'bytesRead' | 'size' | 'secondsLeft' | 'searched' | 'tap' | 'hasKeys' | 'withoutKey'
>

/** Brings frames into a conversation. */
export interface Reading {
  readonly state: ReadingState
  /** Reads no more; what is there stays. */
  readonly stop: () => void
}

/** The conversation that it brings them into. */
export interface ReadingParts {
  readonly stored: StoredConversation
  readonly contents: Contents
  readonly shown: ShownList
  /** Keeps a sentence for the page. */
  readonly remark: (text: string) => void
  readonly onFailure: (error: unknown) => void
  /** Tells the page how far things are, if that was not said a moment ago. */
  readonly progress: (atOnce?: boolean) => void
}

export const NO_CODECS =
  'The code for compressed batches could not be loaded, so they are not examined. Reload the page to try again.'
