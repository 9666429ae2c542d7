/** The library's verdict on bytes: their assessment as plain values and sentences. */
import { nearestRow } from '../edit/edit.ts'
import { decodeAs, decodePlain } from '../frame/decode.ts'
import type { FrameSpec } from '../frame/frame-spec.ts'
import { openAllCompressed } from '../frame/open-compressed.ts'
import { responseSpec } from '../frame/response-spec.ts'
import type { Layout } from '../layout/layout.ts'
import { formatReaction, type Reaction } from '../rules/reaction.ts'
import type { LayoutVerdict } from '../rules/verdict.ts'
import { assessFrame } from './assess-frame.ts'
import { type Assessment, entriesOf, type Entry, rankEntries } from './assessment.ts'
import { diagnose } from './diagnose.ts'
import type { Fix, RootCause } from './diagnosis.ts'
import { decodesCleanly } from './severe-problems.ts'
import { formatEntry, type ReportedProblem, reportProblems } from './format-entry.ts'

export interface Verdict extends Pick<LayoutVerdict, 'status' | 'violations'> {
  /** What brokers do with the request, if it is not valid and that is known. */
  readonly reaction?: Reaction
  /** For a malformed frame, or a refusal of ApiVersions that is not v0: the mistake, and the bytes that correct it. */
  readonly cause?: RootCause
  readonly fix?: Fix
  /** If the body is of another version: the frame with its values in the version that it should have. */
  readonly rewrite?: { readonly version: number; readonly bytes: Uint8Array }
  /** All that is wrong or unusual, as in the JSON of `wirescope decode`. */
  readonly problems: readonly ReportedProblem[]
  /** The verdict in a few sentences. */
  readonly message: string
}

/** A problem inside a nested format leaves the frame around it well-formed, but its reader still fails. */
function introduceNested(entry: Entry, spaces: readonly Layout[]): string {
  const layout = entry.kind === 'problem' ? spaces[entry.space] : undefined
  const row = layout ? nearestRow(layout, entry.path) : -1
  const carrier = row < 0 ? undefined : layout!.lineage(row).findLast((at) => layout!.shape(at).carries !== undefined)
  return carrier === undefined ? '' : `The frame is well-formed, but the content of ${layout!.path(carrier)} is not. `
}

/** The mistake, what brokers do with it, and then each warning that neither follows from it nor repeats it. */
function summarise(assessment: Assessment, spaces: readonly Layout[]): string {
  const isMalformed = assessment.status === 'malformed'
  const isWorthTelling = (entry: Entry): boolean => {
    if (entry.kind === 'cause') return isMalformed
    return (
      entry.severity !== 'info' &&
      !(isMalformed && entry.kind === 'problem' && (entry.isConsequence || entry.isInCause))
    )
  }
  const told = rankEntries(assessment).filter(isWorthTelling)
  // Other bytes than Kafka's have one thing wrong with them.
  const [first, ...others] = told[0]?.code === 'foreign' ? told.slice(0, 1) : told
  if (!first) return 'Well-formed, and no known rule is broken.'
  const lead = (isMalformed ? '' : introduceNested(first, spaces)) + formatEntry(first)
  const reaction = entriesOf(assessment, 'problem').find((one) => one.reaction)?.reaction
  const rest = others.map(formatEntry).filter((text) => !lead.includes(text))
  return [lead, ...(reaction ? [formatReaction(reaction, assessment.isMisread)] : []), ...rest].join(' ')
}

/** A refusal of ApiVersions that fits only the requested version is read in that, as in a paste, and gets a warning. */
function findResponseSpec({ subject: { apiKey, version } }: Layout, bytes: Uint8Array): FrameSpec {
  const expected = responseSpec({ apiKey, version }, bytes)
  if (expected.version === version) return expected
  return [expected, { ...expected, version }].find((spec) => decodesCleanly(decodePlain(bytes, spec))) ?? expected
}

/**
 * Would a broker accept these bytes? `chosen` says what they are, as in `diagnose`. With `request`, a frame with its size,
 * they are its response. Never rejects because of the bytes.
 */
export async function judgeFrame(
  bytes: Uint8Array,
  chosen: Partial<FrameSpec> = {},
  request?: Uint8Array,
): Promise<Verdict> {
  const asked = request && decodeAs(request, { format: 'size+header+body', side: 'request' })
  const diagnosis = diagnose(
    bytes,
    asked ? { ...findResponseSpec(asked, bytes), ...chosen, requestLayout: asked } : chosen,
  )
  const spaces = await openAllCompressed(diagnosis.layout)
  const assessment = assessFrame(diagnosis, { decompressed: spaces.slice(1), request: asked })
  const { status } = assessment
  const problems = reportProblems(assessment)
  const reaction = problems.find((one) => one.reaction)?.reaction
  const mistake = entriesOf(assessment, 'cause').find(
    ({ code }) => status === 'malformed' || code === 'error-35-layout',
  )
  const fix = mistake?.fixes.find((one) => !one.rewrite)?.fix
  const rewrite = mistake?.fixes.find((one) => one.rewrite)?.rewrite
  return {
    status,
    violations: entriesOf(assessment, 'rule').map(({ violation }) => violation),
    ...(reaction && { reaction }),
    ...(mistake && { cause: mistake.cause }),
    ...(fix && { fix }),
    ...(rewrite && { rewrite: { version: rewrite.spec.version!, bytes: rewrite.bytes } }),
    problems,
    message: summarise(assessment, spaces),
  }
}
