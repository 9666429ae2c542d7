/** Keys and values that are easy to mistake for each other, or for the syntax of a filter. */
import { encodeRecords, utf8Encode } from '../index.ts'

const TEXTS = [
  ...['', ' ', 'a', 'A', 'a b', 'ab', 'null', '"null"', '?', '42', '042', '=a', '-a', 'a…', '0x00ff', '0x', '00ff'],
  ...['a\nb', 'a\\nb', 'a\\', 'a"b', 'a""b', '""', 'a || b', 'a&&b', '(a)', 'a) (avro', 'Zoë', 'a\u202eb', 'a\\u202eb'],
  ...['a\u{e0041}', 'a\u00a0b', '{"a": 1}', '{"a":1}', '{\n "a": 1\n}', '{"a": "} \\" ]"}', '{"a":"\u202e"}', '[1, 2]'],
  ...['{a=1}', '[INFO] x', '{"a"', `${'long '.repeat(120)}1`, `["${'x'.repeat(600)}"]`],
]

export const ODD_PARTS = [null, ...TEXTS.map(utf8Encode), Uint8Array.of(0, 255), Uint8Array.of(0x61, 0xff)]

/** The keys are in this order, and the values in the opposite. */
export const segmentOf = (parts: readonly (Uint8Array | null)[]): Promise<Uint8Array> =>
  encodeRecords([{ records: parts.map((key, i) => ({ key, value: parts.at(-1 - i)! })) }])