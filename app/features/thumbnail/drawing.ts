/** What a thumbnail shows, as plain data. scripts/thumbnails/ takes it from recordings and frames during the build. */
import type { Bar, LabelPart, Region, StripCell } from '../../../codec/index.ts'

export interface DrawnArrow {
  readonly kind: 'request' | 'response' | 'close'
  /** Indices of lanes. */
  readonly from: number
  readonly to: number
  readonly title: string
  readonly label: readonly Pick<LabelPart, 'kind' | 'text'>[]
  /** The one of the two that stays where there is no room for both. */
  readonly essential: 'title' | 'label'
  readonly isFailed: boolean
  readonly bar?: Pick<Bar, 'lane' | 'part'> | undefined
  /** The number of the finding's step that it proves. */
  readonly step?: number | undefined
}

export interface ArrowsDrawing {
  readonly kind: 'arrows'
  /** Two to four. */
  readonly lanes: readonly string[]
  readonly arrows: readonly DrawnArrow[]
}

export interface DrawnField {
  readonly name: string
  readonly region: Region
  /** Hex of its length or count, and of its content. */
  readonly prefix: string
  readonly hex: string
  readonly value: string
  /** `blank` is for the learner to fill, and `extra` is left out where there is little room. */
  readonly look?: 'marked' | 'blank' | 'extra' | undefined
  /** Whether bytes are left out before it. */
  readonly isAfterGap: boolean
}

export interface FieldsDrawing {
  readonly kind: 'fields'
  /** A line with a label shows only bytes, for comparison with the other lines. */
  readonly lines: readonly { readonly label?: string; readonly fields: readonly DrawnField[] }[]
}

export interface DrawnCell {
  readonly kind: StripCell['kind'] | 'header' | 'owned' | 'moved' | 'empty'
  readonly label: string
  /** Its offset, or another heading. */
  readonly above?: string | undefined
  /** An offset between two cells, such as the high watermark. */
  readonly pin?: { readonly label: string; readonly edge: 'start' | 'end' } | undefined
}

export interface StripDrawing {
  readonly kind: 'strip'
  readonly lines: readonly { readonly label?: string; readonly cells: readonly DrawnCell[] }[]
}

export interface TextSpan {
  readonly text: string
  readonly region?: Region | undefined
  readonly look?: 'prefix' | 'mistake' | 'error' | undefined
}

export interface TextDrawing {
  readonly kind: 'text'
  readonly lines: readonly (readonly TextSpan[])[]
}

export type Drawing = ArrowsDrawing | FieldsDrawing | StripDrawing | TextDrawing

/** Drawings by the id of a unit, the title of a sample, or the URL of a step. Those of one key stand below each other. */
export type Thumbnails = Readonly<Record<string, readonly Drawing[]>>

/** What the front page shows of the course and of the sample capture. */
export interface FrontPictures {
  /** For the units that have a larger picture than their thumbnail. */
  readonly units: Thumbnails
  readonly capture: {
    /** The id of its first finding. */
    readonly finding: string
    /** Such as `408 requests`. */
    readonly requests: string
    readonly findings: string
    /** The sentences of the finding that its steps prove. */
    readonly sentences: string
    readonly drawing: ArrowsDrawing
  }
}
