/** A figure of the course as data: recorded frames, the fields to show, and what the reader can try. */
import type { Edit, FrameSpec, Range, Side, Value } from '../../../../codec/index.ts'

/**
 * A path, or `from..to`. With `fold`, the range is one cell. A path that the frame lacks shows nothing.
 * A range of offsets shows the same bytes, however a preset decodes them.
 */
export type ShownField = string | { readonly fold: string; readonly name: string } | Range

export interface FigureRow {
  /** A recording and the number of an exchange in it, such as `ping-3`. */
  readonly exchange: string
  /** The request by default. */
  readonly side?: Side
  /** What `~` stands for in the figure's paths. */
  readonly base?: string
  readonly fields: readonly ShownField[]
  /** Tells the rows of a figure apart. */
  readonly label?: string
  /** A second line for the label. */
  readonly about?: string
  /** Applied after those of the preset. */
  readonly edits?: readonly Edit[]
  /** The version that the frame is converted to, after all edits. */
  readonly version?: number
}

export interface Answer {
  readonly label: string
  /** Bytes are in backticks. `answers.test.ts` compares each number with the bytes. */
  readonly answer: string
}

export interface Preset extends Answer {
  /** Applied to the recording of each row. */
  readonly edits?: readonly Edit[]
  /** Replaces the exchange of each row. */
  readonly exchange?: string
  /** Another way to decode the same bytes. */
  readonly readAs?: Partial<Record<Side, Pick<FrameSpec, 'version' | 'headerVersion'>>>
}

export interface FigureTexts {
  /** Unique in the course. */
  readonly id: string
  readonly question: string
  /** One or two sentences below the figure. They must hold whatever bytes it shows. */
  readonly rule: string
}

export interface Figure extends FigureTexts {
  readonly rows: readonly FigureRow[]
  /** The first is the start. */
  readonly presets: readonly Preset[]
  /** The fields that have the same value in all rows, whichever row is edited. */
  readonly linked?: readonly string[]
  readonly isReadOnly?: true
  /** Whether its compressed records are shown from the start. */
  readonly isDecompressed?: true
  /** A bar for the size of this field in each row. It replaces the outlines of changed cells. */
  readonly bar?: { readonly path: string; readonly name: string }
}

/** A calculator of the reference in a figure's place. */
export interface CalculatorFigure extends FigureTexts {
  readonly wireType: string
  /** Each label is a value to type, and the first is the start. */
  readonly answers: readonly Answer[]
}

export const fullPath = ({ base = '' }: FigureRow, path: string): string => path.replace(/^~/, base)

export const set = (path: string, value: Value): Edit => ({ op: 'set', path, value })

/** Appends elements. What depends on them follows, such as the offsets of records. */
export const append = (path: string, ...values: readonly Value[]): Edit => ({
  op: 'insert',
  path,
  values,
  follow: true,
})
