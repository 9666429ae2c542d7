/** How many lines of a long log have a stray (`input/strays.ts`), and the sentence that says so. */
import { formatCount } from '../bytes/quantities.ts'
import { visibleText } from '../bytes/visible-text.ts'

/** The lines of a long log in which a word was not read as bytes, because it looks random. */
export interface StrayLines {
  readonly lines: number
  /** How many of them have no frame either. These are also counted as `text-line`. */
  readonly withoutFrame: number
  /** From 1. */
  readonly firstLine: number
  /** The file that has this line, if several were read. */
  readonly file?: string
}

export function addStrays(first: StrayLines | undefined, later: StrayLines | undefined): StrayLines | undefined {
  if (!first || !later) return first ?? later
  return { ...first, lines: first.lines + later.lines, withoutFrame: first.withoutFrame + later.withoutFrame }
}

/** It never quotes a stray, which can be a token. */
export function describeStrays({ lines, firstLine, file }: StrayLines): string {
  const line = `line ${String(firstLine)}${file === undefined ? '' : ` of ${visibleText(file)}`}`
  return lines === 1
    ? `Not read: a stray in ${line}. It looks random, like a token or a hash. To read it, decode its line alone.`
    : `Not read: strays in ${formatCount(lines, 'line')}, first in ${line}. They look random, like a token or a hash. To read one, decode its line alone.`
}
