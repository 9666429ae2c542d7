/** What a chapter consists of, and the pieces that several chapters use. */
import { type Edit, type Side, utf8Encode } from '../../../../codec/index.ts'
import type { Passage } from '../connection-text.ts'
import { append, type CalculatorFigure, type Figure } from '../figure/figure.ts'

/** Up to four short sentences, and a figure with its rule. */
export interface Idea {
  /** Without one, it continues the idea before it. */
  readonly heading?: string
  readonly text: string
  readonly figure: Figure | CalculatorFigure
}

export interface Chapter {
  readonly id: string
  readonly lead: string
  readonly ideas: readonly Idea[]
  /** The exchange with the whole frame that follows the ideas, such as `ping-3`. */
  readonly exchange: string
  readonly side: Side
  /** The version of the response, if it differs from that of the request. */
  readonly responseVersion?: number
  /** Who sent the whole frame, and why. */
  readonly caption: string
  readonly passages: readonly Passage[]
}

/** The batch of a Produce request. */
export const PRODUCED = 'body.TopicData[0].PartitionData[0].Records.batch[0]'

export const PRODUCE_START: Passage = {
  from: 'size',
  text: 'A Produce request begins with the size and the header. Then it names the topic and the partition.',
}

export const endOf = (partition: string): Passage => ({
  from: `${partition}._tags`,
  text: 'The partition, the topic and the message each end with a count of tagged fields.',
})

/** Repeats the one record of `ping-3` until its batch has `count` records. */
export const repeatPing = (count: number): Edit =>
  append(`${PRODUCED}.records`, ...Array.from({ length: count - 1 }, () => ({ key: null, value: utf8Encode('ping') })))
