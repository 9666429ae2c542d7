/**
 * Helpers that nested formats share: shapes that are created while reading, problems, and the content of a bytes row.
 */
import { EncodeError } from '../bytes/encode-error.ts'
import { describe } from '../bytes/scalars.ts'
import { isUtf8, utf8Encode } from '../bytes/utf8.ts'
import type { ProblemCode, Severity } from '../layout/problem.ts'
import type { NodeShape, Region } from '../layout/shape.ts'
import { Tape } from '../layout/tape.ts'
import type { Value } from '../schema/types.ts'
import type { NestedFormat } from './nested-format.ts'
import { contentStart } from '../layout/read-value.ts'

/** Whether a bytes row holds any bytes. */
export const hasContent = (tape: Tape, row: number): boolean => contentOffset(tape, row) < tape.end(row)

/** The offset of the content of a bytes row; -1 for null. */
export function contentOffset(tape: Tape, row: number): number {
  const shape = tape.shape(row)
  return shape.role === 'nullContent' ? -1 : contentStart(shape, tape.bytes, tape.start(row))
}

const leads = new Map<string, NodeShape>()

/** The shape of the length before the content, if there is one. Its role is `measure`, so edits correct it. */
export function lengthShapeOf({ code, region }: NodeShape): NodeShape | undefined {
  if (code !== 'bytes' && code !== 'compactBytes') return undefined
  const key = `${code} ${region}`
  let lead = leads.get(key)
  if (!lead) {
    const compact = code === 'compactBytes'
    const type = compact ? 'uvarint' : 'int32'
    lead = {
      name: 'length',
      type,
      region,
      role: compact ? 'compactMeasure' : 'measure',
      code: type,
      words: 'bytes.length',
    }
    leads.set(key, lead)
  }
  return lead
}

const known = new WeakMap<Tape, Map<object, Map<string, number>>>()

/** The number of the shape with this key on the tape. The shape is made and added at the first call. Each `owner`, such as a field of a schema, has its own keys. */
export function shapeOn(tape: Tape, key: string, make: () => NodeShape, owner: object = tape): number {
  let owners = known.get(tape)
  if (!owners) known.set(tape, (owners = new Map<object, Map<string, number>>()))
  let shapes = owners.get(owner)
  if (!shapes) owners.set(owner, (shapes = new Map<string, number>()))
  let shape = shapes.get(key)
  if (shape === undefined) shapes.set(key, (shape = tape.use([make()])))
  return shape
}

/** A table of shapes for each region, made when it is first needed. */
export function byRegion(make: (region: Region) => readonly NodeShape[]): (region: Region) => readonly NodeShape[] {
  const tables = new Map<Region, readonly NodeShape[]>()
  return (region) => {
    let table = tables.get(region)
    if (!table) tables.set(region, (table = make(region)))
    return table
  }
}

/** The shape for the rest after a failed read; `secret` if it can contain a secret. */
export const undecodedShape = (region: Region, secret = false): NodeShape => ({
  name: 'undecoded',
  type: 'bytes',
  region,
  role: 'undecoded',
  code: 'rawBytes',
  words: 'undecoded',
  ...(secret ? { secret } : {}),
})

/** An encoder for text that one of the `terminators` ends. It rejects text that contains one. */
export const encodeTextWithout =
  (name: string, terminators: readonly string[] = []) =>
  (value: Value): Uint8Array => {
    if (typeof value !== 'string') throw new EncodeError(name, 'text', describe(value))
    const terminator = terminators.find((text) => value.includes(text))
    if (terminator !== undefined)
      throw new EncodeError(name, `text without ${nameOfByte(terminator)}, which ends it`, describe(value))
    return utf8Encode(value)
  }

const nameOfByte = (char: string): string =>
  char < ' ' ? `byte ${String(char.charCodeAt(0))}` : char === ',' ? 'a comma' : `"${char}"`

/** Notes a problem on the open row. */
export function note(
  tape: Tape,
  code: ProblemCode,
  start: number,
  end: number,
  expected: string | number,
  actual: string | number,
  severity: Severity = 'error',
  row = tape.openRow(),
): void {
  tape.note({ code, severity, start, end, row, expected, actual })
}

/** Whether the bytes can be read in a format to their end, without a warning or an error. */
export function readsToEnd(format: NestedFormat, bytes: Uint8Array): boolean {
  const scratch = new Tape(bytes)
  scratch.open(0, 0)
  format.read(scratch, 0, bytes.length, 'frame', new Map())
  return scratch.problems.every(({ severity }) => severity === 'info')
}

/** Whether the bytes are UTF-8 text without control characters other than tabs and line ends. */
export function isPlainText(bytes: Uint8Array): boolean {
  for (const byte of bytes)
    if ((byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d) || byte === 0x7f) return false
  return isUtf8(bytes, 0, bytes.length)
}
