/** `wirescope compare`: how two frames differ, field by field. */
import {
  borrowSpec,
  type CaveatCounts,
  compareOpened,
  decodeAs,
  describeMistake,
  formatFrameSize,
  formatQuantity,
  statesDoubt,
  withShortPaths,
  type Difference,
  type Explanation,
  DIFFERENCE_LABELS,
  formatDeparture,
  formatProblem,
  type FoundFrame,
  type FrameSpec,
  InputError,
  type Layout,
  openAllCompressed,
  openValues,
  specLabel,
  visibleJson,
  visibleText,
} from '../../codec/index.ts'
import { choiceOption, flagOption, integerOption } from '../process/arguments.ts'
import { type Arguments, type Command, UsageError } from '../process/command.ts'
import { countFrame } from '../decoding/count-frame.ts'
import { noteCoverage } from '../input/coverage.ts'
import { READ_HELP } from '../decoding/decode-help.ts'
import { describeMasks, frameOptions, READ_OPTIONS, readFrames } from '../decoding/read-frames.ts'
import { columns } from '../process/columns.ts'
import type { Io } from '../process/io.ts'

const HELP = `Usage: wirescope compare [OPTIONS] A B

Compares two frames field by field, inside compressed batches and decoded values too. A and B are files in any format
that "wirescope decode" reads; one may be - for standard input. Sizes, lengths, CRCs, correlation IDs and timestamps
are incidental, and only counted, unless their encoding differs. A malformed frame gets its diagnosis.

Options:
${columns([
  ['-f, --format FORMAT', 'text (default) or json'],
  ['--incidental WHAT', 'count (default), show, or ignore, also for the exit status'],
  ['--frame-a N', 'which frame of A, if it has several: 1 (default) is the first'],
  ['--frame-b N', 'the same for B'],
  ['--show-secrets', 'show passwords and tokens; by default they are masked'],
  ...READ_HELP,
])}

Exit status, as for diff(1): 0 no difference; 1 differences; 2 unreadable input or a usage error.

Examples:
  wirescope compare mine.hex working.hex
  wirescope compare a.bin b.bin --api Fetch --version 12 --side response --format json
`

export const COMPARE: Command = {
  help: HELP,
  options: {
    ...READ_OPTIONS,
    format: { type: 'string', short: 'f' },
    incidental: { type: 'string' },
    'frame-a': { type: 'string' },
    'frame-b': { type: 'string' },
    'show-secrets': { type: 'boolean' },
  },
  run: compare,
}

interface Input {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  readonly sure: boolean
  readonly marks: FoundFrame['marks']
  readonly layouts: readonly Layout[]
  readonly counts: CaveatCounts
  /** The best one for `spec`. */
  readonly explanation: Explanation | undefined
}

async function compare(args: Arguments, io: Io): Promise<number> {
  const format = choiceOption(args, 'format', ['text', 'json']) ?? 'text'
  const incidental = choiceOption(args, 'incidental', ['count', 'show', 'ignore']) ?? 'count'
  const [fileA, fileB, extra] = args.positionals
  if (fileA === undefined || fileB === undefined || extra !== undefined) throw new UsageError('two files are needed')
  if (fileA === '-' && fileB === '-') throw new UsageError('only one of the files can be standard input')
  const first = await readInput(fileA, 'frame-a', args, io)
  const b = await decodeLike(await readInput(fileB, 'frame-b', args, io), first)
  const a = await decodeLike(first, b)

  const {
    differences: all,
    departure,
    mistakes,
  } = compareOpened(a.layouts, b.layouts, {
    bytesAsText: format === 'text',
    isForPeople: format === 'text',
    showSecrets: flagOption(args, 'show-secrets'),
  })
  const maskNote = flagOption(args, 'show-secrets') ? undefined : describeMasks([...a.layouts, ...b.layouts])
  if (maskNote !== undefined && all.length > 0) io.note(maskNote)
  const real = all.filter((difference) => !difference.incidental)
  const differences = incidental === 'ignore' ? real : all
  const listed = incidental === 'show' ? all : real
  const folded = differences.length - listed.length
  const isSame = differences.length === 0 && !departure
  const frames = [a.layouts[0]!, b.layouts[0]!]
  const lines = (): string[] => [
    ...Object.entries({ A: a, B: b }).map(
      ([name, { spec, layouts, sure, explanation }]) =>
        `${name}: ${sure ? '' : 'likely '}${specLabel(spec)}, ${formatFrameSize(layouts[0]!, explanation)}`,
    ),
    ...(departure ? [withShortPaths(formatDeparture(departure, mistakes?.[0]?.truncated), ...frames)] : []),
    ...(mistakes ?? []).map(
      (mistake) =>
        `${statesDoubt(mistake.message) ? 'In' : 'Cause in'} ${mistake.side.toUpperCase()}: ${withShortPaths(describeMistake(mistake), ...frames)}`,
    ),
    ...listed.map(formatDifference),
    ...(folded > 0 ? [`${formatQuantity(folded, 'incidental difference')} (--incidental show)`] : []),
    ...(isSame ? ['No differences.'] : []),
  ]
  await io.write(
    `${
      format === 'json'
        ? visibleJson({ version: 1, differences, departure, mistakes }, 2)
        : lines()
            .map((line) => visibleText(line))
            .join('\n')
    }\n`,
  )
  noteCoverage(io, undefined, a.counts, b.counts)
  return isSame ? 0 : 1
}

/** The problems of a frame that contradicts `--api`, `--version` or `--side`. */
const OVERRULED_OPTIONS: readonly string[] = ['wrong-api', 'wrong-version', 'not-this-side']

/** Unreadable input is a UsageError, because status 1 means that the frames differ. */
async function readInput(file: string, option: string, args: Arguments, io: Io): Promise<Input> {
  const number = integerOption(args, option, 1, Number.MAX_SAFE_INTEGER)
  try {
    const { found, frames, progress } = await readFrames(await frameOptions(args, io, [file]), io)
    for await (const frame of frames) {
      const { index, bytes, diagnosis, spaces } = frame
      if (index + 1 < (number ?? 1)) continue
      progress.clear()
      if (diagnosis.foreign) break
      if (found.isIncomplete) throw new UsageError(`${file} could not be read completely`)
      if (number === undefined && found.count !== 1)
        io.note(`${file} has several frames; this is the first. --${option} chooses another.`)
      for (const problem of diagnosis.problems)
        if (OVERRULED_OPTIONS.includes(problem.code)) io.note(`${file}: ${formatProblem(problem)}`)
      const { sure, marks } = frame.found
      const [explanation] = diagnosis.explanations
      return {
        bytes,
        sure,
        marks,
        spec: diagnosis.spec,
        layouts: spaces,
        counts: countFrame(frame, found),
        explanation,
      }
    }
  } catch (error) {
    throw error instanceof InputError ? new UsageError(`${file}: ${error.message}`) : error
  }
  throw new UsageError(`${file} has no Kafka frame${number === undefined ? '' : ` number ${number}`}`)
}

async function decodeLike(input: Input, other: Input): Promise<Input> {
  const spec = borrowSpec(input, other)
  if (!spec || specLabel(spec) === specLabel(input.spec)) return input
  // With the same schemas as the other frame.
  const open = other.layouts[0]!.subject.openValues ?? openValues
  return {
    ...input,
    spec,
    explanation: undefined,
    layouts: await openAllCompressed(open(decodeAs(input.bytes, spec), undefined)),
  }
}

const MAX_VALUE_LENGTH = 100
/** Characters shown before the first one that differs. */
const CONTEXT_LENGTH = 30

/** Shortens a long value to the part where it starts to differ from the other. */
function excerpt(text: string, other: string): string {
  let common = 0
  while (common < text.length && text[common] === other[common]) common++
  const isHidden =
    text !== other &&
    Math.max(text.length, other.length) > MAX_VALUE_LENGTH &&
    common > MAX_VALUE_LENGTH - CONTEXT_LENGTH
  const start = isHidden ? common - CONTEXT_LENGTH : 0
  const end = start + MAX_VALUE_LENGTH
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`
}

/** ` (NOT_COORDINATOR)`, or nothing. */
const formatMeaning = (value: Difference['a'], meaning: string | undefined): string =>
  meaning && typeof value !== 'object' ? ` (${meaning})` : ''

function formatDifference({ path, kind, a, b, incidental, owners = [], meanings = [], wholeSide }: Difference): string {
  const [textA, textB] = [visibleJson(a), visibleJson(b)]
  const left = excerpt(textA, textB) + formatMeaning(a, meanings[0])
  const right = excerpt(textB, textA) + formatMeaning(b, meanings[1])
  const { mark, word } = DIFFERENCE_LABELS[kind]
  const known = wholeSide === undefined ? 'not known' : wholeSide === 'a' ? `A has ${left}` : `B has ${right}`
  const values = { changed: `${left} -> ${right}`, added: right, removed: left, reencoded: left, missing: known }[kind]
  const place = owners.length > 0 ? `${path} (${owners.join(' / ')})` : path
  return `${mark} ${word.padEnd(10)} ${place}: ${values}${incidental ? ' (incidental)' : ''}`
}
