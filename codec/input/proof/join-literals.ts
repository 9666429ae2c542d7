/**
 * Decides which literals of a text belong together. A frame can be written as one literal or as one for each field, and
 * other numbers can stand among them. So each literal is tried alone, and then joined with those after it up to the end
 * that its first bytes claim. Only where nothing is proven does the reader's own rule join them, as a guess.
 */
import { concat } from '../../bytes/byte-arrays.ts'
import { int32At } from '../../bytes/numbers.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { ByteSink } from '../model/form-reader.ts'
import type { InputChunk, InputDirection } from '../model/parsed-input.ts'
import { isProven } from './proof.ts'
import { beginWithRequest, hasRequestHeader } from './whole-frames.ts'

/** Bytes that the syntax of the text puts together. */
export interface Literal {
  readonly sink: ByteSink
  readonly start: number
  readonly end: number
  /** Whether it may be no bytes at all, so that it counts only as part of something proven. */
  readonly isDoubtful?: boolean
}

/** Literals that make one chunk. */
export interface LiteralGroup<T> {
  readonly literals: readonly T[]
  readonly sink: ByteSink
}

/** A group's bytes. Literals that were joined without proof are a guess. */
export function chunkOf({ literals, sink }: LiteralGroup<Literal>, direction?: InputDirection): InputChunk {
  const chunk = sink.chunk(direction)
  if (literals.length === 1 || isProven(chunk.bytes)) return chunk
  let end = 0
  return { ...chunk, isGuess: true, literalEnds: literals.map((literal) => (end += literal.sink.length)) }
}

/** Divides neighbours that are not proven into groups. */
export type GuessGroups<T> = (literals: readonly T[]) => (readonly T[])[]

/** The groups in order. Doubtful literals that are in none are left out. */
export function joinLiterals<T extends Literal>(literals: readonly T[], guess: GuessGroups<T>): LiteralGroup<T>[] {
  const certain = literals.filter(({ isDoubtful }) => !isDoubtful)
  if (literals.length === 1 && certain.length === 1) return [toGroup(literals)]
  const sure = new Sequence(certain)
  const all = certain.length < literals.length ? new Sequence(literals) : undefined
  const groups: (readonly T[])[] = []
  let unproven: T[] = []
  const flush = (): void => {
    if (unproven.length > 0) for (const group of guess(unproven)) groups.push(group)
    unproven = []
  }
  let end = 0
  for (const literal of literals) {
    if (literal.start < end) continue
    const proven = sure.findProven(literal) ?? (all && findAmongDoubtful(all, literal))
    if (proven && !isFieldOf(unproven, proven)) {
      flush()
      groups.push(proven)
      end = proven.at(-1)!.end
    } else if (!literal.isDoubtful) unproven.push(literal)
  }
  flush()
  return groups.map(toGroup)
}

/**
 * Numbers in prose can add up to a size by chance, as the `00` that a report says is missing does. So they count only in
 * a frame that is written field by field, from its size or its request header on.
 */
function findAmongDoubtful<T extends Literal>(all: Sequence<T>, first: T): readonly T[] | undefined {
  const proven = all.findProven(first)
  if (!proven || proven.length === 1) return proven
  const { length } = first.sink
  const isByField = length <= MAX_FIRST_FIELD_BYTES && (length >= 4 || beginWithRequest(toGroup(proven).sink.view()))
  return isByField ? proven : undefined
}

/** A size and a request's key and version, or a size and a correlation id. */
const MAX_FIRST_FIELD_BYTES = 8
/** Literals that are further apart, in characters, are not fields of one frame. */
export const MAX_GAP = 300

/**
 * Whether proven bytes are just a part of the broken frame before them: a request after its wrong size, or a count and its
 * elements, which look like a size and a frame.
 */
function isFieldOf(before: readonly Literal[], proven: readonly Literal[]): boolean {
  const start = before[0]?.sink.view()
  if (!start || start.length > MAX_FIRST_FIELD_BYTES || start[0] !== 0 || start[1] !== 0) return false
  if (proven[0]!.start - before.at(-1)!.end > MAX_GAP) return false
  const bytes = toGroup(proven).sink.view()
  return before.length === 1 ? start.length === 4 && hasRequestHeader(bytes, 0) : !beginWithRequest(bytes)
}

function toGroup<T extends Literal>(literals: readonly T[]): LiteralGroup<T> {
  if (literals.length === 1) return { literals, sink: literals[0]!.sink }
  const sink = new ByteSink(literals[0]!.sink)
  for (const literal of literals) sink.appendSink(literal.sink)
  return { literals, sink }
}

/** Bound the work for each literal. */
const MAX_FOLLOWED_SIZES = 64
const MAX_UNSIZED_LITERALS = 64
/** The bytes of all checksums and decodes, as a multiple of the bytes that there are. */
const MAX_PASSES = 64

/** Literals with their bytes end to end, so that a size leads directly to the literal at which it ends. */
class Sequence<T extends Literal> {
  readonly #bytes: Uint8Array
  readonly #positions = new Map<T, { readonly index: number; readonly start: number }>()
  /** The index after the literal that ends at an offset. */
  readonly #indexes = new Map<number, number>()
  #budget: number

  constructor(readonly literals: readonly T[]) {
    this.#bytes = concat(literals.map(({ sink }) => sink.view()))
    this.#budget = MAX_PASSES * this.#bytes.length
    let start = 0
    for (const [index, literal] of literals.entries()) {
      this.#positions.set(literal, { index, start })
      this.#indexes.set((start += literal.sink.length), index + 1)
    }
  }

  /** The shortest proven group that begins with a literal. */
  findProven(first: T): readonly T[] | undefined {
    const position = this.#positions.get(first)
    if (!position) return undefined
    const { index, start } = position
    if (isProven(first.sink.view())) return [first]
    for (const end of this.#claimedEnds(start, index)) {
      const next = this.#indexes.get(end)
      if (next === undefined || (this.#budget -= end - start) < 0) continue
      if (isProven(this.#bytes.subarray(start, end))) return this.literals.slice(index, next)
    }
    return undefined
  }

  /** Where frames or a batch would end by their sizes. A request without a size can end after any literal. */
  *#claimedEnds(start: number, index: number): Generator<number> {
    const bytes = this.#bytes
    for (let at = start, count = 0; count < MAX_FOLLOWED_SIZES && int32At(bytes, at) > 0; count++)
      yield (at += 4 + int32At(bytes, at))
    const batchLength = int32At(bytes, start + 8)
    if (batchLength > 0 && bytes[start + MAGIC_OFFSET]! <= 2) yield start + LOG_OVERHEAD + batchLength
    if (!hasRequestHeader(bytes, start)) return
    let end = start
    for (const { sink } of this.literals.slice(index, index + MAX_UNSIZED_LITERALS)) yield (end += sink.length)
  }
}

const RECORD_LABEL = /(?<!api.?)(key|value)\W+(?:b|byte|0x)?\W*$/i

/** The part of a record that the words before some bytes name. No message begins with one. */
export const findRecordPart = (words: string): string | undefined =>
  RECORD_LABEL.exec(words.slice(-40))?.[1]!.toLowerCase()

/** What is between two elements of a list in source code: no sentence, but a comma or an operator. */
const SIBLING_GAP = /^(?!.*[A-Za-z] +[A-Za-z]+ +[A-Za-z]).*[,+;]/s
const MIN_FIELDS = 3

/** For source code. Literals stay apart, unless they look like the fields of one frame. */
export const guessFields =
  <T extends Literal>(text: string): GuessGroups<T> =>
  (literals) => {
    const runs = splitWhere(literals, (last, next) => next.start - last.end > MAX_GAP)
    return runs.flatMap((run) => (areFields(text, run) ? [run] : run.map((literal) => [literal])))
  }

/** The chunks of literals in source code, none of which is doubtful. */
export const chunksOf = (text: string, literals: readonly Literal[]): InputChunk[] =>
  joinLiterals(literals, guessFields(text)).map((group) => chunkOf(group))

function areFields(text: string, literals: readonly Literal[]): boolean {
  const { length } = literals[0]!.sink
  if (literals.length === 1 || length > MAX_FIRST_FIELD_BYTES) return false
  const bytes = toGroup(literals).sink.view()
  if (beginWithRequest(bytes)) return true
  const startsWithSize = length === 4 && bytes[0] === 0 && bytes[1] === 0
  const areSiblings = literals.slice(1).every(({ start }, i) => SIBLING_GAP.test(text.slice(literals[i]!.end, start)))
  return (
    startsWithSize && areSiblings && literals.length >= MIN_FIELDS && literals.some(({ sink }) => sink.length !== 4)
  )
}

/** Consecutive items, divided wherever two are apart. `run` holds the items up to `last`. */
export function splitWhere<T>(items: readonly T[], isApart: (last: T, next: T, run: readonly T[]) => boolean): T[][] {
  const runs: T[][] = []
  for (const item of items) {
    const run = runs.at(-1)
    if (run && !isApart(run.at(-1)!, item, run)) run.push(item)
    else runs.push([item])
  }
  return runs
}
