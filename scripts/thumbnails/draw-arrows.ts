/** Reduces the rows of a sequence diagram to the few arrows of a thumbnail. */
import type { ArrowsDrawing, DrawnArrow } from '../../app/features/thumbnail/drawing.ts'
import type { ArrowRow, LabelPart, Lane, SequenceRow } from '../../codec/index.ts'

export interface ChosenArrow {
  readonly row: ArrowRow
  /** Words of the clause of its label to show. By default it is the error, or else the first clause that fits. */
  readonly clause?: string | undefined
}

export const MAX_ARROWS = 4
/** What fits a card of the course. Error codes are written in a wider font. */
const [MAX_LABEL_LETTERS, MAX_ROLE_LETTERS] = [30, 12]
const CODE_LETTER_WIDTH = 1.25

export const arrowsOf = (rows: readonly SequenceRow[]): ArrowRow[] =>
  rows.filter((row): row is ArrowRow => row.kind !== 'fold' && row.from !== row.to)

const partsOf = ({ request, response }: ArrowRow): LabelPart[] => [
  ...(response?.parts ?? []),
  ...(request?.parts ?? []),
]
const isCode = ({ kind }: LabelPart): boolean => kind === 'error' || kind === 'routine'
export const hasError = (row: ArrowRow): boolean => row.isFailed || partsOf(row).some(isCode)

/**
 * The arrow `last`, and the nearest before it between the same parties; after it, if there are too few. A third party
 * would leave no room for the names of APIs and errors.
 */
export function arrowsAround(rows: readonly ArrowRow[], last: ArrowRow): ChosenArrow[] {
  const at = rows.indexOf(last)
  const chosen = new Set([last])
  const lanes = new Set([last.from, last.to])
  for (const row of [...rows.slice(0, at).reverse(), ...rows.slice(at)]) {
    const isEnough = chosen.size === MAX_ARROWS || (rows.indexOf(row) > at && chosen.size > 1)
    if (!isEnough && lanes.has(row.from) && lanes.has(row.to)) chosen.add(row)
  }
  return rows.filter((row) => chosen.has(row)).map((row) => ({ row }))
}

/** A lane has the name of its role, if that is a short noun, unlike `leads orders`, and no other lane has it. */
export function drawArrows(lanes: readonly Lane[], chosen: readonly ChosenArrow[], byRole = true): ArrowsDrawing {
  const used = [...new Set(chosen.flatMap(({ row }) => [row.from, row.to]))].sort((a, b) => a - b)
  const nameOf = (index: number): string => {
    const { name, detail } = lanes[index]!
    const isUnique = used.every((other) => other === index || lanes[other]!.detail !== detail)
    const isShortNoun = detail.length <= MAX_ROLE_LETTERS && !/^\w+s |^$/.test(detail)
    return byRole && isUnique && isShortNoun ? detail : name
  }
  const rows = chosen.map(({ row }) => row)
  const [start, end] = findHeld(rows)
  const barAt = (i: number): DrawnArrow['bar'] => {
    if (i < start || i > end) return undefined
    return { lane: used.indexOf(rows[start]!.to), part: i === start ? 'start' : i === end ? 'end' : 'middle' }
  }
  return {
    kind: 'arrows',
    lanes: used.map(nameOf),
    arrows: chosen.map((arrow, i) => {
      const { kind, from, to, isFailed } = arrow.row
      return {
        kind: kind === 'exchange' ? 'request' : kind,
        from: used.indexOf(from),
        to: used.indexOf(to),
        ...labelOf(arrow, rows[i - 1]?.exchange === arrow.row.exchange),
        isFailed,
        bar: barAt(i),
      }
    }),
  }
}

/** The indices of the first held request and of its response, if other arrows lie between them. */
function findHeld(rows: readonly ArrowRow[]): [start: number, end: number] {
  for (const [start, { kind, bars, exchange }] of rows.entries()) {
    const end = rows.findLastIndex((row) => row.exchange === exchange)
    if (kind === 'request' && bars.some(({ part }) => part === 'start') && end > start + 1) return [start, end]
  }
  return [-1, -1]
}

function splitClauses(parts: readonly LabelPart[], splitsLists: boolean): LabelPart[][] {
  const clauses: LabelPart[][] = [[]]
  for (const { kind, text } of parts)
    for (const [i, piece] of (kind === 'text' || splitsLists ? text.split(/[,;] /) : [text]).entries()) {
      if (i > 0) clauses.push([])
      if (piece !== '') clauses.at(-1)!.push({ kind, text: piece })
    }
  return clauses.filter((clause) => clause.length > 0)
}

const textOf = (parts: readonly LabelPart[]): string => parts.map(({ text }) => text).join('')
const widthOf = (parts: readonly LabelPart[]): number =>
  parts.reduce((sum, { kind, text }) => sum + text.length * (kind === 'text' ? 1 : CODE_LETTER_WIDTH), 0)

/** A response drops the API's name if it follows its request. An error or a chosen clause matters more than that name. */
function labelOf(
  { row, clause }: ChosenArrow,
  followsRequest: boolean,
): Pick<DrawnArrow, 'title' | 'label' | 'essential'> {
  const isResponse = row.kind === 'response'
  if (row.kind === 'close') {
    const [title = '', ...rest] = row.title.split(/ (?=by )/)
    return { title, label: rest.map((text) => ({ kind: 'text', text })), essential: 'title' }
  }
  const clauses = [row.response, row.request].flatMap((label) => splitClauses(label?.parts ?? [], clause !== undefined))
  const fits = (one: LabelPart[]): boolean => (isResponse ? 0 : row.title.length) + widthOf(one) <= MAX_LABEL_LETTERS
  const label =
    clause === undefined
      ? (clauses.find((one) => isResponse && one.some(isCode)) ??
        clauses.find((one) => fits(one) && !textOf(one).startsWith('held')) ??
        [])
      : clauses.find((one) => textOf(one).includes(clause))
  if (!label) throw new RangeError(`The label of ${row.title} has no "${clause!}".`)
  const isLabelEssential = label.length > 0 && (isResponse || clause !== undefined)
  const hasTitle = !isResponse || label.length === 0 || !followsRequest
  return { title: hasTitle ? row.title : '', label, essential: isLabelEssential ? 'label' : 'title' }
}
