/**
 * Where the lanes of a sequence diagram stand. Every arrow between a client and a broker crosses the gap, so labels form a column.
 *
 *     time   clients          labels          brokers
 *     3.512    |  |  Produce orders-2  BaseOffset 1  |  |
 *
 * Where the gap is too narrow, labels begin over the clients' lanes. On a phone, or with too many lanes, they
 * spread over the whole width, and the labels lie across them. A story has few lanes in an order of its own, so there each label
 * lies on its arrow.
 */
import { type ArrowRow, labelText, type Lane, type SequenceRow } from '../../../codec/index.ts'

export interface Geometry {
  /** More than the room that it was given, if the lanes need that. */
  readonly width: number
  readonly rowHeight: number
  readonly headHeight: number
  readonly isNarrow: boolean
  /** By lane: its line, and the room for its name. */
  readonly x: readonly number[]
  readonly pitch: readonly number[]
  /** Bars that overlap are this far apart. */
  readonly barPitch: number
  readonly timeX: number
  readonly labelStart: number
  readonly labelEnd: number
  /** Whether labels lie over lanes. */
  readonly isCrowded: boolean
  /** Whether each label begins at its own arrow. */
  readonly isSpread?: boolean
}

const NARROW_WIDTH = 640
const LANES_START = 76
const MIN_PITCH = 62
const MAX_PITCH = 132
const MIN_NARROW_PITCH = 20
const SECTION_GAP = 8
const MIN_GAP = 16
/** Brokers have arrows and bars between them. */
const BROKER_PITCH = 92
/** Lanes widen only while labels have this much. */
const FULL_LABEL_WIDTH = 440
const LABEL_MARGIN = 16
const END_MARGIN = 14
const LETTER_WIDTH = 6.4

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)

export function measureLanes(lanes: readonly Lane[], room: number): Geometry {
  if (room < NARROW_WIDTH) return measureNarrow(lanes, room)
  const clients = lanes.filter(({ kind }) => kind === 'client').length
  const gaps = lanes.map(({ section }, i) =>
    i > 0 && i !== clients && section !== lanes[i - 1]!.section ? SECTION_GAP : 0,
  )
  const least = LANES_START + END_MARGIN + sum(gaps) + lanes.length * MIN_PITCH
  if (least + MIN_GAP > room) return measureNarrow(lanes, room)
  const wishes = lanes.map(({ name, section, kind }, i) => {
    if (kind === 'broker')
      return Math.min(MAX_PITCH, Math.max(BROKER_PITCH, name.length * LETTER_WIDTH + 10)) - MIN_PITCH
    const isAlone = lanes[i - 1]?.section !== section && lanes[i + 1]?.section !== section
    const letters = Math.max(name.length, isAlone ? section.length - 1 : 0)
    return Math.max(0, Math.min(MAX_PITCH, letters * LETTER_WIDTH + 10) - MIN_PITCH)
  })
  const share = Math.max(0, Math.min(1, (room - least - FULL_LABEL_WIDTH) / (sum(wishes) || 1)))
  const pitch = wishes.map((wish) => Math.floor(MIN_PITCH + wish * share))
  const gap = room - LANES_START - END_MARGIN - sum(gaps) - sum(pitch)
  let edge = LANES_START
  const x = pitch.map((own, i) => {
    edge += gaps[i]! + own + (i === clients ? gap : 0)
    return Math.round(edge - own / 2)
  })
  const gapStart = (x[clients - 1] ?? LANES_START) + LABEL_MARGIN + 8
  const labelEnd = (x[clients] ?? room) - LABEL_MARGIN
  const labelStart = Math.max(LANES_START + 2 * LABEL_MARGIN + 8, Math.min(gapStart, labelEnd - FULL_LABEL_WIDTH))
  return {
    width: room,
    rowHeight: 30,
    headHeight: 50,
    isNarrow: false,
    x,
    pitch,
    barPitch: 10,
    timeX: 20,
    labelStart,
    labelEnd,
    isCrowded: labelStart < gapStart,
  }
}

/** An estimate in pixels, because the build has no fonts to measure. */
export function labelWidthOf({ title, request, response }: ArrowRow): number {
  const code = [request, response].flatMap((label) => label?.parts.filter(({ kind }) => kind !== 'text') ?? [])
  const letters = code.reduce((count, { text }) => count + text.length, 0)
  return 7 * (title.length + letters) + 5.7 * ((labelText(request) + labelText(response)).length - letters) + 14
}

/** For a few lanes: neighbours stand as far apart as the labels between them need. */
export function spreadLanes(lanes: readonly Lane[], rows: readonly SequenceRow[], room: number): Geometry {
  if (room < NARROW_WIDTH) return { ...measureNarrow(lanes, room), isSpread: true }
  const [start, end] = [LANES_START + 66, room - 66]
  const needs = lanes.slice(1).map(() => MAX_PITCH)
  for (const row of rows) {
    if (row.kind === 'fold' || row.from === row.to) continue
    const [left, right] = [Math.min(row.from, row.to), Math.max(row.from, row.to)]
    for (let gap = left; gap < right; gap++)
      needs[gap] = Math.max(needs[gap]!, (labelWidthOf(row) + 2 * LABEL_MARGIN) / (right - left))
  }
  const least = Math.min(BROKER_PITCH + 20, (end - start) / (needs.length || 1))
  const spare = (end - start - least * needs.length) / (sum(needs) - least * needs.length || 1)
  const gaps = needs.map((need) => least + (need - least) * spare)
  return {
    width: room,
    rowHeight: 30,
    headHeight: 50,
    isNarrow: false,
    x: lanes.map((_, i) => Math.round(start + sum(gaps.slice(0, i)))),
    pitch: lanes.map((_, i) => Math.floor(Math.min(gaps[i - 1] ?? MAX_PITCH, gaps[i] ?? MAX_PITCH))),
    barPitch: 10,
    timeX: 54,
    labelStart: LANES_START + 28,
    labelEnd: room - END_MARGIN,
    isCrowded: true,
    isSpread: true,
  }
}

function measureNarrow(lanes: readonly Lane[], room: number): Geometry {
  const [start, end] = [58, 8]
  const own = Math.max(MIN_NARROW_PITCH, Math.floor((room - start - end) / (lanes.length || 1)))
  return {
    width: Math.max(room, start + end + own * lanes.length),
    rowHeight: 48,
    headHeight: own < MIN_PITCH - 10 ? 84 : 50,
    isNarrow: true,
    x: lanes.map((_, i) => Math.round(start + own * (i + 0.5))),
    pitch: lanes.map(() => own),
    barPitch: 6,
    timeX: 8,
    labelStart: start + 4,
    labelEnd: room - end,
    isCrowded: true,
  }
}
