/** What a layout alone shows: that it is malformed, well-formed but rejected by brokers, or valid. */
import type { FrameSpec } from '../frame/frame-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken } from '../layout/problem.ts'
import { getApi } from '../catalog/apis.ts'
import { isValueProblem } from '../nested/values/resolve.ts'
import { Field } from './field.ts'
import { VERSION_CODES } from './frame-rules.ts'
import { findMalformedReaction, isInRecords, type MalformedReaction } from './malformed.ts'
import { findViolations, type Violation } from './violations.ts'

export interface LayoutVerdict {
  /** `valid` means well-formed with no known rule broken. Only requests can be `rejected`. */
  readonly status: 'malformed' | 'rejected' | 'valid'
  /** The rules that a request breaks. Those without a reaction leave it `valid`. */
  readonly violations: readonly Violation[]
  /** What brokers do with a malformed request, if that is known. */
  readonly malformed?: MalformedReaction
}

/** `decompressed` are the layouts of the frame's compressed batches, as far as they are open. */
export function judgeLayout(layout: Layout, decompressed: readonly Layout[] = [], spec?: FrameSpec): LayoutVerdict {
  const problems = [layout, ...decompressed].flatMap((one) => one.problems.filter((own) => !isValueProblem(own)))
  const broken = problems.filter(({ severity }) => isBroken(severity))
  // Fields that a log omits could have any value, so no rule is checked.
  if (!isReadAsByBroker(layout) || problems.some(({ code }) => code === 'left-out' || code === 'gap'))
    return { status: broken.length > 0 ? 'malformed' : 'valid', violations: [] }

  const isReadable = broken.every((problem) => problem.code === 'trailing-bytes' || isInRecords(problem))
  const violations = findViolations(layout, isReadable, decompressed).filter(
    ({ path }) => !(spec?.hasStandIns && isInEmptyBatch(layout, path)),
  )
  const isRejected = violations.some(({ reaction }) => reaction !== undefined)
  const found = VERSION_CODES.includes(violations[0]?.code ?? '') ? undefined : findMalformedReaction(layout, problems)
  const malformed = found?.reaction.kind === 'tolerated' && isRejected ? undefined : found
  const status = broken.length > 0 || malformed ? 'malformed' : isRejected ? 'rejected' : 'valid'
  return { status, violations, ...(malformed && { malformed }) }
}

const isInEmptyBatch = (layout: Layout, path: string): boolean =>
  layout.lineage(layout.row(path)).some((row) => new Field(layout, row).get('recordCount').number === 0)

/** A request by Kafka's schema, with the header version that its API and version call for. */
function isReadAsByBroker({ subject }: Layout): boolean {
  const { side, schema, apiKey = -1, version = 0, readAs, headerVersion, hasHeader } = subject
  const isRequest = side === 'request' || schema?.type === 'request'
  if (!isRequest || schema?.own || subject.kind === 'part') return false
  // The header of a version that is newer than the catalog is not known.
  const usual = readAs === undefined ? getApi(apiKey)?.requestHeaderVersion(version) : undefined
  return hasHeader !== true || usual === undefined || headerVersion === undefined || headerVersion === usual
}
