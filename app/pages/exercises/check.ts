/** Checks a solution by decoding it. */
import { withRowLabels } from '../../text/row-labels.ts'
import {
  diagnose,
  encodeScalar,
  formatProblem,
  formatRootCause,
  hexEncode,
  isBroken,
  isInputProblem,
  labelValue,
  openAllCompressed,
  parseInput,
  quotedText,
  sameBytes,
  utf8Decode,
  type Diagnosis,
  type Layout,
  type Problem,
} from '../../../codec/index.ts'
import { parseTypedHex } from '../../text/typed-hex.ts'
import type { Exercise } from './exercises.ts'

export const SPEC = { format: 'size+header+body', side: 'request' } as const
const SIZE_BYTES = 4
/** Brokers respond with INVALID_REQUEST to any other software name or version (KIP-511). */
const SOFTWARE = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i

/** Mistyped hex also fits these forms, but would turn into other bytes. */
const AMBIGUOUS_FORM = /^base64|^decimal|text$/

/** Hex with optional comments, or a dump or literal as the learner's own program prints it. */
function parseSolution(text: string): Uint8Array | null {
  const hex = parseTypedHex(text.replace(/(#|\/\/).*/g, ''))
  if (hex || /^[\da-f\s]*$/i.test(text)) return hex
  const input = parseInput(text)
  if (isInputProblem(input) || AMBIGUOUS_FORM.test(input.form) || input.chunks.length !== 1) return null
  return input.skipped.some(({ why }) => why !== 'comment' && why !== 'code') ? null : input.chunks[0]!.bytes
}

/** The frame with the typed bytes in its gap; null if the text has none. */
export function buildFrame({ around }: Exercise, text: string): Uint8Array | null {
  const typed = parseSolution(text)
  if (!around || !typed) return typed
  // The frame ends at an empty gap. Otherwise the bytes after it would be decoded as the missing field.
  const after = typed.length === 0 ? [] : parseTypedHex(around[1])!
  const message = [...parseTypedHex(around[0])!, ...typed, ...after]
  return Uint8Array.from([...encodeScalar('int32', message.length), ...message])
}

export const findGapOffset = (before: string): number => SIZE_BYTES + parseTypedHex(before)!.length

/** The inverse of `buildFrame`, for edits made in the pane. */
export function extractHex({ around }: Exercise, frame: Uint8Array): string {
  if (!around) return hexEncode(frame, ' ')
  return hexEncode(frame.subarray(findGapOffset(around[0]), frame.length - parseTypedHex(around[1])!.length), ' ')
}

/** The exercise for a frame that was edited in the pane. After an edit outside the gap, the whole frame is typed. */
export function widenGap(exercise: Exercise, frame: Uint8Array): Exercise {
  if (sameBytes(buildFrame(exercise, extractHex(exercise, frame))!, frame)) return exercise
  return { ...exercise, around: undefined, slips: [] }
}

/** What is wrong with a solution; undefined if it is correct. */
export async function findMistake(
  exercise: Exercise,
  frame: Uint8Array,
  selected?: string,
): Promise<string | undefined> {
  const { field, slips = [] } = exercise
  const typed = extractHex(exercise, frame).replaceAll(' ', '')
  if (typed === '') return 'Write some bytes first.'
  const diagnosis = diagnose(frame, SPEC)
  if (field !== undefined) return selected === field ? undefined : describeSelection(diagnosis.layout, selected)
  const mistake = await checkFrame(exercise, diagnosis)
  return mistake && (slips.find(([pattern]) => pattern.test(typed))?.[1] ?? withRowLabels(mistake))
}

function explain({ spec, rootCause, explanations: [best] }: Diagnosis, problem: Problem, hasGap: boolean): string {
  if (!rootCause) return formatProblem(problem)
  // The usual advice, to decode the bytes as that version, is no option here.
  if (rootCause.code === 'other-version')
    return `These bytes fit v${best!.version!}, but the header says v${spec.version!}. ${formatProblem(problem)}`
  const text = formatRootCause(rootCause, best)
  // The size around a gap follows by itself.
  return hasGap ? text.replace(/ The size becomes \d+\./, '') : text
}

async function checkFrame({ values = {}, around }: Exercise, diagnosis: Diagnosis): Promise<string | undefined> {
  const { layout, problems } = diagnosis
  const problem = problems.find(
    ({ severity, code }) => isBroken(severity) || (severity === 'warning' && code !== 'long-varint'),
  )
  if (problem) return explain(diagnosis, problem, around !== undefined)
  const layouts = await openAllCompressed(layout)
  for (const [path, expected] of Object.entries(values)) {
    const mistake = compareValue(
      layouts.find((one) => one.row(path) >= 0),
      path,
      expected,
    )
    if (mistake !== undefined) return mistake
  }
  return checkSoftware(layout)
}

function describeSelection(layout: Layout, selected: string | undefined): string {
  if (selected === undefined || layout.row(selected) < 0) return 'Select a byte first.'
  return `That is ${layout.name(layout.row(selected))}: ${labelValue(layout, layout.row(selected)).text}.`
}

function compareValue(layout: Layout | undefined, path: string, expected: string | number | null): string | undefined {
  if (!layout) return `The frame decodes, but it has no ${path}.`
  const row = layout.row(path)
  const value = layout.value(row)
  if ((value instanceof Uint8Array ? utf8Decode(value) : value) === expected) return undefined
  const wanted = typeof expected === 'string' ? quotedText(expected, 40) : String(expected)
  return `The frame decodes, but ${layout.name(row)} is ${labelValue(layout, row).text}, not ${wanted}.`
}

function checkSoftware(layout: Layout): string | undefined {
  const invalid = ['ClientSoftwareName', 'ClientSoftwareVersion'].find((name) => {
    const row = layout.row(`body.${name}`)
    return row >= 0 && !SOFTWARE.test(layout.value(row) as string)
  })
  return (
    invalid && `A broker rejects this ${invalid}: it needs letters or digits, with only dots and dashes between them.`
  )
}
