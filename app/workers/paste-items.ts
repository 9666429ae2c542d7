/** Lists all that was found in a paste, ranks it, and counts the lines that were not read. */
import {
  assess,
  checkResponse,
  type ErrorAnswer,
  type FoundFrame,
  hasHeader,
  isBroken,
  outlineFrame,
  locateFrame,
  type ParsedInput,
  ranksBelowErrors,
  remarksOn,
  type SourceText,
} from '../../codec/index.ts'
import type { InputResult, PasteItem } from './paste-types.ts'

const RANK = { malformed: 0, warning: 1, error: 2, errorCode: 3, frame: 4, record: 5, routineError: 6, guess: 7 }

/** Later frames are ranked without their rules and error codes. So many are read as a conversation, which has findings. */
const MAX_JUDGED_FRAMES = 500

type Draft = { -readonly [Key in keyof PasteItem]: PasteItem[Key] }

export class ItemLister {
  readonly #items: Draft[] = []
  readonly #byFrame: Draft[] = []
  readonly #judged: FoundFrame[] = []

  constructor(
    private readonly source: SourceText,
    private readonly answers: readonly ErrorAnswer[] = [],
  ) {}

  /** Must be called for every frame, in order. */
  add(frame: FoundFrame, input: ParsedInput): void {
    const index = this.#byFrame.length
    const ranges = locateFrame(frame, input, this.source)
    const last = this.#items.at(-1)
    const isRecord = frame.printed !== undefined || frame.spec.format === 'reading:record-value'
    const partner = frame.partner ?? frame.answersAgain
    if (index < MAX_JUDGED_FRAMES) this.#judged.push(frame)
    if (partner !== undefined) this.#byFrame[partner]!.partner = index
    if (isRecord && last?.kind === 'records') {
      last.count++
      last.ranges = last.ranges.map(({ start, end }) => ({ start, end: ranges[0]?.end ?? end }))
    } else {
      const rank = isRecord ? RANK.record : this.#rank(frame, index, partner)
      const kind = isRecord ? 'records' : 'frame'
      this.#items.push({ kind, index, count: 1, ranges, partner, rank: ranksBelowErrors(frame) ? RANK.guess : rank })
    }
    this.#byFrame.push(this.#items.at(-1)!)
  }

  list(): PasteItem[] {
    const errors = this.answers.map(({ ranges, routine }, index): PasteItem => {
      const rank = routine === 'not-routine' ? RANK.error : RANK.routineError
      return { kind: 'error', index, count: 1, ranges, rank }
    })
    return [...this.#items, ...errors].sort((a, b) => (a.ranges[0]?.start ?? 0) - (b.ranges[0]?.start ?? 0))
  }

  #rank({ worst, spec, layout }: FoundFrame, index: number, partner = -1): number {
    if (isBroken(worst)) return RANK.malformed
    if (index >= MAX_JUDGED_FRAMES || !hasHeader(spec)) return RANK.frame
    const request = this.#judged[partner]?.layout
    const mismatches = request && checkResponse(layout, request, { races: 'remark' })
    // A diagnosis would take too long for so many frames.
    const { severity } = assess({ layout, spec, mismatches, diagnosis: { remarks: remarksOn(layout) } })
    if (severity === 'warning') return RANK.warning
    return spec.side === 'response' && outlineFrame(layout).errors.length > 0 ? RANK.errorCode : RANK.frame
  }
}

/** `skipped` are the lines that gave no bytes. Those with an error message were read all the same. */
export function countLines(
  source: SourceText,
  skipped: readonly number[],
  answers: readonly ErrorAnswer[] = [],
): NonNullable<InputResult['lines']> {
  const errors = answers.flatMap(({ ranges }) => ranges)
  const withError = new Set(errors.flatMap(({ start, end }) => [source.lineAt(start), source.lineAt(end - 1)]))
  const unread = skipped.filter((line) => !withError.has(line))
  const unreadRuns: { start: number; end: number }[] = []
  for (const line of unread) {
    const [start, end, last] = [source.lineStart(line), source.lineEnd(line), unreadRuns.at(-1)]
    if (last && !/\w/.test(source.text.slice(last.end, start))) last.end = end
    else unreadRuns.push({ start, end })
  }
  // An error has the places of its first lines only.
  const unplaced = answers.reduce((sum, { count, ranges }) => sum + Math.max(0, count - ranges.length), 0)
  const count = source.text.match(/\S.*/g)?.length ?? 0
  return { count, unread: Math.max(0, unread.length - unplaced), unreadRuns }
}
