/** Reads and diagnoses the frames of one input, for the commands that work on single frames. */
import {
  decodeAs,
  describeMaskedRecords,
  masksRecords,
  type TextExplanation,
  type FindProgress,
  type Format,
  formatDamagedLine,
  formatNewline,
  formatOfStoredFile,
  type FoundFrame,
  type FoundSection,
  type FrameSpec,
  hasOwnFormats,
  type InputChunk,
  type InputForm,
  isInputProblem,
  KNOWN_TOPICS,
  isPart,
  listFormats,
  listPartSpecs,
  type ParsedInput,
  ranksBelowErrors,
  type Side,
  type StrayLines,
  topicOfSegment,
} from '../../codec/index.ts'
import {
  checkVersion,
  choiceOption,
  findApi,
  flagOption,
  integerOption,
  sideOption,
  sizeOption,
  textOption,
} from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import type { Inputs } from '../input/read-inputs.ts'
import { FORM_OPTION, formOption, inputOptions, KEYLOG_OPTION, resolveInputs } from '../input/input-options.ts'
import { createLocator } from '../input/locate-file.ts'
import { TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'
import type { Io } from '../process/io.ts'
import { ProgressLine } from '../process/progress.ts'
import { SECRETS_ADVICE } from '../process/secrets-advice.ts'
import { openSchemas, SCHEMA_OPTIONS } from '../schemas/schema-options.ts'
import type { SchemaSupply } from '../schemas/schema-supply.ts'
import { decodeFrames, type DiagnosedFrame } from './decode-frames.ts'
import { ErrorNotes } from './error-answers.ts'
import { inputNotes } from './input-notes.ts'
import { openFrames } from './open-frames.ts'

/** The options that `readFrames` understands. */
export const READ_OPTIONS = {
  ...FORM_OPTION,
  api: { type: 'string' },
  version: { type: 'string' },
  side: { type: 'string' },
  layout: { type: 'string' },
  topic: { type: 'string' },
  limit: { type: 'string' },
  ...SCHEMA_OPTIONS,
  ...KEYLOG_OPTION,
  ...TOPIC_NAME_OPTIONS,
} as const

/** What is known of the input. It is final when all frames have been read. */
export interface InputStatus {
  readonly form: ParsedInput['form'] | null
  /** The number of frames; undefined for a text that is streamed. */
  readonly count: number | undefined
  /** The first skipped parts of the text, and the number of further ones. */
  readonly skipped: ParsedInput['skipped'][number][]
  moreSkipped: number
  skippedLines: number
  strays?: StrayLines | undefined
  /** Whether a part of the input could not be read. A note has said why. */
  isIncomplete: boolean
  /** Whether it is no failure that there are no frames. */
  readonly mayBeEmpty?: boolean
  /** The explanations of the error messages of the text. */
  explanation?: TextExplanation | undefined
}

const MAX_LISTED_SKIPS = 5000

export interface ReadFrames {
  readonly found: InputStatus
  /** Can be iterated once; each frame is decoded when it is requested. */
  readonly frames: AsyncIterable<DiagnosedFrame>
  readonly progress: ProgressLine
}

/** What to read, and how. */
export interface FrameOptions {
  readonly inputs: Inputs
  /** The file's bytes, if they were read already. */
  readonly content?: Uint8Array
  readonly form: InputForm | undefined
  /** Applies to every frame. */
  readonly chosen: Partial<FrameSpec>
  readonly limit?: number | undefined
  readonly topic?: string | undefined
  readonly supply?: SchemaSupply
  readonly showSecrets?: boolean
}

/** The form of the input and the spec of its frames, from the options or else from the name of the file. Throws UsageError. */
export function formOptions(args: Arguments, file = '', usualSide?: Side): Pick<FrameOptions, 'form' | 'chosen'> {
  const stated = chosenSpec(args, usualSide)
  // A short or preallocated index shows nothing but numbers.
  const stored = Object.keys(stated).length === 0 ? formatOfStoredFile(file) : undefined
  const form = formOption(args) ?? (stored && 'binary')
  return { form, chosen: stored ? { format: stored } : stated }
}

/** Reads `READ_OPTIONS`, and the schemas and keys that they name. Throws UsageError. */
export async function frameOptions(args: Arguments, io: Io, files = args.positionals): Promise<FrameOptions> {
  const inputs = await resolveInputs({ ...inputOptions(args), files }, io)
  const [file = '-'] = inputs.names
  const { form, chosen } = formOptions(args, file)
  const limit = sizeOption(args, 'limit')
  const supply = await openSchemas(args, io)
  const ofFolder = topicOfSegment(createLocator(io)(file) ?? file)
  // The records of Kafka's own topics show their topic themselves.
  const isInFolder = (supply.isGiven || hasOwnFormats(ofFolder)) && !KNOWN_TOPICS.includes(ofFolder ?? '')
  const named = textOption(args, 'topic') ?? (isInFolder ? ofFolder : undefined)
  // Other topics matter only for choosing a schema.
  const topic = supply.isGiven || hasOwnFormats(named) ? named : choiceOption(args, 'topic', KNOWN_TOPICS)
  return { inputs, form, chosen, limit, topic, supply, showSecrets: flagOption(args, 'show-secrets') }
}

/** Reads the file or standard input, and prints notes on it. */
export async function readFrames(options: FrameOptions, io: Io): Promise<ReadFrames> {
  const { inputs, form, chosen, limit, topic, supply } = options
  const progress = new ProgressLine(io)
  const onProgress = (now: FindProgress): void => progress.step(formatProgress(now))
  const how = { spec: chosen, schemas: supply?.schemas, onProgress, form }
  const content = await openFrames(inputs, options.content, how, io, progress)
  const { sections } = content
  const first = (await sections.next()).value!
  const errors = new ErrorNotes(io)
  const found: InputStatus = {
    form: content.isCapture ? 'capture' : isInputProblem(first.input) ? null : first.input.form,
    count: first.isLast ? first.count : undefined,
    skipped: [],
    moreSkipped: 0,
    skippedLines: 0,
    isIncomplete: (supply?.status ?? 0) !== 0,
  }
  async function* allFrames(): AsyncGenerator<FoundFrame> {
    for (let section: FoundSection | undefined = first; section; section = (await sections.next()).value) {
      const { input, refused, explanation } = section
      found.explanation = explanation
      found.strays = section.strays
      progress.clear()
      // A short snap length truncates most frames of a capture, so they are only counted.
      if (!content.isCapture) for (const note of inputNotes(section, explanation !== undefined)) io.note(note)
      errors.begin(section, section === first && section.isLast)
      found.isIncomplete ||= isInputProblem(input) || refused.length > 0 || content.isDamaged()
      const room = MAX_LISTED_SKIPS - found.skipped.length
      if (room > 0) found.skipped.push(...(section.listSkipped?.().slice(0, room) ?? []))
      if (!isInputProblem(input)) found.moreSkipped += Math.max(0, input.skipped.length - room)
      for (const line of section.damagedLines) io.note(formatDamagedLine(line, input.form))
      found.isIncomplete ||= section.damagedLines.length > 0
      found.isIncomplete ||= !isInputProblem(input) && input.chunks.some(lacksBytes)
      if (!explanation || found.count !== 0) found.skippedLines += section.skippedLines
      for await (const frame of section.frames) {
        const line = section.lineOf?.(frame)
        errors.noteUpTo(ranksBelowErrors(frame) ? Infinity : (line ?? 0))
        yield line === undefined ? frame : Object.assign(frame, { line })
        if (frame.newline !== undefined) io.note(formatNewline(frame.newline))
      }
      errors.noteUpTo(Infinity)
    }
    if (found.moreSkipped > 0)
      io.note(`Skipped ${MAX_LISTED_SKIPS + found.moreSkipped} parts of the text; only the first are listed.`)
  }
  const frames = decodeFrames({ count: found.count, frames: allFrames() }, chosen, progress, {
    ...(limit !== undefined && { limit }),
    ...(topic !== undefined && { topic }),
    ...(supply && { supply }),
    topicNames: inputs.topicNames,
    showSecrets: options.showSecrets === true,
    onLimit: (note) => {
      found.isIncomplete = true
      io.note(note)
    },
  })
  return { found, frames, progress }
}

/** The note for an output of these layouts, if it masks a record. */
export const describeMasks = (spaces: DiagnosedFrame['spaces'], found?: FoundFrame): string | undefined =>
  found?.printed?.record.masked || masksRecords(spaces) ? describeMaskedRecords(SECRETS_ADVICE) : undefined

const lacksBytes = ({ printed }: InputChunk): boolean =>
  Object.values(printed?.record.caveats ?? {}).includes('reference')

const formatProgress = ({ stage, done, total }: FindProgress): string =>
  stage === 'text'
    ? 'Looking for the bytes in the text'
    : `${stage === 'log' ? 'Encoding entry' : 'Decoding frame'} ${done + 1} of ${total}`

const FORMATS = /^(?:size\+header\+body|header\+body|body|recordset|metadata-record-value|(?:value|reading):.+)$/

function chosenSpec(args: Arguments, usualSide: Side | undefined): Partial<FrameSpec> {
  const name = textOption(args, 'api')
  const named = name === undefined ? undefined : findApi(name)
  const side = sideOption(args) ?? usualSide ?? named?.side
  const version = integerOption(args, 'version', 0, 32767)
  const format = textOption(args, 'layout') as Format | undefined
  // A request says its version itself, and that can be newer than the catalog.
  if (named && version !== undefined && side !== 'request') checkVersion(named.api, version)
  const message = {
    ...(side !== undefined && { side }),
    ...(named && { apiKey: named.api.apiKey }),
    ...(version !== undefined && { version }),
  }
  if (isPart({ format })) checkPart(format!, message)
  else if (format !== undefined && !isFormat(format)) {
    const remedy = format.startsWith('reading:')
      ? `the names after "reading:" are ${listFormats()
          .map((nested) => nested.name)
          .join(', ')}`
      : '"wirescope decode --help" lists them'
    throw new UsageError(`there is no layout "${format}"; ${remedy}`)
  }
  return { ...(format !== undefined && { format }), ...message }
}

function checkPart(format: Format, message: Partial<FrameSpec>): void {
  if (message.apiKey === undefined) throw new UsageError(`--layout ${format} needs --api`)
  const formats = [...new Set(listPartSpecs(message).map((spec) => spec.format))]
  const remedy = formats.length > 0 ? `its parts are ${formats.join(', ')}` : 'it has no array of structs'
  if (!formats.includes(format)) throw new UsageError(`this message has no layout "${format}"; ${remedy}`)
}

function isFormat(format: Format): boolean {
  if (!FORMATS.test(format)) return false
  try {
    decodeAs(new Uint8Array(), { format })
    return true
  } catch {
    return false
  }
}
