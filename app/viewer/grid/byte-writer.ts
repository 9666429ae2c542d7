/** Writes typed bytes into a document. Consecutive writes at one position are one undo step. */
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

/** What was written since the caret was last moved. */
export interface Writing extends WriteResult {
  /** The layout before the first write. */
  readonly base: Layout
  /** All writes so far, as one splice of `base`. */
  readonly change: Splice
  /** What `change` was before each further byte or character. */
  readonly earlier: readonly Splice[]
  /** Whether the enclosing lengths and checksums are updated. */
  readonly around: LengthPolicy
  /** The key of its undo step. */
  readonly run: string
}

interface WriterState {
  readonly writing: Writing | null
  /** The bytes with overwritten lengths and checksums corrected; null if those are right or cannot be known. */
  readonly repaired: Uint8Array | null
}

let runs = 0

/** For bytes in which a length or checksum was typed over: the same bytes with the right ones. Apply fix uses them. */
export const repairedBytes = new WeakMap<Uint8Array, Uint8Array>()

/** For bytes that were typed in: the layout before, and what was written over it. The verdict names those bytes. */
export const typedBytes = new WeakMap<Uint8Array, Pick<Writing, 'base' | 'change'>>()

export class ByteWriter {
  readonly store = createStore<WriterState>(() => ({ writing: null, repaired: null }))
  /**
   * Called when something else, such as an undo, has changed the bytes; with the caret's offset in them, if it is
   * known.
   */
  onChanged: ((caret: number | undefined) => void) | undefined
  /** The caret for each state that undo and redo can reach: where the next write began, or the last one ended. */
  readonly #carets = new WeakMap<Uint8Array, number>()
  /** The layout of the repaired bytes before the current write. */
  #repairedLayout: Layout | undefined

  constructor(readonly document: ByteDocument) {}

  /**
   * Forgets the current write when it no longer applies: after an undo, an edit in the tree or a version change.
   * Returns a cleanup function, without which the document would keep the grid in memory.
   */
  watch(): () => void {
    return this.document.store.subscribe(({ bytes, lockReason }, before) => {
      if (lockReason) this.end()
      const { writing, repaired } = this.store.getState()
      if (bytes === before.bytes || bytes === writing?.bytes) return
      if (writing || repaired) this.#forget()
      this.onChanged?.(this.#carets.get(bytes))
    })
  }

  #forget(): void {
    this.#repairedLayout = undefined
    this.store.setState({ writing: null, repaired: null })
  }

  /** Replaces `[start, end)` of the displayed bytes. Returns the offset after the new ones. */
  put(start: number, end: number, bytes: Uint8Array): number {
    const { writing } = this.store.getState()
    return this.#splice({ start, end, bytes }, writing ? [...writing.earlier, writing.change] : [])
  }

  /** Like `put`, for the second digit of a byte: `takeBack` reverts both digits. */
  complete(offset: number, byte: number): number {
    const { writing } = this.store.getState()
    return this.#splice({ start: offset, end: offset + 1, bytes: Uint8Array.of(byte) }, writing?.earlier ?? [])
  }

  /** Reverts the last byte or character of the current write, and returns its offset; undefined if there is none. */
  takeBack(): number | undefined {
    const { writing } = this.store.getState()
    const change = writing?.earlier.at(-1)
    if (!writing || !change) return this.revert()
    return this.#write({ ...writing, change, earlier: writing.earlier.slice(0, -1) }).at + change.bytes.length
  }

  #splice({ start, end, bytes }: Splice, earlier: readonly Splice[]): number {
    const { writing, repaired } = this.store.getState()
    const { layout } = this.document.store.getState()
    const change = writing && joined(writing, { start, end, bytes })
    if (!change)
      this.#repairedLayout =
        repaired && repaired.length === layout.bytes.length ? layout.subject.read(repaired) : layout
    const next: Omit<Writing, keyof WriteResult> =
      writing && change
        ? { ...writing, change, earlier }
        : {
            base: layout,
            change: { start, end, bytes },
            earlier: [],
            around: 'follow',
            run: `written ${String(++runs)}`,
          }
    const written = this.#write(next)
    // If this continues a write, earlier bytes of it can precede the new ones.
    const precedingBytes = writing && change ? Math.max(0, start - writing.at) : 0
    const endOffset = written.at + precedingBytes + bytes.length
    this.#carets.set(next.base.bytes, next.change.start).set(written.bytes, endOffset)
    return endOffset
  }

  #write(next: Omit<Writing, keyof WriteResult>): WriteResult {
    const { base, change, around, run } = next
    const written = writeBytes(base, change, around)
    const repaired = writeBytes(this.#repairedLayout ?? base, change, 'mend').bytes
    if (!sameBytes(repaired, written.bytes)) repairedBytes.set(written.bytes, repaired)
    typedBytes.set(written.bytes, { base, change })
    const path = base.at(change.start)
    // Update this store before the document, so that `watch` recognises the new bytes as its own.
    this.store.setState({
      writing: { ...next, ...written },
      repaired: sameBytes(repaired, written.bytes) ? null : repaired,
    })
    this.document.write(written.bytes, run, path < 0 ? undefined : base.path(path))
    return written
  }

  /** Chooses whether the lengths and checksums around the current write are updated or left as they were. */
  choose(around: LengthPolicy): void {
    const { writing } = this.store.getState()
    if (writing) this.#write({ ...writing, around })
  }

  /** Ends the current write, so that the next one is a new undo step. */
  end(): void {
    if (this.store.getState().writing) this.store.setState({ writing: null })
  }

  /** Reverts the current write, and returns its offset; undefined if there is none. */
  revert(): number | undefined {
    const { writing } = this.store.getState()
    if (!writing) return undefined
    this.#forget()
    this.document.write(writing.base.bytes, writing.run)
    return writing.change.start
  }
}

/** Merges a write and the next change into one splice, if they touch. */
function joined({ at, change }: Writing, next: Splice): Splice | undefined {
  const end = at + change.bytes.length
  if (next.start > end || next.end < at) return undefined
  const before = Math.max(0, at - next.start)
  // A length before the write has grown, so its bytes have shifted.
  if (before > 0 && at !== change.start) return undefined
  const precedingBytes = change.bytes.subarray(0, Math.max(0, next.start - at))
  const rest = change.bytes.subarray(Math.min(change.bytes.length, Math.max(0, next.end - at)))
  return {
    start: change.start - before,
    end: change.end + Math.max(0, next.end - end),
    bytes: Uint8Array.from([...precedingBytes, ...next.bytes, ...rest]),
  }
}
