/** Writes bytes by hand into a document. All that is written at one place is one step of undo. */
import { createStore } from 'zustand/vanilla'
import {
  sameBytes,
  writeBytes,
  type LengthPolicy,
  type Layout,
  type Splice,
  type WriteResult,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'

/** What was written since the caret was last put somewhere else. */
export interface Writing extends WriteResult {
  /** The rows over the bytes before. */
  readonly base: Layout
  /** What replaces which of the bytes before. */
  readonly change: Splice
  /** Whether lengths and checksums follow. */
  readonly around: LengthPolicy
  /** Names the step of undo. */
  readonly run: string
}

interface WriterState {
  readonly writing: Writing | null
  /** The bytes with the lengths and checksums that were written over; null where these are right or cannot be known. */
  readonly mended: Uint8Array | null
}

let runs = 0

/** For bytes in which a length or checksum was typed over: the same bytes with the right ones. Apply fix uses them. */
export const repairedBytes = new WeakMap<Uint8Array, Uint8Array>()

export class ByteWriter {
  readonly store = createStore<WriterState>(() => ({ writing: null, mended: null }))
  /** Called when something else has changed the bytes, such as an undo; with the caret's place in them, if it is known. */
  onChanged: ((caret: number | undefined) => void) | undefined
  /** Where the caret belongs in bytes that undo and redo lead to: where the next writing began, or the last one ended. */
  readonly #carets = new WeakMap<Uint8Array, number>()
  /** The rows over `mended` before the present writing. */
  #sound: Layout | undefined

  constructor(readonly document: ByteDocument) {
    // Undo, an edit in the tree, another version: what was known of the bytes is no longer true.
    document.store.subscribe(({ bytes }, before) => {
      const { writing, mended } = this.store.getState()
      if (bytes === before.bytes || bytes === writing?.bytes) return
      if (writing || mended) this.#forget()
      this.onChanged?.(this.#carets.get(bytes))
    })
  }

  #forget(): void {
    this.#sound = undefined
    this.store.setState({ writing: null, mended: null })
  }

  /** Puts bytes in the place of a range of those that are shown. Returns the offset behind them. */
  put(start: number, end: number, bytes: Uint8Array): number {
    const { writing, mended } = this.store.getState()
    const { layout } = this.document.store.getState()
    const change = writing && joined(writing, { start, end, bytes })
    if (!change) this.#sound = mended && mended.length === layout.bytes.length ? layout.subject.read(mended) : layout
    const next: Omit<Writing, keyof WriteResult> =
      writing && change
        ? { ...writing, change }
        : { base: layout, change: { start, end, bytes }, around: 'follow', run: `written ${String(++runs)}` }
    const written = this.#write(next)
    // Of a writing that goes on, there can be bytes before these.
    const kept = writing && change ? Math.max(0, start - writing.at) : 0
    const behind = written.at + kept + bytes.length
    this.#carets.set(next.base.bytes, next.change.start).set(written.bytes, behind)
    return behind
  }

  #write(next: Omit<Writing, keyof WriteResult>): WriteResult {
    const { base, change, around, run } = next
    const written = writeBytes(base, change, around)
    const mended = writeBytes(this.#sound ?? base, change, 'mend').bytes
    if (!sameBytes(mended, written.bytes)) repairedBytes.set(written.bytes, mended)
    const path = base.at(change.start)
    // First, so that the document's new bytes are known to be these.
    this.store.setState({
      writing: { ...next, ...written },
      mended: sameBytes(mended, written.bytes) ? null : mended,
    })
    this.document.write(written.bytes, run, path < 0 ? undefined : base.path(path))
    return written
  }

  /** Lets lengths and checksums around the present writing follow, or leaves them as they were. */
  choose(around: LengthPolicy): void {
    const { writing } = this.store.getState()
    if (writing) this.#write({ ...writing, around })
  }

  /** Ends the writing: what comes next is a step of its own. */
  end(): void {
    if (this.store.getState().writing) this.store.setState({ writing: null })
  }

  /** Takes back what was written, and returns where it began; undefined where nothing was. */
  takeBack(): number | undefined {
    const { writing } = this.store.getState()
    if (!writing) return undefined
    this.#forget()
    this.document.write(writing.base.bytes, writing.run)
    return writing.change.start
  }
}

/** One change out of a writing and a change to what it left, where they touch. */
function joined({ at, change }: Writing, next: Splice): Splice | undefined {
  const end = at + change.bytes.length
  if (next.start > end || next.end < at) return undefined
  const before = Math.max(0, at - next.start)
  // A length before the writing has grown: its bytes are not where they were.
  if (before > 0 && at !== change.start) return undefined
  const kept = change.bytes.subarray(0, Math.max(0, next.start - at))
  const rest = change.bytes.subarray(Math.min(change.bytes.length, Math.max(0, next.end - at)))
  return {
    start: change.start - before,
    end: change.end + Math.max(0, next.end - end),
    bytes: Uint8Array.from([...kept, ...next.bytes, ...rest]),
  }
}
