/** Checks a solution by decoding it. */
import {
  diagnose,
  encodeScalar,
  hexDigits,
  hexEncode,
  isInputProblem,
  labelValue,
  openAllCompressed,
  parseInput,
  quotedText,
  sameBytes,
  utf8Decode,
  type Diagnosis,
  type Layout,
} from '../../../codec/index.ts'
import { withRowLabels } from '../../text/row-labels.ts'
import { parseTypedHex } from '../../text/typed-hex.ts'
import type { Exercise } from './exercises.ts'
import { describeField, explainDiagnosis, explainProblem, listFaults, type Mistake } from './mistake.ts'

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
  const fits = sameBytes(buildFrame(exercise, extractHex(exercise, frame))!, frame)
  return fits ? exercise : withoutGap(exercise)
}

export function withoutGap(exercise: Exercise): Exercise {
  if (!exercise.around) return exercise
  return {
    ...exercise,
    around: undefined,
    slips: [],
    solution: hexEncode(buildFrame(exercise, exercise.solution!)!, ' '),
  }
}

/** What is wrong with a solution; undefined if it is correct. */
export async function findMistake(
  exercise: Exercise,
  frame: Uint8Array,
  selected?: string,
): Promise<Mistake | undefined> {
  const { field, slips = [], around } = exercise
  const typed = extractHex(exercise, frame).replaceAll(' ', '')
  if (typed === '') return { cause: 'Write some bytes first.' }
  const diagnosis = diagnose(frame, SPEC)
  const { layout } = diagnosis
  if (field !== undefined) {
    if (selected === field) return undefined
    if (selected === undefined || layout.row(selected) < 0) return { cause: 'Select a byte first.' }
    return { cause: describeSelection(layout, selected), place: describeField(layout, field) }
  }
  const mistake = await checkFrame(exercise, diagnosis)
  if (!mistake) return undefined
  const cause = slips.find(([pattern]) => pattern.test(typed))?.[1] ?? mistake.cause
  // Only the gap can be wrong, wherever decoding stops, and the size around it follows by itself.
  if (around) return { cause, place: exercise.place ?? describeDifference(exercise, frame) }
  return { ...mistake, cause }
}

/** The first typed byte that differs from the solution. */
function describeDifference(exercise: Exercise, frame: Uint8Array): string {
  const typed = parseTypedHex(extractHex(exercise, frame))!
  const solution = parseTypedHex(exercise.solution!)!
  const index = typed.findIndex((byte, i) => byte !== solution[i])
  if (index < 0) return 'Your bytes are right so far, but more must follow.'
  return `Look at byte ${index + 1} of your answer, at offset 0x${hexDigits(findGapOffset(exercise.around![0]) + index)}.`
}

async function checkFrame({ values = {} }: Exercise, diagnosis: Diagnosis): Promise<Mistake | undefined> {
  const { layout } = diagnosis
  const faults = listFaults(diagnosis)
  // A wrong value in a batch breaks its CRC too, so values come first.
  const problem = faults.find(({ code }) => code !== 'crc-mismatch')
  if (problem) return explainDiagnosis(diagnosis, problem)
  const layouts = await openAllCompressed(layout)
  for (const [path, expected] of Object.entries(values)) {
    const cause = compareValue(
      layouts.find((one) => one.row(path) >= 0),
      path,
      expected,
    )
    if (cause !== undefined) return { cause: withRowLabels(cause), place: describeField(layout, path) }
  }
  return faults[0] ? explainProblem(faults[0]) : checkSoftware(layout)
}

function describeSelection(layout: Layout, selected: string): string {
  return `That is ${layout.name(layout.row(selected))}: ${labelValue(layout, layout.row(selected)).text}.`
}

function compareValue(
  layout: Layout | undefined,
  path: string,
  expected: string | number | bigint | null,
): string | undefined {
  if (!layout) return `The frame decodes, but it has no ${path}.`
  const row = layout.row(path)
  const value = layout.value(row)
  if ((value instanceof Uint8Array ? utf8Decode(value) : value) === expected) return undefined
  const wanted = typeof expected === 'string' ? quotedText(expected, 40) : String(expected)
  return `The frame decodes, but ${layout.name(row)} is ${labelValue(layout, row).text}, not ${wanted}.`
}

function checkSoftware(layout: Layout): Mistake | undefined {
  const invalid = ['ClientSoftwareName', 'ClientSoftwareVersion'].find((name) => {
    const row = layout.row(`body.${name}`)
    return row >= 0 && !SOFTWARE.test(layout.value(row) as string)
  })
  if (invalid === undefined) return undefined
  return {
    cause: `A broker rejects this ${invalid}: it needs letters or digits, with only dots and dashes between them.`,
    place: describeField(layout, `body.${invalid}`),
  }
}
