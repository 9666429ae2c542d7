/**
 * An open document: bytes, their layout, edits with undo and redo, and the compressed rows that are open. This is what
 * views and commands see of it; `create-document.ts` makes one.
 *
 * The bytes are the only truth. An edit never changes the layout: it produces new bytes, which are decoded again.
 */
import type { StoreApi } from 'zustand/vanilla'
import type { Edit, Layout, Range, Splice, Value } from '../../codec/index.ts'
import type { KnownTopics } from '../workers/paste-types.ts'
import type { Undoable, UndoHistory } from './history.ts'
import type { OpenedRow } from './opened-rows.ts'
import type { DocumentSource, Formats } from './source.ts'

/** An edit, and the rows before it. Keystrokes in one field are one edit. */
export interface LastEdit extends Pick<DocumentState, 'layout' | 'opened'> {
  /** The kind of edit. `write` is typing in the grid. */
  readonly op: Edit['op'] | 'write'
  readonly path: string
}

/** An edit, and those that belong to it: all are made, in order and in one undo step, or none. */
export type Edits = Edit & { readonly also?: readonly Edit[] | undefined }

export interface DocumentState extends DocumentSource {
  /** The layout of exactly these bytes. */
  readonly layout: Layout
  /** The ranges of `bytes` that the last edit, fix, undo or redo changed. They stay until the next change. */
  readonly changed: readonly Range[]
  /** The path that the last edit set and the text of the value it had before. */
  readonly was: { readonly path: string; readonly text: string } | null
  /** The path of an element that was just added and is being filled in. */
  readonly newElement?: string | undefined
  /** The edit that led to these bytes; null if something else did, such as an undo. */
  readonly lastEdit: LastEdit | null
  /** Whether more keystrokes may still belong to `lastEdit`, because its field has not been left. */
  readonly isTyping: boolean
  /** While it is set, edits are refused with this sentence. The grid checks it before it calls `write`. */
  readonly lockReason?: string | undefined
  /** Why the last edit was refused, which left the bytes unchanged. An edit that fits, or leaving the field, clears it. */
  readonly refusal: { readonly path: string; readonly message: string } | null
  /** The compressed rows whose content is open, in the order in which they were opened. */
  readonly opened: readonly OpenedRow[]
}

export interface ByteDocument extends Undoable {
  /** Names the document in selection, focus and ids of elements; unique in the page. */
  readonly id: string
  readonly store: StoreApi<DocumentState>
  /** The source that it was created with. */
  readonly original: DocumentSource
  readonly topics: KnownTopics | undefined
  /** Whether its page stores its edits. */
  readonly isStored: boolean
  /** Its undo and redo, which several documents can share. */
  readonly history: UndoHistory
  /**
   * Makes one edit after those before it; a value that does not fit becomes a refusal. Resolves when the rows show the
   * edit, also those of opened rows. Never rejects. An edit other than `set` has `follow`, unless it says otherwise.
   * `formats` replaces the chosen formats in the same undo step.
   */
  edit(edit: Edits, formats?: Formats): Promise<void>
  /**
   * Like an edit that sets the value, but the field keeps its row until `settle`: the bytes around it keep their
   * reading, and a value that would remove the field waits. All keystrokes until then are one undo step.
   */
  type(path: string, value: Value, follow?: boolean, also?: Edits['also']): Promise<void>
  /**
   * Ends typing in a field: the value stays, its refusal is cleared, and the next keystroke starts a new undo step.
   * `next` is the field that has the focus now.
   */
  settle(next?: string): void
  /** Resolves when the edits so far are in the bytes. */
  flush(): Promise<void>
  /** Reverts everything typed into a field since it was last left, and removes it from the undo history. */
  cancel(path: string): Promise<void>
  /**
   * Shows another frame, as one undo step. It clears the marks, and sets none. If the user has edited this one, its page
   * begins a new document.
   */
  replace(next: Partial<DocumentSource> & Pick<DocumentSource, 'bytes'>): void
  /** The same for a change that continues the frame: a fix, or another way to decode it. */
  amend(next: Partial<Pick<DocumentSource, 'bytes' | 'spec' | 'formats'>>): void
  /** The same for a source that says itself what is edited, as that of a version step does. */
  continueWith(next: DocumentSource): void
  /** Marks what a fix has changed since `before`, in one step or several. */
  markFix(before: Layout, splices?: readonly Splice[]): void
  /**
   * Shows bytes that are typed in the grid. All calls with the same `run` are one undo step, however long the pauses.
   * `path` is the field that they overwrite.
   */
  write(bytes: Uint8Array, run: string, path?: string): void
  /** Replaces the bytes to follow an edit of another document with the same history, in that edit's undo step. */
  follow(bytes: Uint8Array): void
  /** Opens the content of the compressed row at `path`, at most `limit` bytes of it. Resolves when it is there. */
  open(path: string, limit?: number): Promise<void>
  /** Opens the compressed rows of ordinary size. */
  openSmall(): Promise<void>
  /** Closes a compressed row, even while it is being opened. */
  close(path: string): void
  /** Decodes keys and values again if the schemas have changed, or with other `topics`. It adds no undo step. */
  applySchemas(topics?: KnownTopics): void
  undo(): boolean
  redo(): boolean
}
