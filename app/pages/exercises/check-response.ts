/** Reads the response that a learner pastes, and checks it against a stage. */
import {
  API,
  decodeAs,
  diagnose,
  formatInputProblem,
  formatQuantity,
  isInputProblem,
  openAllCompressed,
  parseInput,
  preferJoinedFields,
  sameBytes,
  parseTypedHex,
} from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import {
  describeField,
  describeLocation,
  explainDiagnosis,
  explainProblem,
  listFaults,
  type SolutionMistake,
} from './mistake.ts'
import { sentBytes, type Stage, TOPIC } from './stages.ts'

const SIZE_BYTES = 4
/** The length of a response's size and correlation id. */
export const HEAD_BYTES = 8

export interface PastedResponse {
  readonly bytes: Uint8Array
  /** Whether the text has other frames too. */
  readonly isExcerpt?: boolean
  /** An error message, if no bytes could be read from the text. */
  readonly problem?: string
  /** A warning, if the hex was picked out of other text: a mistyped digit then drops bytes silently. */
  readonly caveat?: string
}

const int32At = (bytes: Uint8Array, offset: number): number =>
  new DataView(bytes.buffer, bytes.byteOffset).getInt32(offset)

/** Splits bytes by their size prefixes. Returns no frames unless all of them are complete. */
function splitFrames(bytes: Uint8Array): Uint8Array[] {
  const frames: Uint8Array[] = []
  for (let start = 0; start < bytes.length;) {
    const end = start + HEAD_BYTES > bytes.length ? -1 : start + SIZE_BYTES + int32At(bytes, start)
    if (end < start + HEAD_BYTES || end > bytes.length) return []
    frames.push(bytes.slice(start, end))
    start = end
  }
  return frames
}

const isSent = (stage: Stage, bytes: Uint8Array): boolean =>
  [stage.request, stage.unanswered?.request, sentBytes(stage)].some((sent) => sent && sameBytes(sent, bytes))

/** The frame to check: a response that must not exist, or else the only one with the stage's correlation id. */
function pickResponse({ correlationId, unanswered }: Stage, frames: readonly Uint8Array[]): Uint8Array | undefined {
  const withId = (id: number | undefined) => frames.filter((frame) => int32At(frame, SIZE_BYTES) === id)
  const matches = frames.length === 1 ? frames : withId(correlationId)
  return withId(unanswered?.correlationId)[0] ?? (matches.length === 1 ? matches[0] : undefined)
}

/** Parses pasted text in any input form. */
export function readResponse(stage: Stage, text: string): PastedResponse {
  const bytes = new Uint8Array()
  if (text.trim() === '') return { bytes }
  const input = preferJoinedFields(text, parseInput(text), false)
  if (isInputProblem(input)) return { bytes, problem: formatInputProblem(input) }
  if (input.chunks.some(({ holes }) => holes.length > 0))
    return { bytes, problem: 'The text leaves out some bytes. Paste a complete dump, such as that of xxd.' }
  // A few hex digits can look like another form.
  const chunks = input.form === 'text' ? [parseTypedHex(text) ?? bytes] : input.chunks.map((chunk) => chunk.bytes)
  const others = chunks.filter((chunk) => !isSent(stage, chunk))
  const joined = Uint8Array.from((others.length > 0 ? others : chunks).flatMap((chunk) => [...chunk]))
  if (joined.length === 0)
    return { bytes, problem: 'The text has no bytes. Paste hex, base64, a dump or a byte literal.' }
  const frames = splitFrames(joined).filter((frame) => !isSent(stage, frame))
  const response = pickResponse(stage, frames) ?? joined
  return {
    bytes: response,
    isExcerpt: response.length < chunks.reduce((sum, { length }) => sum + length, 0),
    ...(input.form === 'hex-in-text' && {
      caveat: `Only part of the text is hex: ${formatQuantity(joined.length, 'byte')}.`,
    }),
  }
}

/**
 * Whether the bytes are a valid ApiVersions response of a later version: v1 added the throttle time, and v3 is
 * flexible.
 */
const fitsNewerVersion = ({ spec }: Stage, bytes: Uint8Array): boolean =>
  [1, 3].some((version) => listFaults(decodeAs(bytes, { ...spec, version })).length === 0)

/** What is wrong with a response; undefined if it is correct. */
export async function findResponseMistake(stage: Stage, bytes: Uint8Array): Promise<SolutionMistake | undefined> {
  if (bytes.length === 0) return { cause: 'Paste your program’s response first.' }
  if (isSent(stage, bytes)) return { cause: 'That is the request. Paste your program’s response instead.' }
  const { findBrokenRule, findHeadFault } = await loadCode(() => import('./stage-table.ts'))
  const { check, request, unanswered } = stage
  const head = findHeadFault(bytes, request, unanswered?.request)
  if (head) return { cause: head.rule, location: describeLocation(head.path, head.start) }
  if (check === 'frame') return undefined
  if (bytes.length === HEAD_BYTES)
    return {
      cause: 'The response ends after the correlation id, but this stage needs a body.',
      location: describeLocation('', HEAD_BYTES),
    }
  const layout = decodeAs(bytes, stage.spec)
  const [problem] = listFaults(layout)
  if (problem && stage.spec.version === 0 && stage.spec.apiKey === API.ApiVersions && fitsNewerVersion(stage, bytes))
    return {
      cause:
        'These bytes fit a newer version, but the response must be v0: a client cannot know which other version you chose.',
      location: describeLocation(problem.path, problem.start, layout),
    }
  if (problem) return explainDiagnosis(diagnose(bytes, stage.spec), problem)
  const layouts = await openAllCompressed(layout)
  const [inner] = layouts.flatMap(listFaults)
  if (inner) return explainProblem(inner, layout)
  const broken = findBrokenRule({ ...stage, check, topic: TOPIC }, layouts[0]!)
  return broken && { cause: broken.rule, location: describeField(layout, broken.path) }
}

/** The same for a pasted text. A stage's page and the check of all stages both tell this. */
export async function findAnswerMistake(
  stage: Stage,
  { bytes, problem, caveat }: PastedResponse,
): Promise<SolutionMistake | undefined> {
  const mistake = problem === undefined ? await findResponseMistake(stage, bytes) : { cause: problem }
  return mistake && caveat !== undefined ? { ...mistake, cause: `${mistake.cause} ${caveat}` } : mistake
}
