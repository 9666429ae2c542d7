/** `wirescope frames --format mermaid`: the exchanges that match, as the Sequence tab draws them, or one finding. */
import {
  buildSequence,
  ConversationAnalysis,
  describeRows,
  type Diagram,
  drawFinding,
  type Exchange,
  findById,
  formatMermaid,
  formatNumber,
  type FrameList,
  type FrameSink,
  MAX_EXPORTED_ROWS,
  quotedText,
  timeRangeOf,
  visibleText,
  withStepTexts,
  withTimeRange,
  withUsedLanes,
} from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { textOption } from '../process/arguments.ts'
import { type Arguments, UsageError } from '../process/command.ts'
import { FORM_OPTION, KEYLOG_OPTION } from '../input/input-options.ts'
import { TOPIC_NAME_OPTIONS } from '../input/topic-names.ts'

/** The options that can change the findings. A suggested command repeats them. */
const READING_OPTIONS = Object.keys({ ...FORM_OPTION, ...KEYLOG_OPTION, ...TOPIC_NAME_OPTIONS })

/** Labels need the bytes of their frames, but which frames get an arrow is known only at the end. */
const MAX_BUFFERED_BYTES = 256 << 20

export class MermaidDiagram {
  readonly #analysis: ConversationAnalysis
  readonly #args: Arguments
  readonly #exchanges: number[] = []
  readonly #bytes = new Map<number, Uint8Array>()
  #size = 0

  constructor(list: FrameList, args: Arguments) {
    this.#args = args
    this.#analysis = new ConversationAnalysis(list)
  }

  /** Must be called for every frame, so that the model is complete. */
  readonly addFrame: FrameSink = (index, bytes, gaps) => this.#analysis.search(index, bytes, gaps)

  /** Called for each exchange that matches the filter. */
  readonly addExchange = ({ request, response, bytes }: Exchange): void => {
    const frames = [request, response].filter((frame) => frame >= 0)
    this.#exchanges.push(frames[0]!)
    for (const [i, own] of bytes().entries())
      if ((this.#size += own.length) <= MAX_BUFFERED_BYTES) this.#bytes.set(frames[i]!, own)
  }

  /** Rejects with UsageError if it is too long, or if there is no such finding. */
  async print(io: Io): Promise<void> {
    this.#analysis.drainCompleted()
    const id = textOption(this.#args, 'finding')
    const diagram = id === undefined ? this.#drawExchanges() : await this.#drawFinding(id)
    if (diagram.rows.length === 0) io.note('There are no requests or responses to draw.')
    if (this.#size > MAX_BUFFERED_BYTES) io.note('The frames are too large to keep, so later arrows lack their values.')
    await io.write(formatMermaid(withUsedLanes(diagram)))
  }

  #drawExchanges(): Diagram {
    const filter = textOption(this.#args, 'filter') ?? ''
    const options = { isFiltered: withTimeRange(filter, undefined) !== '', timeRange: timeRangeOf(filter) }
    const exchanges = this.#exchanges.toSorted((a, b) => a - b)
    const sequence = buildSequence(this.#analysis, options, exchanges)
    const { length } = sequence.rows
    if (length > MAX_EXPORTED_ROWS)
      throw new UsageError(
        `the diagram would have ${formatNumber(length)} steps, and the limit is ${MAX_EXPORTED_ROWS}: narrow it with --filter, such as 'time<5s' or group=NAME${this.#listCommands()}`,
      )
    return { lanes: sequence.lanes.shown, rows: describeRows(sequence, 0, length, (frame) => this.#bytes.get(frame)) }
  }

  async #drawFinding(id: string): Promise<Diagram> {
    const finding = findById(this.#analysis.inspection.findings.report(), id)
    if (!finding) throw new UsageError(`there is no finding ${quotedText(id)}${this.#listCommands()}`)
    const { evidence } = finding
    return withStepTexts(await drawFinding(() => Promise.resolve(this.#bytes), this.#analysis, evidence, []), evidence)
  }

  /** Lines for a shell: each finding as a comment, and the command that draws it. Empty without findings. */
  #listCommands(): string {
    const findings = this.#analysis.inspection.findings.report()
    if (findings.length === 0) return ''
    const { values, positionals } = this.#args
    const options = READING_OPTIONS.flatMap((name) =>
      [values[name] ?? []].flat().map((value) => (value === true ? `--${name}` : `--${name}=${String(value)}`)),
    )
    const files = positionals.map((name) => (/^-./.test(name) ? `./${name}` : name))
    const command = ['wirescope', 'frames', ...files, ...options].map(quoteForShell).join(' ')
    const entries = findings.map(
      ({ id, cause, what }) =>
        `  # ${cause === null ? '' : `An effect of ${cause}: `}${visibleText(what)}\n  ${command} --format mermaid --finding ${id}`,
    )
    return `.\nTo draw a finding:\n${entries.join('\n')}`
  }
}

const quoteForShell = (word: string): string =>
  /^[\w./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`
