/** Reads the response that a learner pastes, and checks it against a stage. */
import {
  API,
  checkResponse,
  decodeAs,
  decodeFrame,
  diagnose,
  formatInputProblem,
  formatQuantity,
  isInputProblem,
  openAllCompressed,
  parseInput,
  preferJoinedFields,
  sameBytes,
  type Layout,
  parseTypedHex,
} from '../../../codec/index.ts'
import {
  describeField,
  describeLocation,
  explainDiagnosis,
  explainProblem,
  listFaults,
  type SolutionMistake,
} from './mistake.ts'
import { ResponseFields } from './response-rules.ts'
import { sentBytes, type Stage } from './stages.ts'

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

const int32At = (bytes: Uint8Array, offset: number, isLittleEndian = false): number =>
  new DataView(bytes.buffer, bytes.byteOffset).getInt32(offset, isLittleEndian)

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

/** The size and the correlation id are known without decoding, so they are checked first, and with certainty. */
function checkHead(stage: Stage, bytes: Uint8Array): SolutionMistake | undefined {
  const { correlationId, request, unanswered } = stage
  if (bytes.length === 0) return { cause: 'Paste your program’s response first.' }
  if (isSent(stage, bytes)) return { cause: 'That is the request. Paste your program’s response instead.' }
  const atSize = (cause: string): SolutionMistake => ({ cause, location: describeLocation('size', 0) })
  const atId = (cause: string): SolutionMistake => ({
    cause,
    location: describeLocation('header.correlationId', SIZE_BYTES),
  })
  if (bytes.length >= SIZE_BYTES && int32At(bytes, 0) === correlationId)
    return atSize('The size is missing. Every frame starts with its size.')
  if (bytes.length < HEAD_BYTES) return atSize('The response is too short for a size and a correlation id.')
  const id = int32At(bytes, SIZE_BYTES)
  if (id === unanswered?.correlationId)
    return atId('That is a response to the first request. With Acks 0, a broker sends no response.')
  const rest = bytes.length - SIZE_BYTES
  const size = int32At(bytes, 0)
  if (size === bytes.length)
    return atSize('The size is 4 too large, as if it counts itself. It must count only the bytes after it.')
  if (size !== rest && int32At(bytes, 0, true) === rest)
    return atSize('The size is little-endian. Kafka is big-endian.')
  if (size === rest - 1 && bytes.at(-1) === 0x0a)
    return { cause: 'A newline follows the frame.', location: describeLocation('', bytes.length - 1) }
  if (size !== rest) return atSize('The size is not the number of bytes that follow it.')
  if (id === correlationId) return undefined
  if (int32At(bytes, SIZE_BYTES, true) === correlationId)
    return atId('The correlation id is little-endian. Kafka is big-endian.')
  if (id === int32At(request, SIZE_BYTES))
    return atId('That is the request’s API key and version. A response header has neither.')
  return atId('The correlation id is not that of this request. Copy it from the request’s header.')
}

/**
 * Whether the bytes are a valid ApiVersions response of a later version: v1 added the throttle time, and v3 is
 * flexible.
 */
const fitsNewerVersion = ({ spec }: Stage, bytes: Uint8Array): boolean =>
  [1, 3].some((version) => listFaults(decodeAs(bytes, { ...spec, version })).length === 0)

/** The first broken rule: of any response, or else of the stage's task. `layouts` are the frame and its opened batches. */
function findFault({ request, rules }: Stage, layouts: readonly Layout[]) {
  // Nothing else writes to the learner's log, so a race explains nothing.
  const [mismatch] = checkResponse(layouts[0]!, decodeFrame(request), { races: 'report' })
  const general = mismatch && ([mismatch.path, `${mismatch.title} ${mismatch.rule}`] as const)
  if (mismatch?.kind === 'mirror') return general
  const [own] = rules!(new ResponseFields(layouts))
  // A missing error code makes the placeholders beside it look wrong, so it comes first.
  return own?.[0].endsWith('.ErrorCode') ? own : (general ?? own)
}

/** What is wrong with a response; undefined if it is correct. */
export async function findResponseMistake(stage: Stage, bytes: Uint8Array): Promise<SolutionMistake | undefined> {
  const mistake = checkHead(stage, bytes)
  if (mistake || !stage.rules) return mistake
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
  const fault = findFault(stage, layouts)
  if (!fault) return undefined
  const location = describeField(layout, fault[0])
  if (passesByteSwapped(stage, layout))
    return { cause: 'Likely cause: little-endian numbers. Kafka is big-endian.', location }
  return { cause: fault[1], location }
}

/**
 * Whether the response would pass if all its integers, or those of one type, were byte-swapped. In flexible versions a
 * little-endian response still decodes, so only the stage's rules reveal it.
 */
function passesByteSwapped(stage: Stage, layout: Layout): boolean {
  return [/^int16$/, /^int32$/, /^int64$/, /^int(?:16|32|64)$/].some((type) => {
    const bytes = Uint8Array.from(layout.bytes)
    const rows = [...Array(layout.rowCount).keys()].filter(
      (row) => layout.shape(row).region === 'response' && type.test(layout.shape(row).code),
    )
    for (const row of rows) bytes.subarray(layout.start(row), layout.end(row)).reverse()
    const swapped = decodeAs(bytes, stage.spec)
    if (listFaults(swapped).length > 0 || rows.some((row) => swapped.row(layout.path(row)) < 0)) return false
    // Swapping makes a correct number huge, which can satisfy a rule too. So most numbers must have become smaller.
    const sizeIn = (one: Layout, row: number): number => Math.abs(Number(one.value(one.row(layout.path(row)))))
    const shrunkBalance = rows.reduce((sum, row) => sum + Math.sign(sizeIn(layout, row) - sizeIn(swapped, row)), 0)
    return shrunkBalance > 0 && findFault(stage, [swapped]) === undefined
  })
}
