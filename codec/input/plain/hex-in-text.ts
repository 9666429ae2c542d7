/** Reads hexadecimal bytes among other words: in log lines, in prose, after labels. */
import { directionFromText } from '../packets/sides.ts'
import { stripPackets } from '../packets/strip.ts'
import type { InputChunk, InputDirection } from '../parsed-input.ts'
import { ByteSink, type FormReader, problemAt, Skips } from '../form-reader.ts'
import { skipSpace, type SourceText } from '../source-text.ts'
import { endOfFrames, isSizeOf } from '../whole-frames.ts'
import { type HexRun, findRuns } from './find-runs.ts'

const TRUNCATION_MARK = /^\s?(?:\.{2,}|…|\[?<?\(?truncated)[\s([<]*(?:(\d{1,12}) (?:more )?bytes?)?/i

export const readHexInText: FormReader = (source, forced) => {
  const runs = chooseRuns(source, forced !== undefined)
  const [first] = runs
  if (!first) {
    if (forced === undefined) return undefined
    return problemAt(
      source,
      'not-this-form',
      { start: 0, end: 0 },
      { expected: 'hex', actual: '', form: 'hex-in-text' },
    )
  }
  const skips = new Skips(source)
  const parts = new RunGroups(source)
  let end = 0
  for (const run of runs) {
    const words = source.text.slice(end, run.start)
    const prose = /\w/.test(words.replace(/0x$/, ''))
    if (prose) skips.add(end, run.start, 'prose')
    const sink = parts.next(prose, directionFromText(words), areQuoted(words) ? countOf(run) : undefined)
    for (let i = 0; i < run.pieces.length; i += 2) sink.pushHex(source.text, run.pieces[i]!, run.pieces[i + 1]!)
    const truncation = TRUNCATION_MARK.exec(source.text.slice(run.end, run.end + 60))
    if (truncation) sink.hole(truncation[1] === undefined ? undefined : Number(truncation[1]))
    ;({ end } = run)
  }
  skips.add(end, source.text.trimEnd().length, 'prose')
  return { form: 'hex-in-text', chunks: parts.chunks(skips), skipped: skips.list() }
}

/** The strong runs; where most lines have some, also the weak ones with a label. */
function chooseRuns(source: SourceText, forced: boolean): HexRun[] {
  const runs: HexRun[] = []
  let strong = 0
  let lines = 0
  let linesWithRuns = 0
  for (let line = 0; line < source.lineCount; line++) {
    const found = findRuns(source, line, runs.at(-1))
    if (
      found.length === 0 &&
      skipSpace(source.text, source.lineStart(line), source.lineEnd(line)) === source.lineEnd(line)
    )
      continue
    lines++
    const best = found.filter((run) => run.strong)
    strong += best.length
    const usable = best.length > 0 ? best : found.slice(0, 1)
    if (usable.length > 0) linesWithRuns++
    for (const run of usable) runs.push(run)
  }
  const annotated = linesWithRuns * 2 >= lines && linesWithRuns >= 2
  if (strong === 0) return forced || (annotated && linesWithRuns >= 3) ? runs : []
  return annotated
    ? runs
    : withoutDigests(
        source.text,
        runs.filter((run) => run.strong),
      )
}

/** Without runs that are as long as a digest, if there are other runs. */
function withoutDigests(text: string, runs: HexRun[]): HexRun[] {
  const others = runs.filter(({ start, end, pieces }) => {
    const length = end - start
    return pieces.length !== 2 || ![32, 40, 64].includes(length) || text.startsWith('00', start)
  })
  return others.length > 0 ? others : runs
}

/** Whether the words between two runs close one quotation and open another. */
const areQuoted = (words: string): boolean => /^["'`][^\n]*["'`](?:0x)?$/.test(words)

/** How many bytes a run has. */
function countOf({ pieces }: HexRun): number {
  let digits = 0
  for (let i = 0; i < pieces.length; i += 2) digits += pieces[i + 1]! - pieces[i]!
  return digits / 2
}

interface RunGroup {
  readonly sink: ByteSink
  direction: InputDirection | undefined
  /** Where the next frame would begin, by the sizes so far. */
  boundary: number
}

/** Runs with words between them are one part until it holds whole frames, the words name the other side, or each is quoted. */
class RunGroups {
  readonly #parts: RunGroup[] = []

  constructor(readonly source: SourceText) {}

  /** `quoted` is the number of bytes in a quotation of its own; only its size can be in the quotation before it. */
  next(prose: boolean, direction: InputDirection | undefined, quoted?: number): ByteSink {
    const last = this.#parts.at(-1)
    const turned = direction !== undefined && last?.direction !== undefined && direction !== last.direction
    const apart = quoted !== undefined && last !== undefined && !isSizeOf(last.sink.view(), quoted)
    if (last && !(prose && (turned || apart || isWhole(last)))) {
      last.direction ??= last.sink.length === 0 ? direction : undefined
      return last.sink
    }
    const part: RunGroup = { sink: new ByteSink(this.source), direction, boundary: 0 }
    this.#parts.push(part)
    return part.sink
  }

  chunks(skips: Skips): InputChunk[] {
    return this.#parts.flatMap(({ sink, direction }) => {
      const { chunks, packets } = stripPackets(
        [{ sink, heading: '', start: sink.spans[0] ?? 0, end: sink.spans.at(-1) ?? 0 }],
        skips,
      )
      return packets ? chunks : [sink.chunk(direction)]
    })
  }
}

function isWhole(part: RunGroup): boolean {
  const bytes = part.sink.view()
  part.boundary = endOfFrames(bytes, part.boundary)
  return part.boundary === bytes.length && part.boundary > 0
}
