/** The interface between the conversation reader and the loaders that bring frames into it. */
import type { StoredConversation } from '../../../codec/index.ts'
import type { ListAnalysis } from './list-analysis.ts'
import type { ShownList } from './shown-list.ts'
import type { ConversationState } from './types.ts'

/** The part of the conversation's state that the loader knows. */
export type LoaderState = Pick<
  ConversationState,
  'phase' | 'name' | 'bytesRead' | 'size' | 'secondsLeft' | 'searched' | 'tap' | 'hasKeys' | 'withoutKey'
>

/** Brings frames into a conversation. */
export interface Loader {
  readonly state: LoaderState
  /** Stops reading. The frames read so far stay. */
  readonly stop: () => void
}

/** The conversation that a loader fills. */
export interface LoaderContext {
  readonly stored: StoredConversation
  readonly analysis: ListAnalysis
  readonly shown: ShownList
  /** Adds a remark for the page. */
  readonly remark: (text: string) => void
  readonly onFailure: (error: unknown) => void
  /** Reports the state to the page; throttled unless `atOnce` is set. */
  readonly progress: (atOnce?: boolean) => void
}

export const NO_CODECS =
  'The code for compressed batches could not be loaded, so they are not examined. Reload the page to try again.'
