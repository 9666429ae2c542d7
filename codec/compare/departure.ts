/** Finds the offset at which a malformed frame departs from a valid one. */
import { hexDigits } from '../bytes/hex.ts'
import { int32At } from '../bytes/numbers.ts'
import type { RootCause } from '../diagnose/diagnosis.ts'
import type { Layout } from '../layout/layout.ts'
import { isMeasure } from '../layout/shape.ts'
import { isBroken, type Problem } from '../layout/problem.ts'
import { bytesOf, isComputed, nodeAt } from './nodes.ts'

export interface Departure {
  /** The broken frame. */
  readonly side: 'a' | 'b'
  readonly offset: number
  readonly path: string
}

export const findError = ({ problems }: Layout): Problem | undefined =>
  problems.find(({ severity }) => isBroken(severity))

/** The first byte at which the structure of a broken frame leaves that of a sound one. */
export function findDeparture(a: Layout, b: Layout, rootCause: RootCause | undefined): Departure | null {
  const [broken, sound] = findError(a) ? [a, b] : [b, a]
  const error = findError(broken)
  if (!error || findError(sound)) return null
  const location = (error.code === 'crc-mismatch'
    ? undefined
    : (findSlip(broken, sound) ?? findRootCause(broken, sound, rootCause))) ?? {
    offset: error.start,
    path: error.path,
  }
  return { side: broken === a ? 'a' : 'b', offset: location.offset, path: location.path }
}

/** Bytes that one wrongly encoded field can add, drop or replace. */
const MAX_SLIP_BYTES = 8

/** The first differing byte from which the frames are equal again, apart from a few bytes. Earlier differences are just values. */
function findSlip(broken: Layout, sound: Layout): Omit<Departure, 'side'> | undefined {
  const shorter = Math.min(broken.bytes.length, sound.bytes.length)
  let equalEnd = 0
  while (equalEnd < shorter && broken.bytes.at(-1 - equalEnd) === sound.bytes.at(-1 - equalEnd)) equalEnd++
  for (let row = 0; row < Math.min(broken.rowCount, sound.rowCount); row++) {
    const expected = nodeAt(sound, row)
    const { name, role } = expected.shape
    const start = broken.start(row)
    const isValue = name === 'correlationId' || role === 'checksum' || isMeasure(role)
    const at =
      sound.isLeaf(row) && !isValue ? bytesOf(expected).findIndex((byte, i) => byte !== broken.bytes[start + i]) : -1
    const rest = Math.max(broken.bytes.length - start, sound.bytes.length - sound.start(row)) - at - equalEnd
    // A slip changes the length of the rest, or starts at a length; anything else is another value.
    const isShifted = broken.bytes.length - start !== sound.bytes.length - sound.start(row)
    const hasLength = isComputed(expected.shape) || broken.end(row) - start !== bytesOf(expected).length
    if (at >= 0 && rest <= MAX_SLIP_BYTES && (isShifted || hasLength))
      return { offset: start + at, path: sound.path(row) }
    if (broken.shape(row).name !== name) break
  }
  return undefined
}

function findRootCause(
  { bytes, problems }: Layout,
  sound: Layout,
  rootCause: RootCause | undefined,
): Omit<Departure, 'side'> | undefined {
  const unfinished = problems.findLast(({ severity, code }) => severity === 'incomplete' && code !== 'size-mismatch')
  if (rootCause?.problem?.code !== 'size-mismatch' || !unfinished) return rootCause
  // The size is right, and the frame is truncated.
  const hasSameSize = sound.bytes.length > bytes.length && int32At(bytes, 0) === int32At(sound.bytes, 0)
  return { offset: bytes.length, path: hasSameSize ? sound.path(sound.at(bytes.length)) : unfinished.path }
}

export function formatDeparture({ side, offset, path }: Departure, isTruncated = false): string {
  const [broken, sound] = side === 'a' ? ['A', 'B'] : ['B', 'A']
  if (isTruncated) return `${broken} is truncated. What it lacks is not compared.`
  return `${broken} is malformed. Its structure departs from ${sound} at 0x${hexDigits(offset)}${path === '' ? '' : `, in ${path}`}.`
}
