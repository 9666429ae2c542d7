/** Finite-state entropy tables of Zstandard (RFC 8878, 4.1): read from a stream, or the predefined ones. */
import { StreamError } from './output.ts'
import type { BackwardBits } from './zstd-bits.ts'
import { ForwardBits } from './zstd-bits.ts'

export interface FseTable {
  readonly log: number
  /** For each state, packed into one word: its symbol, and the base and number of bits that give the next state. */
  readonly states: Int32Array
}

export const symbolOf = (entry: number): number => entry & 0xff
export const bitsOf = (entry: number): number => (entry >> 8) & 0xff
export const baseOf = (entry: number): number => entry >> 16

/** A table that always gives one symbol. */
export const rleTable = (symbol: number): FseTable => ({ log: 0, states: Int32Array.of(symbol) })

/** The table of normalised counts, in which -1 means "less than one". */
export function buildTable(counts: readonly number[], log: number): FseTable {
  const size = 1 << log
  const states = new Int32Array(size)
  const next = Uint16Array.from(counts, Math.abs)
  let high = size
  for (let symbol = 0; symbol < counts.length; symbol++) if (counts[symbol] === -1) states[--high] = symbol
  const step = (size >> 1) + (size >> 3) + 3
  for (let symbol = 0, at = 0; symbol < counts.length; symbol++)
    for (let left = counts[symbol]!; left > 0; left--) {
      states[at] = symbol
      do at = (at + step) & (size - 1)
      while (at >= high)
    }
  for (let state = 0; state < size; state++) {
    const value = next[states[state]!]!++
    const bits = log - (31 - Math.clz32(value))
    states[state]! |= (((value << bits) - size) << 16) | (bits << 8)
  }
  return { log, states }
}

/** Reads a table's description at `start`, and returns also where it ends. */
export function readTable(
  bytes: Uint8Array,
  start: number,
  end: number,
  maxLog: number,
  maxSymbol: number,
): { table: FseTable; end: number } {
  const stream = new ForwardBits(bytes, start, end)
  const log = stream.read(4) + 5
  if (log > maxLog) throw new StreamError('corrupt', start, `an accuracy of at most ${maxLog}`, log)
  const counts: number[] = []
  let remaining = 1 << log
  while (remaining > 0) {
    if (counts.length > maxSymbol)
      throw new StreamError('corrupt', stream.byteOffset(), `at most ${maxSymbol + 1} symbols`, 'more')
    const width = 32 - Math.clz32(remaining + 1)
    const mask = (1 << (width - 1)) - 1
    const threshold = (1 << width) - 1 - (remaining + 1)
    let value = stream.peek(width)
    if ((value & mask) < threshold) {
      stream.skip(width - 1)
      value &= mask
    } else {
      stream.skip(width)
      if (value > mask) value -= threshold
    }
    const count = value - 1
    remaining -= Math.abs(count)
    counts.push(count)
    if (count === 0)
      for (let repeat = 3; repeat === 3;) {
        repeat = stream.read(2)
        for (let i = 0; i < repeat; i++) counts.push(0)
      }
  }
  if (remaining < 0 || counts.length > maxSymbol + 1)
    throw new StreamError('corrupt', start, `counts that add up to ${1 << log}`, 'others')
  return { table: buildTable(counts, log), end: stream.byteOffset() }
}

/** The state of one decoder that uses a table. */
export class FseState {
  state: number
  constructor(
    readonly table: FseTable,
    bits: BackwardBits,
  ) {
    this.state = bits.read(table.log)
  }
  get symbol(): number {
    return symbolOf(this.table.states[this.state]!)
  }
  advance(bits: BackwardBits): void {
    const entry = this.table.states[this.state]!
    this.state = baseOf(entry) + bits.read(bitsOf(entry))
  }
}
