/** Keeps the secrets of a text out of its bytes, and out of what is quoted from it. */
import type { Range } from '../../bytes/range.ts'
import { MASK, mergeSecrets } from '../../layout/secrets.ts'
import { findTextSecrets } from '../../nested/secrets/text-secrets.ts'
import { byStart, extentOf, subtract } from '../model/claims.ts'
import type { InputChunk, InputProblem, ParsedInput } from '../model/parsed-input.ts'
import { isLabelledAsBytes } from '../proof/not-bytes.ts'
import { isProven, PROOF, proofOf } from '../proof/proof.ts'
import { lastNotAfter, SourceText } from '../model/source-text.ts'
import { showsTextAs } from '../model/input-forms.ts'

/** From each secret to the end of its line, because a password can have spaces and quotes. In order, and without overlaps. */
function findSecretLines(source: SourceText, secrets = findTextSecrets(source.text)): Range[] {
  const lines: Range[] = []
  for (const { start, end } of secrets.sort(byStart)) {
    const from = start < (lines.at(-1)?.end ?? 0) ? lines.pop()!.start : start
    lines.push({ start: from, end: source.lineEnd(source.lineAt(end)) })
  }
  return lines
}

/** The last of some ranges in order that shares a character with another. */
export function findOverlap(ranges: readonly Range[]): (range: Range) => Range | undefined {
  const starts = ranges.map(({ start }) => start)
  return ({ start, end }) => {
    const last = ranges[lastNotAfter(starts, end - 1)]
    return last && last.start < end && start < last.end ? last : undefined
  }
}

/** The text with asterisks for its secrets, if a reader has taken one for bytes or for a typing error. Offsets stay the same. */
export function withoutMisreadSecrets(source: SourceText, found: ParsedInput | InputProblem): SourceText | undefined {
  // Fast path: plain hex has no word such as `password`, so it has no secret.
  if (!/[g-z]{2}/i.test(source.text)) return undefined
  const chunks = 'problem' in found ? [] : found.chunks.filter(({ printed, frame }) => !printed && !frame)
  const unproven = chunks.filter(({ bytes }) => !isProven(bytes))
  const hasTypo = 'problem' in found && found.problem !== 'no-bytes'
  if (!hasTypo && unproven.length === 0) return undefined
  const stringAround = findOverlap(showsTextAs(found.form, 'string') ? chunks.map(extentOf) : [])
  // Such a secret ends with its literal, and is masked in the value (`secret-values.ts`).
  const isInLiteral = (secret: Range): boolean => {
    const { start } = stringAround(startOf(secret)) ?? { start: Infinity }
    return start < secret.start || (start === secret.start && source.text[start - 2] === 'b')
  }
  const values = findTextSecrets(source.text).filter((secret) => !isInLiteral(secret))
  const secrets = findSecretLines(source, values)
  if (secrets.length === 0) return undefined
  const secretIn = findOverlap(secrets)
  // A secret that such a form shows is a part of the frame, which masks it.
  const isLegible = showsTextAs(found.form, 'column', 'string')
  const valueIn = findOverlap(mergeSecrets(values))
  // The rest of a secret's line can be more of it, but not with the header or the label of a broken frame.
  const isFrame = (chunk: InputChunk): boolean =>
    !valueIn(extentOf(chunk)) &&
    proofOf(chunk.bytes) >= (isLabelledAsBytes(source.text, extentOf(chunk).start) ? PROOF.smallNumber : PROOF.header)
  const doubtful = new Set(unproven.filter((chunk) => !isFrame(chunk)))
  const read = 'problem' in found ? [{ start: found.offset, end: found.offset + 1 }] : [...doubtful].map(extentOf)
  if (!read.some((range) => secretIn(isLegible ? startOf(range) : range))) return undefined
  const kept = chunks.filter((chunk) => !doubtful.has(chunk) || (isLegible && !secretIn(startOf(extentOf(chunk)))))
  return withAsterisks(source, subtract(secrets, kept.map(extentOf).sort(byStart)))
}

/** The ranges are in order, and do not overlap. */
function withAsterisks(source: SourceText, ranges: readonly Range[]): SourceText {
  let [text, from] = ['', 0]
  for (const { start, end } of ranges) {
    text += source.text.slice(from, start) + '*'.repeat(end - start)
    from = end
  }
  return new SourceText(text + source.text.slice(from), source.tracksSpans, source.wrapping, source.log)
}

const startOf = ({ start }: Range): Range => ({ start, end: start + 1 })

/** The words that show a secret are this near to it. */
const CONTEXT_LENGTH = 2000

/** A problem that quotes no secret. */
export function maskProblem({ text }: SourceText, problem: InputProblem): InputProblem {
  const { offset, token, actual } = problem
  const from = Math.max(0, offset - CONTEXT_LENGTH)
  const secrets = findSecretLines(new SourceText(text.slice(from, offset + CONTEXT_LENGTH)))
  const secret = secrets.find(({ start, end }) => from + start < offset + token.length && offset < from + end)
  if (!secret) return problem
  const masked = token.slice(0, Math.max(0, from + secret.start - offset)) + MASK
  const isQuoted = typeof actual === 'string' && actual !== '' && token.includes(actual.slice(0, token.length))
  return { ...problem, token: masked, actual: isQuoted ? masked : actual }
}
