/** Dumps in every style that has offsets, with rows left out. For tests only. */
import { hexyl, od, xxd } from './dump-writers.ts'
import { WRITERS } from './writers.ts'

export const ROW = 16
type Dump = (bytes: Uint8Array) => string

export const DUMPS: Record<string, Dump> = {
  ...Object.fromEntries(
    ['xxd', 'hexdump -C', 'wireshark', 'tcpdump -X', 'Netty', 'hexdump', 'od -b', 'od'].map((name) => [
      name,
      WRITERS[name]!,
    ]),
  ),
  'xxd -g1': (bytes) => xxd(bytes, { unit: 1, size: ROW }),
  'xxd -e': (bytes) => xxd(bytes, { unit: 4, size: ROW, little: true }),
  'od -Ax -tx1': (bytes) => od(bytes, 'x1', 16, ROW),
  'od -Ad -tx1': (bytes) => od(bytes, 'x1', 10, ROW),
  'od -tx1': (bytes) => od(bytes, 'x1', 8, ROW),
  'od -tu1': (bytes) => od(bytes, 'u1', 8, ROW),
  'od -c': (bytes) => od(bytes, 'c', 8, ROW),
  hexyl: (bytes) => hexyl(bytes, 'unicode'),
}

export interface Gap {
  readonly start: number
  readonly end: number
}

/** Undefined if a star stands for some rows. */
export function shorten(
  bytes: Uint8Array,
  dump: Dump,
  gaps: readonly Gap[],
  marker: readonly string[],
): string | undefined {
  const lines = dump(bytes).split('\n')
  if (lines.some((line) => /^\W?\*/.test(line))) return undefined
  const first = lines.findIndex((line) => /^\W?(?:0x)?0000/.test(line))
  for (const { start, end } of gaps.toReversed()) lines.splice(first + start / ROW, (end - start) / ROW, ...marker)
  return lines.join('\n')
}