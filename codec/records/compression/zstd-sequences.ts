/**
 * Decodes and executes the sequences of a Zstandard block (RFC 8878, 3.1.1.3.2 and 3.1.1.4). This takes most of zstd's
 * time. V8 compiles two small loops that return often much better than one large loop, so the work goes in rounds:
 *
 *     bits --> SequenceDecoder --> ROUND --> SequenceWriter --> output
 *
 * Both loops keep their state in local variables, and store it when the round ends.
 */
import { viewOf } from '../../bytes/byte-arrays.ts'
import { copyWords, type Output, OVERRUN_BYTES, StreamError, WORD_BYTES } from './output.ts'
import { type BackwardBits, bitsAt, longBitsAt } from './zstd-bits.ts'
import { type CodeTable, LITERAL_LENGTHS, MATCH_LENGTHS } from './zstd-codes.ts'
import { baseOf, bitsOf, FseState, type FseTable, symbolOf } from './zstd-fse.ts'

export type SequenceTables = [literalLengths: FseTable, offsets: FseTable, matchLengths: FseTable]

/** The base of each code, and in the low five bits how many bits add to it. */
const packCodes = ({ bases, bits }: CodeTable): Int32Array =>
  Int32Array.from(bases, (base, i) => (base << 5) | bits[i]!)
const LITERAL_CODES = /* @__PURE__ */ packCodes(LITERAL_LENGTHS)
const MATCH_CODES = /* @__PURE__ */ packCodes(MATCH_LENGTHS)

const SEQUENCES_PER_ROUND = 256
/** The offset value, match length and literal length of each sequence. All blocks share it. */
const ROUND = /* @__PURE__ */ new Uint32Array(3 * SEQUENCES_PER_ROUND)

export class SequenceDecoder {
  decoded = 0
  readonly #literal: FseState
  readonly #offset: FseState
  readonly #match: FseState

  constructor(
    private readonly stream: BackwardBits,
    [literals, offsets, matches]: SequenceTables,
    private readonly total: number,
  ) {
    this.#literal = new FseState(literals, stream)
    this.#offset = new FseState(offsets, stream)
    this.#match = new FseState(matches, stream)
  }

  /** Fills `ROUND`, and returns the number of sequences. It stops at one that needs more bits than are left. */
  decodeRound(): number {
    const remaining = this.total - this.decoded
    const count = Math.min(remaining, SEQUENCES_PER_ROUND)
    const literals = this.#literal.table.states
    const offsets = this.#offset.table.states
    const matches = this.#match.table.states
    const { view } = this.stream
    let { left } = this.stream
    let literalState = this.#literal.state
    let offsetState = this.#offset.state
    let matchState = this.#match.state
    let i = 0
    for (; i < count; i++) {
      const literal = literals[literalState]!
      const offset = offsets[offsetState]!
      const match = matches[matchState]!
      const offsetBits = symbolOf(offset)
      const matchCode = MATCH_CODES[symbolOf(match)]!
      const literalCode = LITERAL_CODES[symbolOf(literal)]!
      left -= offsetBits
      ROUND[3 * i] = (1 << offsetBits) | longBitsAt(view, left, offsetBits)
      left -= matchCode & 31
      ROUND[3 * i + 1] = (matchCode >> 5) + bitsAt(view, left, matchCode & 31)
      left -= literalCode & 31
      ROUND[3 * i + 2] = (literalCode >> 5) + bitsAt(view, left, literalCode & 31)
      // No states follow the last sequence.
      if (i < remaining - 1) {
        left -= bitsOf(literal)
        literalState = baseOf(literal) + bitsAt(view, left, bitsOf(literal))
        left -= bitsOf(match)
        matchState = baseOf(match) + bitsAt(view, left, bitsOf(match))
        left -= bitsOf(offset)
        offsetState = baseOf(offset) + bitsAt(view, left, bitsOf(offset))
      }
      if (left < 0) break
    }
    this.stream.left = left
    this.#literal.state = literalState
    this.#offset.state = offsetState
    this.#match.state = matchState
    this.decoded += i
    return i
  }
}

export class SequenceWriter {
  readonly #source: DataView
  #usedLiterals = 0

  /** Matches can go back to `from` in the output. Errors name the input's byte `at`. */
  constructor(
    private readonly output: Output,
    private readonly from: number,
    private readonly literals: Uint8Array,
    private readonly recentOffsets: Uint32Array,
    private readonly at: number,
  ) {
    this.#source = viewOf(literals)
  }

  /** Executes the first `count` sequences of `ROUND`. */
  writeRound(count: number): void {
    const { output, from, recentOffsets } = this
    const source = this.#source
    const literalsEnd = (this.literals.length - OVERRUN_BYTES) | 0
    let { target, fastEnd, length: to } = output
    let used = this.#usedLiterals
    for (let i = 0; i < 3 * count; i += 3) {
      const matchLength = ROUND[i + 1]! | 0
      const literalLength = ROUND[i + 2]! | 0
      const offset = resolveOffset(recentOffsets, ROUND[i]!, literalLength)
      const matchStart = to + literalLength
      const fits = matchStart + matchLength <= fastEnd && used + literalLength <= literalsEnd
      if (fits && offset >= WORD_BYTES && offset <= matchStart - from) {
        copyWords(source, used, target, to, literalLength)
        copyWords(target, matchStart - (offset | 0), target, matchStart, matchLength)
      } else {
        output.length = to
        this.#writeChecked(used, literalLength, offset, matchLength)
        target = output.target
        fastEnd = output.fastEnd
      }
      used += literalLength
      to = matchStart + matchLength
    }
    output.length = to
    this.#usedLiterals = used
  }

  /** Writes the literals that follow the last sequence. */
  finish(): void {
    this.output.copy(this.literals, this.#usedLiterals, this.literals.length, this.at)
  }

  /** The slow path, which grows the output and raises all errors. */
  #writeChecked(used: number, literalLength: number, offset: number, matchLength: number): void {
    const { output, literals, at } = this
    if (literalLength > literals.length - used)
      throw new StreamError('corrupt', at, `${literals.length - used} literals`, literalLength)
    output.copy(literals, used, used + literalLength, at)
    if (offset === 0) throw new StreamError('corrupt', at, 'an offset above 0', 0)
    output.repeat(offset, matchLength, this.from, at)
  }
}

/** Values up to 3 name one of the three `recent` offsets, shifted by one where no literal came before. Updates them. */
function resolveOffset(recent: Uint32Array, value: number, literalLength: number): number {
  const which = value > 3 ? 3 : value - 1 + (literalLength === 0 ? 1 : 0)
  const offset = value > 3 ? value - 3 : which < 3 ? recent[which]! : recent[0]! - 1
  if (which > 1) recent[2] = recent[1]!
  if (which > 0) recent[1] = recent[0]!
  recent[0] = offset
  return offset
}
