/** `wirescope picture`: a frame, or one field of it, as an SVG for documentation. */
import {
  allPaths,
  type Blank,
  BLANKS,
  findSecrets,
  framePicture,
  type Layout,
  MIN_PICTURE_WIDTH,
  MAX_PICTURE_WIDTH,
  PICTURE_LOOKS,
  type Picture,
  type PictureOptions,
  pictureToSvg,
  type Range,
  sheetCaption,
  suggestPart,
  THEMES,
  visibleText,
} from '../../codec/index.ts'
import { choiceOption, flagOption, integerOption, textOption } from '../process/arguments.ts'
import { painter } from '../process/colours.ts'
import { type Arguments, type Command, EXIT, UsageError } from '../process/command.ts'
import { countFrame } from '../decoding/count-frame.ts'
import { noteCoverage } from '../input/coverage.ts'
import { type DiagnosedFrame, statusOf } from '../decoding/decode-frames.ts'
import { READ_HELP } from '../decoding/decode-help.ts'
import { formatHeading, formatProblems, isRecognised } from '../decoding/problem-lines.ts'
import { describeMasks, frameOptions, READ_OPTIONS, type ReadFrames, readFrames } from '../decoding/read-frames.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'

interface LayoutRow {
  readonly layout: Layout
  readonly row: number
}

const MAX_SUGGESTIONS = 3

/**
 * The row with this path in a frame or in its decompressed batches. `body.` can be left out, and letters can have any
 * case. Throws UsageError if there is no such path, or if it has no bytes.
 */
function findRow(spaces: readonly Layout[], path: string): LayoutRow {
  const wanted = path.toLowerCase()
  const known = spaces.map((layout) => [...allPaths(layout)])
  for (const name of [wanted, `body.${wanted}`])
    for (const [i, layout] of spaces.entries()) {
      const row = known[i]!.findIndex((one) => one.toLowerCase() === name)
      if (row < 0) continue
      if (layout.start(row) === layout.end(row)) throw new UsageError(`"${path}" has no bytes in this frame`)
      return { layout, row }
    }
  // The tree and the pictures show names such as RequestHeader and request_api_key, which are not in the paths.
  const shown = spaces.flatMap((layout, i) => known[i]!.filter((_, row) => layout.name(row).toLowerCase() === wanted))
  const near = [...new Set([...shown, ...nearPaths(known.flat(), wanted)])].slice(0, MAX_SUGGESTIONS)
  throw new UsageError(
    `there is no "${path}" in this frame${near.length === 0 ? '; "wirescope decode --format hex" prints its paths' : `. Did you mean ${near.join(' or ')}?`}`,
  )
}

/** Paths that contain the text, then those whose last name begins with the same letters. */
function nearPaths(paths: readonly string[], wanted: string): string[] {
  const start = lastName(wanted).slice(0, 3)
  if (start === '') return []
  const containing = paths.filter((path) => path.toLowerCase().includes(wanted))
  const alike = paths.filter((path) => lastName(path.toLowerCase()).startsWith(start))
  return [...containing, ...alike]
}

const lastName = (path: string): string =>
  path
    .replace(/(?:\[\d*\]?)+$/, '')
    .split('.')
    .at(-1) ?? ''

const HELP = `Usage: wirescope picture [OPTIONS] [FILE]

Draws a frame from FILE or from standard input as an SVG, for documentation: each field with its bytes and its value.
The input can have any form that "wirescope decode" reads.

Options:
${columns([
  ['--frame N', 'which frame of the input: 1 (default) is the first'],
  [
    '--at PATH',
    'only this field or structure, by its path as "wirescope decode --format hex"\nprints it; "body." can be left out',
  ],
  ['--to PATH', 'with --at: all fields from there to this one'],
  ['--look LOOK', 'fields (default): names above the bytes, values below them;\ndiagram: rows of 32 bits'],
  ['--theme THEME', 'light (default), dark, or both, which follows the system theme'],
  [
    '--caption TEXT',
    'the text below the picture, instead of the name and size of what it shows;\nan empty string omits it',
  ],
  ['--width N', `in pixels, from ${MIN_PICTURE_WIDTH} to ${MAX_PICTURE_WIDTH}; the height follows`],
  ['--slide', 'fill a 16:9 slide, by default 1920 pixels wide'],
  ['--legend', 'name the colours'],
  ['--brackets', 'bracket headers, structs, batches and records'],
  ['--highlight PATH', 'dim everything but this field or structure'],
  [
    '--blank LIST',
    'make a worksheet: leave names, values or bytes blank, separated by commas;\nthe same picture without --blank is its key',
  ],
  ['--transparent', 'omit the background'],
  ['--show-secrets', 'show passwords and tokens; by default they are masked'],
  ...READ_HELP,
])}

Exit status: 0 drawn; 1 truncated or malformed input, which the picture shows, or no Kafka frame and no picture;
2 usage error.

Examples:
  wirescope picture dump.txt > frame.svg
  wirescope picture dump.txt --frame 2 --at 'Topics[0]' --look diagram --theme dark > topic.svg
  wirescope picture dump.txt --blank names,values > worksheet.svg
  wirescope schema Produce --version 9 --side request --sample example |
    wirescope encode --api Produce --version 9 --side request |
    wirescope picture --at Acks > acks.svg
`

export const PICTURE: Command = {
  help: HELP,
  options: {
    ...READ_OPTIONS,
    frame: { type: 'string' },
    at: { type: 'string' },
    to: { type: 'string' },
    look: { type: 'string' },
    theme: { type: 'string' },
    caption: { type: 'string' },
    width: { type: 'string' },
    slide: { type: 'boolean' },
    legend: { type: 'boolean' },
    brackets: { type: 'boolean' },
    highlight: { type: 'string' },
    blank: { type: 'string', multiple: true },
    transparent: { type: 'boolean' },
    'show-secrets': { type: 'boolean' },
  },
  run: picture,
}

async function picture(args: Arguments, io: Io): Promise<number> {
  const number = integerOption(args, 'frame', 1, Number.MAX_SAFE_INTEGER)
  const look = choiceOption(args, 'look', PICTURE_LOOKS) ?? 'fields'
  const theme = choiceOption(args, 'theme', THEMES) ?? 'light'
  const width = integerOption(args, 'width', MIN_PICTURE_WIDTH, MAX_PICTURE_WIDTH)
  const blank = blankOption(args)
  const showSecrets = flagOption(args, 'show-secrets')
  const [at, to] = [textOption(args, 'at'), textOption(args, 'to')]
  if (to !== undefined && at === undefined) throw new UsageError('--to needs --at, the first field of the picture')
  const read = await readFrames(await frameOptions(args, io), io)
  const frame = await findFrame(read, number, io)
  if (!frame) return EXIT.broken

  if (frame.assessment.severity === 'warning' || statusOf(frame) !== EXIT.decoded || !frame.found.sure) {
    const plain = painter('never', io)
    io.note([formatHeading(frame, plain), ...formatProblems(frame, plain, showSecrets)].join('\n'))
  }
  if (!isRecognised(frame)) return EXIT.broken

  const { layout, part } = at === undefined ? { layout: frame.diagnosis.layout } : findRange(frame.spaces, at, to)
  const title = sheetCaption(blank, frame.diagnosis.spec, layout, part, frame.diagnosis.explanations[0])
  const highlighted = textOption(args, 'highlight')
  const highlight = highlighted === undefined ? undefined : findRange([layout], highlighted).part
  if (highlight && part && (highlight.end <= part.start || highlight.start >= part.end))
    throw new UsageError(`--highlight ${highlight.name} is outside the fields of --at`)
  const options: PictureOptions = {
    blank,
    look,
    theme,
    brackets: flagOption(args, 'brackets'),
    highlight,
    slide: flagOption(args, 'slide'),
    legend: flagOption(args, 'legend'),
    transparent: flagOption(args, 'transparent'),
    ...(part && { range: part }),
    caption: textOption(args, 'caption') ?? title,
    ...(width !== undefined && { width }),
    showSecrets,
    secrets: findSecrets(layout, frame.spaces),
  }
  const drawn = framePicture(layout, options)
  await io.write(pictureToSvg(drawn.title === '' ? { ...drawn, title } : drawn))
  noteSheet(drawn, layout, options, io)
  const maskNote = showSecrets ? undefined : describeMasks(frame.spaces)
  if (maskNote !== undefined) io.note(maskNote)
  noteCoverage(io, undefined, countFrame(frame, read.found))
  return statusOf(frame)
}

/** The kinds that every `--blank` lists, in any case. */
function blankOption({ values }: Arguments): Blank[] {
  const words = [values.blank ?? []].flat().flatMap((list) => String(list).split(','))
  const named = words.map((word) => {
    const kind = BLANKS.find((one) => one === word.trim().toLowerCase())
    if (kind === undefined) throw new UsageError(`--blank "${word}" is not one of: ${BLANKS.join(', ')}`)
    return kind
  })
  return BLANKS.filter((kind) => named.includes(kind))
}

function noteSheet({ sheet }: Picture, layout: Layout, options: PictureOptions, io: Io): void {
  if (!sheet) return
  if (sheet.givenAway !== undefined) io.note(`The caption gives away an answer: ${visibleText(sheet.givenAway)}.`)
  if (!sheet.fitsPage) io.note(`The worksheet does not fit on one A4 page. ${adviseSmaller(layout, options)}`)
}

function adviseSmaller(layout: Layout, options: PictureOptions): string {
  if (options.slide) return 'To print it, leave out --slide.'
  const part = suggestPart(layout, options)
  return part
    ? `Draw a part of it, such as --at '${visibleText(part.path)}'.`
    : 'Choose a smaller --width, or a shorter --caption.'
}

/** The frame with this number, from 1; without a number the first one, with a note if there are others. */
async function findFrame(
  { found, frames, progress }: ReadFrames,
  number: number | undefined,
  io: Io,
): Promise<DiagnosedFrame | undefined> {
  let count = 0
  for await (const frame of frames) {
    if (++count < (number ?? 1)) continue
    progress.clear()
    if (number === undefined && found.count !== 1)
      io.note(`The input has ${found.count ?? 'many'} frames, and this is the first. --frame 2 draws the next one.`)
    return frame
  }
  if (number === undefined || count === 0) return undefined
  throw new UsageError(`--frame ${number} is too large: the input has ${count === 1 ? 'one frame' : `${count} frames`}`)
}

interface NamedRange extends Range {
  readonly name: string
}

/** The bytes of a field, or those from one field to the end of another one. */
function findRange(
  spaces: readonly Layout[],
  at: string,
  to?: string,
): { readonly layout: Layout; readonly part: NamedRange } {
  const { layout, row } = findRow(spaces, at)
  const first = { name: layout.name(row), start: layout.start(row), end: layout.end(row) }
  if (to === undefined) return { layout, part: first }
  const last = findRow([layout], to).row
  if (layout.start(last) < first.start) throw new UsageError(`"${to}" is before "${at}"`)
  return { layout, part: { ...first, name: `${first.name} to ${layout.name(last)}`, end: layout.end(last) } }
}
