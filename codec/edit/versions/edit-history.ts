/** The frames of a side's version steps, with the edits between them. It can give all their values in any version. */
import { decodePlain } from '../../frame/decode.ts'
import { hasRecordFormats } from '../samples.ts'
import type { MemberValue } from './carry-over.ts'
import { type Batch, elementsOf, findBatch } from './conversions.ts'
import { type FrameValues, moveValues, structsOf, type Subject, valuesOf } from './convert-values.ts'
import { createMerger, type Merging, pairWithShown } from './merge-edits.ts'
import { NEW, type Origins, SOURCES } from './origins.ts'
import { convertRecords } from './record-versions.ts'

export interface VersionedFrame {
  readonly bytes: Uint8Array
  readonly version: number
}

interface ReadFrame {
  readonly values: FrameValues
  readonly version: number
}

/** Nested formats are not opened, since their bytes are the value. */
export const readValues = ({ api, side }: Subject, { bytes, version }: VersionedFrame): FrameValues =>
  valuesOf(decodePlain(bytes, { format: 'size+header+body', side, apiKey: api.apiKey, version }))

export class EditHistory {
  /** The versions in which the user has seen or edited values that a step started from. */
  readonly versions: readonly number[]
  readonly #first: ReadFrame
  readonly #steps: readonly { readonly shown: ReadFrame; readonly edited: ReadFrame }[]
  readonly #batch: Batch | undefined
  /** The index that the batch's first element had in the first frame, and after the edits of each step. */
  readonly #leads = [0]
  readonly #recordVersions = new Map<Uint8Array, number>()

  constructor(
    private readonly subject: Subject,
    steps: readonly { readonly from: VersionedFrame; readonly to: VersionedFrame; readonly origins?: Origins }[],
    readonly newest: ReadFrame,
  ) {
    const read = (frame: VersionedFrame): ReadFrame => ({ values: readValues(subject, frame), version: frame.version })
    this.#first = steps[0] ? read(steps[0].from) : newest
    this.#steps = steps.map(({ to, origins }, i) => {
      const [shown, next] = [read(to), steps[i + 1]?.from]
      const { values, version } = next ? read(next) : newest
      const paired = pairWithShown(shown.values, values, origins && { parts: { body: origins } })
      return { shown, edited: { values: paired as FrameValues, version } }
    })
    if (steps.length > 0 && hasRecordFormats(subject.api[subject.side]))
      for (const { values, version } of [this.#first, ...this.#steps.map(({ edited }) => edited)])
        this.#noteRecords(values.body, version)
    this.#batch = findBatch(subject.api[subject.side])
    for (const { edited } of this.#steps.toReversed()) {
      const sources = this.#batch && SOURCES.get(elementsOf(edited.values.body[this.#batch.key]))
      this.#leads.unshift(sources ? (sources.indexes[this.#leads[0]!] ?? NEW) : this.#leads[0]!)
    }
    const versions = [...steps.map(({ from }) => from.version), newest.version]
    // The values of an element that is no longer the first are only seen in a version with the batch.
    if (this.#leads[0] !== 0 && Math.min(...versions) < this.#batch!.since) versions.push(this.#batch!.since)
    this.versions = [...new Set(versions)]
  }

  #noteRecords(value: MemberValue, version: number): void {
    if (value instanceof Uint8Array) this.#recordVersions.set(value, version)
    else if (typeof value === 'object' && value !== null)
      for (const part of Object.values(value)) this.#noteRecords(part as MemberValue, version)
  }

  /** The version whose format a record set of a merge's result has. */
  versionOf(records: Uint8Array): number {
    return this.#recordVersions.get(records) ?? this.newest.version
  }

  /** The values of all frames, moved to `version`. Only the newest edits are reported: earlier steps have told the rest. */
  merge(version: number, { onGivenUp, ...options }: Omit<Merging, 'onLostRecords'>): FrameValues {
    const { subject } = this
    const structs = structsOf(subject, version)
    // A version without the batch shows the element that is first now, wherever that was in the earlier frames.
    const batch = this.#batch && version < this.#batch.since ? this.#batch : undefined
    const move = ({ values: { header, body }, version: own }: ReadFrame, at: number): FrameValues =>
      moveValues(subject, { header, body: batch?.select(body, this.#leads[at]!) ?? body }, own, version)
    let full = move(this.#first, 0)
    for (const [i, step] of this.#steps.entries()) {
      const report = step === this.#steps.at(-1) ? onGivenUp : undefined
      const onLostRecords: Merging['onLostRecords'] = (records, why) => {
        const versions = { message: subject.api[subject.side], from: this.versionOf(records), to: step.shown.version }
        const names = new Set<string>()
        if (report) convertRecords(records, versions, names)
        for (const name of names) report!({ name, ...why })
      }
      const [shown, edited] = [move(step.shown, i), move(step.edited, i + 1)]
      const mergePart = (part: keyof FrameValues) =>
        createMerger(structs[part], { ...options, onGivenUp: report, onLostRecords })(
          full[part],
          shown[part],
          edited[part],
        )
      full = { header: mergePart('header'), body: mergePart('body') }
    }
    return full
  }
}
