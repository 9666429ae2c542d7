/** The frames of a side's version steps, with the edits between them. It can give all their values in any version. */
import { decodePlain } from '../../frame/decode.ts'
import { hasRecordFormats } from '../samples.ts'
import type { MemberValue } from './carry-over.ts'
import { type FrameValues, moveValues, structsOf, type Subject, valuesOf } from './convert-values.ts'
import { createMerger, type Merging, shareUnedited } from './merge-edits.ts'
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
  readonly #recordVersions = new Map<Uint8Array, number>()

  constructor(
    private readonly subject: Subject,
    steps: readonly { readonly from: VersionedFrame; readonly to: VersionedFrame }[],
    readonly newest: ReadFrame,
  ) {
    const read = (frame: VersionedFrame): ReadFrame => ({ values: readValues(subject, frame), version: frame.version })
    this.#first = steps[0] ? read(steps[0].from) : newest
    this.#steps = steps.map(({ to }, i) => {
      const [shown, next] = [read(to), steps[i + 1]?.from]
      const { values, version } = next ? read(next) : newest
      return { shown, edited: { values: shareUnedited(shown.values, values) as FrameValues, version } }
    })
    if (steps.length > 0 && hasRecordFormats(subject.api[subject.side]))
      for (const { values, version } of [this.#first, ...this.#steps.map(({ edited }) => edited)])
        this.#noteRecords(values.body, version)
    this.versions = [...new Set([...steps.map(({ from }) => from.version), newest.version])]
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
  merge(version: number, { givenUp, ...options }: Omit<Merging, 'onLostRecords'>): FrameValues {
    const { subject } = this
    const structs = structsOf(subject, version)
    const move = (frame: ReadFrame): FrameValues => moveValues(subject, frame.values, frame.version, version)
    let full = move(this.#first)
    for (const step of this.#steps) {
      const told = step === this.#steps.at(-1) ? givenUp : undefined
      const onLostRecords = (records: Uint8Array): void => {
        const versions = { message: subject.api[subject.side], from: this.versionOf(records), to: step.shown.version }
        if (told) convertRecords(records, versions, told)
      }
      const [shown, edited] = [move(step.shown), move(step.edited)]
      const mergePart = (part: keyof FrameValues) =>
        createMerger(structs[part], { ...options, givenUp: told, onLostRecords })(full[part], shown[part], edited[part])
      full = { header: mergePart('header'), body: mergePart('body') }
    }
    return full
  }
}
