/**
 * How one side arrived at its version, with the values that this version lacks:
 *
 *   Fetch v11, RackId "a"  ->  v10, which has no RackId (a notice says so)  ->  v11, RackId "a" again
 *
 * The values are the codec's own business. The storage gets the steps, which are only frames, and replays them.
 */
import {
  type ApiInfo,
  changeVersion,
  decodeFrame,
  loadCodecsIn,
  type Side,
  type VersionChange,
} from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'

type Frame = Pick<VersionChange, 'bytes' | 'version'>

/** It is stored as it is, so the property names must stay. */
export interface ConversionStep {
  readonly from: Frame
  readonly to: Pick<VersionChange, keyof Frame | 'dropped' | 'failed' | 'hasUnconvertedRecords'>
}

export interface Conversion {
  readonly change: VersionChange
  /** The oldest first. Version steps without an edit between them are one. */
  readonly steps: readonly ConversionStep[]
}

export type Conversions = Readonly<Partial<Record<Side, Conversion>>>

interface Subject {
  readonly api: ApiInfo
  readonly side: Side
  readonly usesDefaults?: boolean
}

/** Converts a frame to the version of `fallback`. `previous` led to the frame, before any edits. */
export function convert(frame: Frame, fallback: Frame, previous: Conversion | undefined, subject: Subject): Conversion {
  const change = changeVersion(frame, { ...subject, fallback, previous: previous?.change })
  const { bytes, version, dropped, failed, hasUnconvertedRecords } = change
  const to = { bytes, version, dropped, failed, hasUnconvertedRecords }
  const steps = previous?.steps ?? []
  const isUnedited = change.origin === previous?.change.origin
  return { change, steps: isUnedited ? steps.with(-1, { ...steps.at(-1)!, to }) : [...steps, { from: frame, to }] }
}

/** Each step keeps its stored result: another release has other examples, and a compression codec may not be loaded. */
export function replayConversion(steps: readonly ConversionStep[], subject: Subject): Conversion | undefined {
  let change: VersionChange | undefined
  for (const { from, to } of steps)
    change = { ...to, origin: changeVersion(from, { ...subject, fallback: to, previous: change }).origin }
  return change && { change, steps }
}

/**
 * Loads the codecs that the next version step needs for the records that were set aside. The shown frame may not use them.
 * If the user gives up on a download, that step's notice says that the records keep their format.
 */
export async function loadSetAsideCodecs(conversion: Conversion | undefined, { api, side }: Subject): Promise<void> {
  for (const { from } of conversion?.steps ?? []) {
    const layout = decodeFrame(from.bytes, { side, apiKey: api.apiKey, version: from.version })
    await loadCode(() => loadCodecsIn(layout), 'The compression codec').catch(() => undefined)
  }
}

/** Whether there are values that the converted frame does not have. */
export const setsAside = (conversion: Conversion | undefined): boolean =>
  conversion !== undefined && (conversion.change.failed || conversion.change.dropped.length > 0)

/** All bytes that storing a conversion would write. */
export const listConvertedBytes = (conversion: Conversion | undefined): Uint8Array[] =>
  conversion?.steps.flatMap(({ from, to }) => [from.bytes, to.bytes]) ?? []
