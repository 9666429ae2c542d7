/** Sentences about a fault, with the remedy apart, so that a view can place it without reading the words. */

export interface Advice {
  readonly text: string
  /** What to do, and all that follows it. */
  readonly remedy?: string | undefined
}

/** As the tables of sentences have it: the text alone, or with its remedy. Neither has its last full stop. */
export type Wording = string | readonly [text: string, remedy: string]

/** `lead` is written before the text. */
export function toAdvice(wording: Wording, lead = ''): Advice {
  if (typeof wording !== 'string') return { text: `${lead}${wording[0]}.`, remedy: `${wording[1]}.` }
  return { text: `${lead}${wording}${wording.endsWith('.') ? '' : '.'}` }
}

export const joinAdvice = ({ text, remedy }: Advice): string => (remedy === undefined ? text : `${text} ${remedy}`)
