/** Huffman-coded literals of Zstandard (RFC 8878, 4.2). */
import { StreamError } from './output.ts'
import { BackwardBits, bitsAt } from './zstd-bits.ts'
import { FseState, readTable } from './zstd-fse.ts'

export interface HuffmanTable {
  readonly log: number
  /** By the next `log` bits: the symbol, and above its eight bits the length of its code. */
  readonly codes: Uint16Array
}

const MAX_LOG = 11

/** Reads the description of a Huffman tree at `start`, and returns also where it ends. */
export function readHuffman(bytes: Uint8Array, start: number, end: number): { table: HuffmanTable; end: number } {
  const head = bytes[start]
  if (start >= end || head === undefined) throw new StreamError('truncated', start, 1, 0)
  if (head < 128) {
    const stop = start + 1 + head
    if (stop > end) throw new StreamError('truncated', start, head, end - start - 1)
    return { table: tableOf(compressedWeights(bytes, start + 1, stop), start), end: stop }
  }
  const count = head - 127
  const stop = start + 1 + ((count + 1) >> 1)
  if (stop > end) throw new StreamError('truncated', start, (count + 1) >> 1, end - start - 1)
  const weights = Array.from({ length: count }, (_, i) => (bytes[start + 1 + (i >> 1)]! >> (i & 1 ? 0 : 4)) & 15)
  return { table: tableOf(weights, start), end: stop }
}

/** Two states alternate until the end of the stream. */
function compressedWeights(bytes: Uint8Array, start: number, end: number): number[] {
  const { table, end: from } = readTable(bytes, start, end, 6, 255)
  const stream = new BackwardBits(bytes, from, end)
  const states = [new FseState(table, stream), new FseState(table, stream)] as const
  const weights: number[] = []
  for (let turn = 0; ; turn ^= 1) {
    const state = states[turn as 0 | 1]
    weights.push(state.symbol)
    if (weights.length > 255) throw new StreamError('corrupt', start, 'at most 255 weights', 'more')
    state.advance(stream)
    if (stream.left < 0) {
      weights.push(states[(turn ^ 1) as 0 | 1].symbol)
      return weights
    }
  }
}

/** The last weight is not in the stream: it makes the sum a power of two. */
function tableOf(weights: readonly number[], at: number): HuffmanTable {
  const sum = weights.reduce((total, weight) => total + (weight > 0 ? 2 ** (weight - 1) : 0), 0)
  if (sum === 0 || weights.some((weight) => weight > MAX_LOG + 1) || weights.length > 255)
    throw new StreamError('corrupt', at, 'weights of a Huffman tree', 'others')
  const log = 32 - Math.clz32(sum)
  const rest = 2 ** log - sum
  const all = [...weights, 32 - Math.clz32(rest)]
  // Weight 1 stands for codes of `log` bits. Like the reference decoder, this one refuses a tree without any.
  if (log > MAX_LOG || (rest & (rest - 1)) !== 0 || !all.includes(1))
    throw new StreamError('corrupt', at, 'weights of a Huffman tree', 'others')
  const codes = new Uint16Array(1 << log)
  for (let weight = 1, index = 0; weight <= log; weight++)
    for (let symbol = all.indexOf(weight); symbol >= 0; symbol = all.indexOf(weight, symbol + 1))
      for (let left = 1 << (weight - 1); left > 0; left--) codes[index++] = ((log + 1 - weight) << 8) | symbol
  return { log, codes }
}

/** Decodes one stream into `target[from, to)`. No bit may be left. */
export function readHuffmanStream(
  table: HuffmanTable,
  bytes: Uint8Array,
  start: number,
  end: number,
  target: Uint8Array,
  from: number,
  to: number,
): void {
  const stream = new BackwardBits(bytes, start, end)
  const { log, codes } = table
  const { view } = stream
  let { left } = stream
  let at = from
  // Two symbols from one read, while there are bits for both.
  for (; at + 1 < to && left >= 24; at += 2) {
    const word = bitsAt(view, left - 24, 24)
    const first = codes[word >> (24 - log)]!
    const second = codes[((word << (first >> 8)) & 0xffffff) >> (24 - log)]!
    left -= (first >> 8) + (second >> 8)
    target[at] = first
    target[at + 1] = second
  }
  for (; at < to && left > 0; at++) {
    const code = codes[bitsAt(view, left - log, log)]!
    target[at] = code
    left -= code >> 8
  }
  // The symbols for which no bits are left are read from zeros.
  left -= (to - at) * (codes[0]! >> 8)
  if (left !== 0) throw new StreamError('corrupt', start, 'a stream used up to its last bit', `${left} bits left`)
}
