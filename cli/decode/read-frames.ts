/** The input of `wirescope decode` and `wirescope picture`: the options that say how to read it, and its frames. */
import type { FindProgress, Format, FoundInput, FrameSpec } from '../../codec/index.ts'
import { captureForm, decodeAs, findFrames, KNOWN_TOPICS, listInputForms } from '../../codec/index.ts'
import {
  apiNamed,
  checkVersion,
  choiceOption,
  fileOf,
  integerOption,
  sideOption,
  sizeOption,
  textOption,
} from '../arguments.ts'
import type { Arguments } from '../command.ts'
import type { Io } from '../io.ts'
import { Progress } from '../progress.ts'
import { UsageError } from '../usage-error.ts'
import { type DecodedFrame, decodeFrames } from './decode-frames.ts'
import { inputNotes } from './input-notes.ts'

/** The options that `readFrames` understands. */
export const READ_OPTIONS = {
  form: { type: 'string' },
  api: { type: 'string' },
  version: { type: 'string' },
  side: { type: 'string' },
  layout: { type: 'string' },
  topic: { type: 'string' },
  limit: { type: 'string' },
} as const

const FORM_NAMES = listInputForms().map(({ form }) => form)

export interface ReadFrames {
  readonly found: FoundInput
  /** Can be iterated once; each frame is decoded when it is requested. */
  readonly frames: AsyncIterable<DecodedFrame>
  readonly progress: Progress
}

/** Reads the file or standard input, and prints notes on it. Throws UsageError before it reads if an option is wrong. */
export async function readFrames(args: Arguments, io: Io): Promise<ReadFrames> {
  const file = fileOf(args)
  const form = choiceOption(args, 'form', FORM_NAMES)
  const chosen = chosenSpec(args)
  const limit = sizeOption(args, 'limit')
  const topic = choiceOption(args, 'topic', KNOWN_TOPICS)

  const progress = new Progress(io)
  const input = await io.read(file, (bytes) => progress.step(`Reading: ${(bytes / 2 ** 20).toFixed(1)} MiB`))
  const capture = captureForm(input)
  if (capture !== undefined)
    throw new UsageError(
      `this is a ${capture} capture: network packets and not frames. To see the frames in it: wirescope frames ${file ?? '-'}`,
    )
  const onProgress = (now: FindProgress): void => progress.step(progressWords(now))
  const found = await findFrames(input, { spec: chosen, onProgress, ...(form && { form }) })
  progress.clear()
  for (const note of inputNotes(found)) io.note(note)
  const frames = decodeFrames(found, chosen, progress, {
    ...(limit !== undefined && { limit }),
    ...(topic !== undefined && { topic }),
  })
  return { found, frames, progress }
}

const progressWords = ({ stage, done, total }: FindProgress): string =>
  stage === 'text'
    ? 'Looking for the bytes in the text'
    : `${stage === 'log' ? 'Encoding entry' : 'Decoding frame'} ${done + 1} of ${total}`

const FORMATS = /^(?:size\+header\+body|header\+body|body|recordset|metadata-record-value|(?:value|reading):.+)$/

function chosenSpec(args: Arguments): Partial<FrameSpec> {
  const name = textOption(args, 'api')
  const named = name === undefined ? undefined : apiNamed(name)
  const side = sideOption(args) ?? named?.side
  const version = integerOption(args, 'version', 0, 32767)
  const format = textOption(args, 'layout') as Format | undefined
  // A request says its version itself, and that can be newer than the catalog.
  if (named && version !== undefined && side !== 'request') checkVersion(named.api, version)
  if (format !== undefined && !isFormat(format))
    throw new UsageError(`there is no layout "${format}"; "wirescope decode --help" lists them`)
  return {
    ...(format !== undefined && { format }),
    ...(side !== undefined && { side }),
    ...(named && { apiKey: named.api.apiKey }),
    ...(version !== undefined && { version }),
  }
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
