/** The stored form of frames. Their secrets are masked, also in the frames that they were made from. */
import { ASTERISK, decodeAs, isMasked, maskBytes, sumOf, type VersionStep } from '../../codec/index.ts'
import { describeEdits, MAX_LISTED_VALUES } from './edited-values.ts'
import { allowUnvetted, findSecretsToMask, type ShownFrame } from './stored-secrets.ts'
import type { StoredInfo } from './stored-documents.ts'
import { type DocumentSource, NO_FORMATS } from './source.ts'

/** Its property names must not change. Releases up to 2.0.0 store only `bytes`, `formats` and, in a paste, `spec`. */
export type StoredFrame = Omit<DocumentSource, 'topicNames'>

/** Writes the frames of one record, and gathers what its metadata says about them. */
export class FrameWriter {
  #values: string[] = []
  #isMasked = false
  readonly #written = new Set<Uint8Array>()

  /** For the start of a side, `shown` is what it has become. */
  write(frame: ShownFrame, shown = frame): StoredFrame {
    const { spec, formats, unedited, typed, steps } = frame
    const lengths = new Set(frame.maskedLengths)
    const masked = new Map<Uint8Array, Uint8Array>()
    const mask = (bytes: Uint8Array, own = spec): Uint8Array => {
      if (!masked.has(bytes)) {
        const ranges = findSecretsToMask(bytes === shown.bytes ? shown : { bytes, spec: own, formats }, shown)
        for (const { start, end } of ranges) lengths.add(end - start)
        masked.set(bytes, maskBytes(bytes, ranges))
        this.#written.add(bytes)
      }
      return masked.get(bytes)!
    }
    const maskEnd = <End extends VersionStep['from']>(end: End): End => ({
      ...end,
      bytes: mask(end.bytes, { ...spec, version: end.version }),
    })
    const stored: StoredFrame = {
      bytes: mask(frame.bytes),
      spec,
      formats,
      ...(unedited && { unedited: { bytes: mask(unedited.bytes, unedited.spec), spec: unedited.spec } }),
      ...(unedited && typed && { typed }),
      ...(steps && { steps: steps.map((step) => ({ ...step, from: maskEnd(step.from), to: maskEnd(step.to) })) }),
      ...((lengths.size > 0 || frame.maskedLengths) && { maskedLengths: [...lengths] }),
    }
    this.#isMasked ||= lengths.size > 0
    const room = MAX_LISTED_VALUES - this.#values.length
    if (unedited && room > 0) this.#values.push(...describeEdits(stored, frame.bytes).slice(0, room))
    return stored
  }

  /** Without edits, the record only serves a reload. */
  describe(hasEdits: boolean): Pick<StoredInfo, 'size' | 'values' | 'isMasked' | 'kind' | 'isUnlisted'> {
    const size = sumOf([...this.#written], ({ length }) => length)
    return {
      size,
      values: this.#values,
      isMasked: this.#isMasked,
      kind: hasEdits ? 'edited' : 'paste',
      isUnlisted: !hasEdits,
    }
  }
}

export const isStoredFrame = (frame?: Partial<StoredFrame>): boolean =>
  frame === undefined || (frame.bytes instanceof Uint8Array && frame.formats instanceof Map)

/** Documents compare their formats by identity, which the storage does not keep. */
export function readFrame(frame: StoredFrame): DocumentSource {
  allowUnvetted(frame.bytes)
  if (frame.unedited) allowUnvetted(frame.unedited.bytes)
  return { ...frame, formats: frame.formats.size > 0 ? frame.formats : NO_FORMATS }
}

/** What a record has of a frame, to tell whether that has changed. */
export const listParts = ({ bytes, spec, formats, steps, unedited }: DocumentSource): unknown[] => [
  bytes,
  spec,
  formats,
  steps,
  unedited,
]

/** A frame from a URL, which has its secrets masked too. If it is this tab's edit, that counts from `start`. */
export function markLinked(frame: DocumentSource, start: DocumentSource, isEdited: boolean): DocumentSource {
  if (frame.bytes === start.bytes && !isEdited) return frame
  const unedited = isEdited ? { bytes: start.bytes, spec: start.spec } : undefined
  return {
    ...frame,
    unedited,
    maskedLengths: frame.bytes.includes(ASTERISK) && isMasked(decodeAs(frame.bytes, frame.spec)) ? [] : undefined,
  }
}
