/**
 * How one side arrived at its version, with the values that this version lacks:
 *
 *   Fetch v11, RackId "a"  ->  v10, which has no RackId (a notice says so)  ->  v11, RackId "a" again
 *
 * The values are in the frames of the steps, which the storage gets as they are.
 */
import { type ApiInfo, decodeFrame, loadCodecsIn, type Side, type VersionStep } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'

export interface Conversion {
  /** The oldest first. There is at least one, and the last leads to the shown version. */
  readonly steps: readonly VersionStep[]
}

export type Conversions = Readonly<Partial<Record<Side, Conversion>>>

interface Subject {
  readonly api: ApiInfo
  readonly side: Side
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
export function setsAside(conversion: Conversion | undefined): boolean {
  const to = conversion?.steps.at(-1)?.to
  return to !== undefined && (to.failed || to.dropped.length > 0)
}

/** All bytes that storing a conversion would write. */
export const listConvertedBytes = (conversion: Conversion | undefined): Uint8Array[] =>
  conversion?.steps.flatMap(({ from, to }) => [from.bytes, to.bytes]) ?? []
