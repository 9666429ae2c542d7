/** The editable documents of found frames. Each is created when its frame is first shown. */
import {
  findMarkedSecrets,
  hasSecrets,
  type Layout,
  sameBytes,
  sameSpec,
  type Secrecy,
  strongestOf,
  worstOf,
} from '../../../codec/index.ts'
import type { ByteDocument, DocumentState } from '../../document/byte-document.ts'
import { createByteDocument } from '../../document/create-document.ts'
import type { UndoHistory } from '../../document/history.ts'
import { documentSecrecy, shownSecrets } from '../../document/secret-content.ts'
import { formatsOf, layoutOf } from '../../document/source.ts'
import type { FoundFrame, InputResult } from '../../workers/paste-types.ts'
import { followHeader } from './chosen-spec.ts'

/** A document's id must be unique in the page. */
let lastId = 0

export class FrameDocuments {
  readonly #documents = new WeakMap<FoundFrame, ByteDocument>()
  /** Of each frame as it was found. */
  readonly #secretCounts = new WeakMap<FoundFrame, number>()

  constructor(
    private readonly history?: UndoHistory,
    private readonly onEdit?: (document: ByteDocument) => void,
    private readonly beginDocument?: () => void,
  ) {}

  /** The document of a frame; undefined if the frame has not been shown yet. */
  find(frame: FoundFrame): ByteDocument | undefined {
    return this.#documents.get(frame)
  }

  /** The document of a frame. It is created on first use, and keeps that history. */
  of(frame: FoundFrame, history = this.history): ByteDocument {
    const known = this.find(frame)
    if (known) return known
    const { bytes, spec, topics, printed } = frame
    const made = createByteDocument(
      { id: `frame-${String(++lastId)}`, bytes, spec, formats: formatsOf(frame), topics, printed },
      { history, specAfter: followHeader, beginDocument: this.beginDocument },
    )
    this.#documents.set(frame, made)
    made.store.subscribe((now, before) => {
      if (now.bytes !== before.bytes || now.spec !== before.spec || now.formats !== before.formats) this.onEdit?.(made)
    })
    return made
  }

  /** Lets a frame that was found again, as it was or with its edits, continue its document from an earlier text. */
  share(earlier: FoundFrame, frame: FoundFrame): void {
    const document = this.of(earlier)
    this.#documents.set(frame, document)
    const { bytes, spec } = document.store.getState()
    // Edits are detected by comparing these two by identity.
    Object.assign(frame, {
      bytes: sameBytes(frame.bytes, bytes) ? bytes : earlier.bytes,
      spec: [spec, earlier.spec].find((one) => !('chosen' in one) && sameSpec(frame.spec, one)) ?? frame.spec,
    })
  }

  readonly withEdits = (frame: FoundFrame): FoundFrame => {
    const now = this.find(frame)?.store.getState()
    if (!now || (now.bytes === frame.bytes && now.spec === frame.spec)) return frame
    const { bytes, spec, layout } = now
    return {
      ...frame,
      bytes,
      spec,
      worst: worstOf(layout.problems),
      hasSecrets: frame.hasSecrets || hasSecrets(layout),
    }
  }

  readonly bytesOf = (frame: FoundFrame): Uint8Array => this.find(frame)?.store.getState().bytes ?? frame.bytes

  readonly layoutOf = (frame: FoundFrame): Layout => this.of(frame).store.getState().layout

  /** Whether the bytes of a frame differ from those that were found. */
  readonly isEdited = (frame: FoundFrame): boolean =>
    this.bytesOf(frame) !== frame.bytes && !sameBytes(this.bytesOf(frame), frame.bytes)

  hasSecrets(frame: FoundFrame): boolean {
    const state = this.find(frame)?.store.getState()
    return frame.hasSecrets || (state !== undefined && documentSecrecy(state) !== undefined)
  }

  /** Whether its document has more secrets than were found in its text. */
  readonly hasNewSecrets = (frame: FoundFrame): boolean => {
    const state = this.find(frame)?.store.getState()
    if (!state || !documentSecrecy(state)) return false
    if (!frame.hasSecrets) return true
    if (!this.#secretCounts.has(frame)) {
      const found = layoutOf({ ...frame, formats: formatsOf(frame) }, undefined, frame.printed)
      this.#secretCounts.set(frame, findMarkedSecrets(found).length)
    }
    return shownSecrets(state).length > this.#secretCounts.get(frame)!
  }

  /** Why something of an input, or of an edit of one of its frames, is masked. */
  secrecyOf(found: InputResult | null): Secrecy | undefined {
    if (!found) return undefined
    const ofText = found.hasSecrets ? (found.isUnvetted === true ? 'unvetted' : 'secret') : undefined
    return strongestOf([ofText, ...this.#listStates(found).map(documentSecrecy)])
  }

  /** An edit can give a value of the text the name of a secret. */
  hasSecretEdits(found: InputResult): boolean {
    return this.#listStates(found).some((state) => documentSecrecy(state) === 'secret')
  }

  #listStates({ frames }: Pick<InputResult, 'frames'>): DocumentState[] {
    return frames.flatMap((frame) => this.find(frame)?.store.getState() ?? [])
  }
}
