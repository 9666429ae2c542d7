/**
 * Checks the solution of an exercise by decoding it, so that any correct encoding passes. In most exercises the learner
 * types only a gap, and the rest of the frame is given:
 *
 *     size (computed) | around[0] | the gap | around[1]
 */
import {
  decodeAs,
  diagnose,
  type Diagnosis,
  encodeScalar,
  getApi,
  hasTrait,
  hexDigits,
  hexEncode,
  isInputProblem,
  labelValue,
  type Layout,
  openAllCompressed,
  parseInput,
  parseTypedHex,
  quotedText,
  sameBytes,
  utf8Decode,
} from '../../../codec/index.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import type { Exercise } from './exercises.ts'
import { describeField, explainDiagnosis, explainProblem, listFaults, type SolutionMistake } from './mistake.ts'

export const REQUEST_SPEC = { format: 'size+header+body', side: 'request' } as const
const SIZE_BYTES = 4
/** Brokers respond with INVALID_REQUEST to any other software name or version (KIP-511). */
const SOFTWARE_NAME = /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i

/** od and hexdump print only hex digits, but start with the offset zero and end with the length, in the same width. */
function isBareDump(text: string): boolean {
  const [, first = '', last] = /^\s*(0{6,7}) .*\n([\da-f]+)\s*$/is.exec(text) ?? []
  return first.length === last?.length
}

/**
 * Parses hex with optional comments, or a dump or literal that the learner's program printed. Null for anything else.
 */
function parseSolution(text: string): Uint8Array | null {
  const hex = parseTypedHex(text.replace(/(#|\/\/).*/g, ''))
  if (!isBareDump(text) && (hex || /^[\da-f\s]*$/i.test(text))) return hex
  const input = parseInput(text)
  if (isInputProblem(input) || hasTrait(input.form, 'lenient') || input.chunks.length !== 1) return null
  return input.skipped.some(({ why }) => why !== 'comment' && why !== 'code') ? null : input.chunks[0]!.bytes
}

/** Builds the frame with the typed bytes in its gap; null if the text cannot be parsed. */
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

/**
 * Adapts the exercise to a frame that was edited in the pane: after an edit outside the gap, it has no gap any more.
 */
export function widenGap(exercise: Exercise, frame: Uint8Array): Exercise {
  const fits = sameBytes(buildFrame(exercise, extractHex(exercise, frame))!, frame)
  return fits ? exercise : withoutGap(exercise)
}

export function withoutGap(exercise: Exercise): Exercise {
  if (!exercise.around) return exercise
  return {
    ...exercise,
    around: undefined,
    commonMistakes: [],
    solution: hexEncode(buildFrame(exercise, exercise.solution!)!, ' '),
  }
}

/** What is wrong with a solution; undefined if it is correct. */
export async function findMistake(
  exercise: Exercise,
  frame: Uint8Array,
  selected?: string,
): Promise<SolutionMistake | undefined> {
  const { field, commonMistakes: slips = [], around } = exercise
  const typed = extractHex(exercise, frame).replaceAll(' ', '')
  if (typed === '') return { cause: 'Write some bytes first.' }
  const diagnosis = diagnose(frame, REQUEST_SPEC)
  const { layout } = diagnosis
  if (field !== undefined) {
    if (selected === field) return undefined
    if (selected === undefined || layout.row(selected) < 0) return { cause: 'Select a byte first.' }
    return { cause: describeSelection(layout, selected), location: describeField(layout, field) }
  }
  const mistake = (await checkFrame(exercise, diagnosis)) ?? checkGap(exercise, layout)
  if (!mistake) return undefined
  const knownCause = slips.find(([pattern]) => pattern.test(typed))?.[1]
  const gapEnd = around ? findGapOffset(around[0]) + typed.length / 2 : Infinity
  // The diagnosis cannot know that the given bytes are right.
  const blamesGiven = diagnosis.rootCause !== undefined && diagnosis.rootCause.offset > gapEnd
  const cause = knownCause ?? (blamesGiven ? MISALIGNED : mistake.cause)
  // Wherever decoding stopped, the mistake is in the gap: the other bytes are given, and the size is computed.
  if (around) return { cause, location: exercise.locationHint ?? describeDifference(exercise, frame) }
  return { ...mistake, cause }
}

const MISALIGNED = 'The rest of the frame no longer fits: a length is wrong, or you wrote too few or too many bytes.'

/** Surplus bytes can make the given ones decode as something else, such as the data of a tagged field. */
function checkGap(exercise: Exercise, layout: Layout): SolutionMistake | undefined {
  if (!exercise.around) return undefined
  const { rowCount } = decodeAs(buildFrame(exercise, exercise.solution!)!, REQUEST_SPEC)
  return layout.rowCount === rowCount ? undefined : { cause: MISALIGNED }
}

/** Says which typed byte is the first to differ from the solution. */
function describeDifference(exercise: Exercise, frame: Uint8Array): string {
  const typed = parseTypedHex(extractHex(exercise, frame))!
  const solution = parseTypedHex(exercise.solution!)!
  const index = typed.findIndex((byte, i) => byte !== solution[i])
  if (index < 0) return 'Your bytes are right so far, but more must follow.'
  return `Look at byte ${index + 1} of your answer, at offset 0x${hexDigits(findGapOffset(exercise.around![0]) + index)}.`
}

async function checkFrame({ values = {} }: Exercise, diagnosis: Diagnosis): Promise<SolutionMistake | undefined> {
  const { layout } = diagnosis
  const faults = listFaults(layout)
  // In a well-framed request for another API, what its body lacks is beside the point.
  const wantedKey = values['header.apiKey']
  if (
    wantedKey !== undefined &&
    layout.row('header.apiKey') >= 0 &&
    layout.value(layout.row('size')) === layout.bytes.length - SIZE_BYTES
  ) {
    const key = Number(layout.value(layout.row('header.apiKey')))
    if (key !== wantedKey && getApi(key))
      return {
        cause: `The API key is ${key}, that of ${getApi(key)!.name}, not ${wantedKey}.`,
        location: describeField(layout, 'header.apiKey'),
      }
  }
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
    if (cause !== undefined) return { cause: withFieldNames(cause, layout), location: describeField(layout, path) }
  }
  return faults[0] ? explainProblem(faults[0], layout) : checkSoftware(layout)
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

function checkSoftware(layout: Layout): SolutionMistake | undefined {
  const invalid = ['ClientSoftwareName', 'ClientSoftwareVersion'].find((name) => {
    const row = layout.row(`body.${name}`)
    return row >= 0 && !SOFTWARE_NAME.test(layout.value(row) as string)
  })
  if (invalid === undefined) return undefined
  return {
    cause: `A broker rejects this ${invalid}: it needs letters or digits, with only dots and dashes between them.`,
    location: describeField(layout, `body.${invalid}`),
  }
}
