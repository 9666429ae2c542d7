/** The frames of a side's version steps, with the edits between them. It can give all their values in any version. */
import { decodePlain } from '../../frame/decode.ts'
import { type FrameValues, moveValues, structsOf, type Subject, valuesOf } from './convert-values.ts'
import { createMerger, type Merging } from './merge-edits.ts'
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
  readonly #steps: readonly { readonly from: ReadFrame; readonly to: ReadFrame }[]
  readonly #recordVersions = new Map<Uint8Array, number>()

  constructor(
    private readonly subject: Subject,
    steps: readonly { readonly from: VersionedFrame; readonly to: VersionedFrame }[],
    readonly newest: ReadFrame,
  ) {
    const read = (frame: VersionedFrame): ReadFrame => ({ values: readValues(subject, frame), version: frame.version })
    this.#steps = steps.map(({ from, to }) => ({ from: read(from), to: read(to) }))
    this.versions = [...new Set([...steps.map(({ from }) => from.version), newest.version])]
  }

  /** The version whose format a record set of a merge's result has. */
  versionOf(records: Uint8Array): number {
    return this.#recordVersions.get(records) ?? this.newest.version
  }

  /** The values of all frames, moved to `version`. Only the newest edits are reported: earlier steps have told the rest. */
  merge(version: number, { givenUp, ...options }: Omit<Merging, 'onRecords'>): FrameValues {
    const { subject } = this
    const structs = structsOf(subject, version)
    const move = (frame: ReadFrame): FrameValues => moveValues(subject, frame.values, frame.version, version)
    let full = move(this.#steps[0]?.from ?? this.newest)
    for (const [i, { from, to }] of this.#steps.entries()) {
      const next = this.#steps[i + 1]?.from
      const told = next ? undefined : givenUp
      const onRecords: Merging['onRecords'] = (records, isEdited) => {
        if (!this.#recordVersions.has(records)) this.#recordVersions.set(records, from.version)
        const versions = { message: subject.api[subject.side], from: this.versionOf(records), to: to.version }
        if (isEdited && told) convertRecords(records, versions, told)
      }
      const [shown, edited] = [move(to), move(next ?? this.newest)]
      const mergePart = (part: keyof FrameValues) =>
        createMerger(structs[part], { ...options, givenUp: told, onRecords })(full[part], shown[part], edited[part])
      full = { header: mergePart('header'), body: mergePart('body') }
    }
    return full
  }
}
