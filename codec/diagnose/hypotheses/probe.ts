/** What a hypothesis works with: the bytes, their layout, and a metered way to decode them again. */
import type { Splice } from '../../bytes/byte-arrays.ts'
import type { Layout } from '../../layout/layout.ts'
import type { Cause, ExplanationDetails, FieldLocation, ExplanationCode } from '../diagnosis.ts'
import { TRUNCATION_CODES } from '../score/plausibility.ts'
import { lacksOnlyItsEnd, severeProblems } from '../severe-problems.ts'
import { hasSwappedSize } from '../possible-specs.ts'
import type { Meter } from '../meter.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { decodePlain } from '../../frame/decode.ts'
import { opened } from '../../frame/nested-formats.ts'
import { hasHeader, hasSize, headerStart, isFrame } from '../../frame/frame-spec.ts'

/** One explanation to try. */
export interface FixAttempt {
  readonly code: ExplanationCode
  readonly spec: FrameSpec
  /** Whether to try the unchanged bytes with `spec`. They must then fit, unless `changes` correct them. */
  readonly asIs?: boolean
  /** The changes that correct the bytes; the size of a frame is corrected too. */
  readonly changes?: readonly Splice[]
  /** How to read the corrected bytes, if not by `spec` with its usual header version. */
  readonly fixedSpec?: FrameSpec
  /** A path takes time to find, so it is computed only for attempts that succeed. */
  readonly at: { readonly offset: number; readonly end: number; readonly path: string | (() => string) }
  readonly facts?: ExplanationDetails
  readonly also?: readonly Cause[]
  /** A wrong checksum that the changes replace. It is one more mistake, but says nothing for or against this one. */
  readonly checksum?: Cause | undefined
  /** How unlikely its mistakes are, if `code` alone does not say it. */
  readonly cost?: number
  /** The points of values that the fix inserts, which are no evidence for it. */
  readonly defaultsScore?: number
  /** Rare mistakes and pairs repair nearly any bytes, so the values after their fix must make sense too. */
  readonly isRare?: boolean
  /** Whether the bytes prove the mistake by themselves, so that its fix may leave other errors. */
  readonly isPartial?: boolean
  /**
   * `fit` if the only evidence is that the bytes then fit, and `ambiguous` if they suggest another mistake too. Undefined
   * for evidence of its own, such as a size, a checksum or a batch.
   */
  readonly evidence?: 'fit' | 'ambiguous' | undefined
}

/** Yields what could explain the bytes; may also read them in other ways. */
export type Hypothesis = (probe: Probe) => Iterable<FixAttempt>

interface ProbeOptions {
  /** Whether the bytes are the content of a field, whose length confirms their end. */
  readonly isEnclosed?: boolean
  /** Whether pairs of mistakes are not searched for. */
  readonly hasOneMistake?: boolean
  /** Whether the spec is only one of several guesses. With edits, the schema of a wrong one would fit too. */
  readonly isCandidate?: boolean
}

export class Probe {
  #opened: Layout | undefined

  constructor(
    readonly bytes: Uint8Array,
    readonly spec: FrameSpec,
    /** The bytes read by `spec`, without nested formats. */
    readonly layout: Layout,
    readonly meter: Meter,
    readonly options: ProbeOptions = {},
  ) {}

  get isEnclosed(): boolean {
    return this.options.isEnclosed === true
  }

  /** Whether the bytes are a message: a frame, or a nested format in one. */
  get hasFields(): boolean {
    return this.isEnclosed || isFrame(this.spec)
  }

  /** The layout with its nested formats. */
  get opened(): Layout {
    return (this.#opened ??= opened(this.layout))
  }

  withMeter(meter: Meter): Probe {
    const copy = new Probe(this.bytes, this.spec, this.layout, meter, this.options)
    copy.#opened = this.opened
    return copy
  }

  read(bytes: Uint8Array, spec: FrameSpec): Layout {
    return this.meter.count(decodePlain(bytes, spec))
  }

  /** Where the body begins; -1 if the read did not get there. */
  get bodyStart(): number {
    const { layout, spec } = this
    if (!hasHeader(spec)) return 0
    const row = layout.row('header')
    if (row < 0 || layout.problems.some(({ path, severity }) => severity === 'error' && path.startsWith('header')))
      return -1
    return layout.end(row)
  }

  /** How many bytes the frame lacks by its size. */
  get missing(): number {
    const { bytes, spec } = this
    return hasSize(spec) && bytes.length >= 4 && !hasSwappedSize(bytes)
      ? Math.max(0, this.int32(0) + 4 - bytes.length)
      : 0
  }

  /** Whether the bytes present decode without errors, and the size says that more follow. */
  get isTruncated(): boolean {
    return this.missing > 0 && lacksOnlyItsEnd(this.layout)
  }

  /** Whether truncation explains all problems, and a size that counts itself does not. */
  get mayBeTruncated(): boolean {
    if (this.isEnclosed) return false
    if (this.layout.subject.kind === 'value')
      return severeProblems(this.layout).every(({ code }) => TRUNCATION_CODES.has(code))
    return this.missing !== 4 && (this.missing > 0 || !hasSize(this.spec)) && lacksOnlyItsEnd(this.layout)
  }

  get headerStart(): number {
    return headerStart(this.spec)
  }

  int16(at: number): number {
    return ((this.bytes[at]! << 24) >> 16) | this.bytes[at + 1]!
  }
  int32(at: number): number {
    return (this.int16(at) << 16) | (this.int16(at + 2) & 0xffff)
  }
}

export const locationOf = ({ at }: FixAttempt): FieldLocation => ({
  ...at,
  path: typeof at.path === 'string' ? at.path : at.path(),
})
