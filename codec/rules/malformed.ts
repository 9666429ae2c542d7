/** What a broker does with a malformed request: `Processor`, the generated readers, `ByteBufferLogInputStream`, `UnifiedLog`. */
import { int32At } from '../bytes/numbers.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken, MAX_FRAME_BYTES, type Problem, type ProblemCode } from '../layout/problem.ts'
import { LOG_OVERHEAD, MAGIC_OFFSET } from '../records/value.ts'
import { KNOWN_RELEASES } from './frame-rules.ts'
import { resolveReaction, type Reaction } from './reaction.ts'
import { checkFields } from './violations.ts'

/** The problem that decides a broker's reaction. */
export interface MalformedReaction {
  readonly problem: Problem
  readonly reaction: Reaction
}

/** A broker's checks in their order. The first that fails decides. */
const OUTCOMES = [
  'closed',
  'CORRUPT_MESSAGE',
  'UNKNOWN_SERVER_ERROR',
  'unknown',
  'INVALID_RECORD',
  'tolerated',
] as const
type Outcome = (typeof OUTCOMES)[number]

/** The smallest length of a message of magic 0. */
const MIN_ENTRY = 14

const UNREADABLE: readonly ProblemCode[] = [
  'truncated',
  'length-exceeds',
  'count-exceeds',
  'null-not-allowed',
  'varint-too-long',
]

export const isInRecords = ({ path }: Problem): boolean => /\.Records(?:\.|$)/.test(path)

function judgeMessageProblem(layout: Layout, { code, start, expected, actual }: Problem): Outcome {
  if (UNREADABLE.includes(code)) return 'closed'
  if (code === 'trailing-bytes') return 'tolerated'
  if (code !== 'negative-length') return 'unknown'
  if (expected !== -1) return 'closed'
  // Kafka reads any negative length as null. Our decoder stops there, so the rest is read with -1 in its place.
  const end = start + (int32At(layout.bytes, start) === actual ? 4 : 2)
  const asNull = layout.subject.read(Uint8Array.from(layout.bytes).fill(0xff, start, end))
  if (asNull.problems.some((own) => UNREADABLE.includes(own.code) && !isInRecords(own))) return 'closed'
  const isSound = asNull.problems.every(({ severity }) => !isBroken(severity)) && checkFields(asNull).size === 0
  return isSound ? 'tolerated' : 'unknown'
}

const isNullToKafka = ({ code, expected }: Problem): boolean => code === 'negative-length' && expected === -1

/** Kafka reads a key or value of any negative length as null. The rest is read with -1 in a varint of the same size. */
function judgeNegativeLength(layout: Layout, problem: Problem): Outcome {
  // The offset of a problem in a compressed batch is not one of the frame.
  if (!layout.problems.includes(problem)) return 'unknown'
  const bytes = Uint8Array.from(layout.bytes)
  let last = problem.start
  while (bytes[last]! >= 0x80) bytes[last++] = 0x80
  bytes[last] = 0
  bytes[problem.start]! |= 1
  const rest = layout.subject
    .read(bytes)
    .problems.filter(({ severity, code }) => isBroken(severity) && code !== 'crc-mismatch')
  if (rest.some(isNullToKafka)) return 'unknown'
  return rest.length === 0 ? 'tolerated' : 'INVALID_RECORD'
}

function judgeRecordsProblem(layout: Layout, problem: Problem): Outcome {
  const { bytes } = layout
  const { code, path, start, end, actual } = problem
  if (isNullToKafka(problem) && !path.endsWith('.Records')) return judgeNegativeLength(layout, problem)
  if (code === 'crc-mismatch' || code === 'unknown-magic' || code === 'zero-padding') return 'CORRUPT_MESSAGE'
  if (code === 'record-length' && path.endsWith('.Records')) return Number(actual) < 49 ? 'CORRUPT_MESSAGE' : 'unknown'
  if (code === 'not-opened') return 'UNKNOWN_SERVER_ERROR'
  if (code === 'partial-batch') {
    const isTooShort = end - start >= LOG_OVERHEAD && int32At(bytes, start + 8) < MIN_ENTRY
    if (isTooShort || (end - start > MAGIC_OFFSET && bytes[start + MAGIC_OFFSET]! > 2)) return 'CORRUPT_MESSAGE'
    return path.endsWith('[0]') ? 'INVALID_RECORD' : 'tolerated'
  }
  if (code === 'stream-corrupt' || code === 'stream-truncated' || code === 'stream-checksum')
    return 'UNKNOWN_SERVER_ERROR'
  if (code.startsWith('stream-') || code === 'lz4-header-checksum') return 'unknown'
  return 'INVALID_RECORD'
}

/** `problems` are those of the request and of its decompressed batches. Undefined if the reaction is not known. */
export function findMalformedReaction(layout: Layout, problems: readonly Problem[]): MalformedReaction | undefined {
  const broken = problems.filter(({ severity, code }) => isBroken(severity) || code === 'zero-padding')
  const size = broken.find(({ code }) => code.startsWith('size-'))
  if (size) {
    const claimed = int32At(layout.bytes, 0)
    const waits = size.code === 'size-mismatch' && claimed <= MAX_FRAME_BYTES && claimed > layout.bytes.length - 4
    return waits ? { problem: size, reaction: { kind: 'waiting' } } : undefined
  }
  const key = broken.find(({ code }) => code === 'unknown-api')
  if (key) return { problem: key, reaction: { kind: 'closed', releases: KNOWN_RELEASES } }
  const [first] = broken
    .map((problem) => ({
      problem,
      outcome: isInRecords(problem) ? judgeRecordsProblem(layout, problem) : judgeMessageProblem(layout, problem),
    }))
    .sort((a, b) => OUTCOMES.indexOf(a.outcome) - OUTCOMES.indexOf(b.outcome))
  if (!first || first.outcome === 'unknown') return undefined
  const { problem, outcome } = first
  return {
    problem,
    reaction: outcome === 'tolerated' ? { kind: outcome } : resolveReaction(layout, { reaction: outcome })!,
  }
}
