/** What the conversation worker exposes: its reader, which a changed paste replaces without a new worker. */
import type { FoundFrame } from '../paste-types.ts'
import { ConversationReader } from './conversation-reader.ts'
import type { ConversationReply } from './types.ts'
import { installMessageFiles } from '../../../codec/index.ts'

/** The page keeps its old rows for at most this long, so that typing does not make the list flicker. */
const MAX_HOLD_MS = 300

type Emit = (reply: ConversationReply) => void

export class ReaderHost {
  reader: ConversationReader
  readonly installMessageFiles = installMessageFiles

  constructor(private readonly emit: Emit) {
    this.reader = this.#createReader(emit)
  }

  /**
   * Replaces the reader with one for these frames. Its updates are held back until it is done, or for `MAX_HOLD_MS`.
   * Resolves when the analysis is complete.
   */
  async openPaste(frames: readonly FoundFrame[], filter: string): Promise<void> {
    let held: ConversationReply[] | undefined = []
    let isRead = false
    const release = (): void => {
      clearTimeout(timer)
      if (held?.length && this.reader === reader) this.emit(Object.assign({}, ...held) as ConversationReply)
      held = undefined
    }
    const releaseIfComplete = (): void => {
      const records = held?.findLast((reply) => 'records' in reply)?.records
      if (isRead && (!reader.records.isWatched || records?.status === 'done')) release()
    }
    const timer = setTimeout(release, MAX_HOLD_MS)
    const reader = this.#createReader((reply) => {
      if (!held || 'warning' in reply) return this.emit(reply)
      held.push(reply)
      releaseIfComplete()
    })
    const previous = this.reader
    this.reader = reader
    reader.continueFrom(previous)
    await reader.openPaste(frames, filter)
    isRead = true
    releaseIfComplete()
  }

  /** Creates a reader whose updates are ignored once it has been replaced. */
  #createReader(emit: Emit): ConversationReader {
    const reader: ConversationReader = new ConversationReader((reply) => {
      if (this.reader === reader) emit(reply)
    })
    return reader
  }
}
