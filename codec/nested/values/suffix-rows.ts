/** The rows of what follows the data of a key or value, and the helpers that its prefix shares. */
import type { NodeShape } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import type { Suffix, SuffixKind } from './damage.ts'

export const fieldShape = (
  name: string,
  code: NodeShape['code'],
  words: string,
  more?: Partial<NodeShape>,
): NodeShape => ({
  name,
  type: code === 'rawBytes' ? 'bytes' : code,
  region: 'record',
  role: 'field',
  code,
  words,
  ...more,
})

export type Sized = readonly [shape: NodeShape, size: number]

const NEWLINE = fieldShape('newline', 'rawBytes', 'suffix.newline')
const time = (name: string): Sized => [fieldShape(name, 'int64', `suffix.${name}`), 8]
/** The parts of each suffix. The last shape takes the bytes that remain. */
const SUFFIXES: Record<SuffixKind, readonly [...Sized[], NodeShape]> = {
  newline: [NEWLINE],
  padding: [fieldShape('padding', 'rawBytes', 'suffix.padding')],
  window: [time('windowStart'), NEWLINE],
  'window-sequence': [time('windowStart'), [fieldShape('sequence', 'int32', 'suffix.sequence'), 4], NEWLINE],
  session: [time('windowEnd'), time('windowStart'), NEWLINE],
  replaced: [fieldShape('damaged', 'rawBytes', 'suffix.replaced', { role: 'undecoded' })],
}

export function addSuffixRows(tape: Tape, base: number, end: number, { kind, start }: Suffix): void {
  let at = base + start
  for (const part of SUFFIXES[kind])
    if (!('name' in part)) addLeaf(tape, part[0], at, (at += part[1]))
    else if (at < end) addLeaf(tape, part, at, end)
}

export function addLeaf(tape: Tape, shape: NodeShape, start: number, end: number): void {
  tape.reshape(tape.leaf(0, start, end), shape)
}
