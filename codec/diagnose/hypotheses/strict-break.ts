/** Where a read stops that goes strictly from left to right and ends at the first invalid value. */
import type { Layout } from '../../layout/layout.ts'
import type { Problem } from '../../layout/problem.ts'
import { BATCH_HEADER, LOG_OVERHEAD } from '../../records/value.ts'
import type { Break, Foreign } from '../diagnosis.ts'
import { severeProblems, isStructural } from '../severe-problems.ts'
import { withoutLead } from '../../layout/path.ts'

export interface Breaks {
  readonly breaksAt?: Break
  readonly breaksInRecords?: Break
}

/** Where a strict decoder stops, in the frame and in its records. Both are undefined if it reads all bytes. */
export function strictBreaks(layout: Layout, foreign: Foreign | undefined): Breaks {
  const { bytes } = layout
  if (foreign)
    return { breaksAt: { offset: 0, path: 'size', expected: Math.max(0, bytes.length - 4), actual: sizeOf(bytes) } }
  const severe = severeProblems(layout).filter(isStructural)
  const found = [...severe, ...layout.problems.filter(({ code }) => code === 'zero-padding')]
    .map((problem) => breakOf(layout, problem))
    .filter((one) => one !== undefined)
    .sort((a, b) => a.offset - b.offset)
  const partial = layout.problems.find(({ code, severity }) => code === 'partial-batch' && severity !== 'error')
  return {
    ...(found[0] ? { breaksAt: found[0] } : {}),
    ...(partial ? { breaksInRecords: batchLengthOf(layout, partial) } : {}),
  }
}

/** The int32 that a broker would read as the size; with fewer than four bytes, those that are there. */
const sizeOf = (bytes: Uint8Array): number =>
  bytes.length < 4 ? bytes.length : new DataView(bytes.buffer, bytes.byteOffset).getInt32(0)

function breakOf(layout: Layout, problem: Problem): Break | undefined {
  const { code, path, start, expected, actual } = problem
  const facts = { expected, actual }
  switch (code) {
    case 'size-mismatch':
      return { offset: layout.bytes.length, path: '', ...facts }
    case 'trailing-bytes':
      return { offset: start, path: bodyBefore(layout, problem) ? 'body' : path, ...facts }
    case 'partial-batch':
      return problem.severity === 'error' ? batchLengthOf(layout, problem) : undefined
    case 'record-count':
      return recordMissing(layout, problem)
    case 'record-length': {
      if (!isEntryLengthProblem(problem)) return { offset: start, path, ...facts }
      const offset = start - 8
      return { offset, path: `${path || 'records'}.batch[${entriesBefore(layout, path, offset)}]`, ...facts }
    }
    case 'zero-padding': {
      if (problem.end - start < BATCH_HEADER - LOG_OVERHEAD) return undefined
      const index = entriesBefore(layout, path, start)
      return { offset: start + 8, path: `${path || 'records'}.message[${index}].messageSize`, expected: 14, actual: 0 }
    }
    case 'unknown-version':
    case 'unknown-record-type':
    case 'unknown-api': {
      const row = layout.subject.kind === 'value' ? leadAt(layout, problem) : -1
      return { offset: row < 0 ? start : layout.start(row), path: row < 0 ? path : layout.path(row), ...facts }
    }
    default:
      return { offset: start, path: brokenPath(problem), ...facts }
  }
}

/** Whether the trailing bytes are inside the frame's size, and so belong to the body. */
function bodyBefore(layout: Layout, { path, start }: Problem): boolean {
  const { kind, hasSize = true } = layout.subject
  if (kind !== 'frame' || path !== '') return false
  return !hasSize || start < 4 + sizeOf(layout.bytes)
}

/** Problems of a record whose length could not be read; such a record has no row. */
const RECORD_LENGTH_CODES = new Set<Problem['code']>([
  'varint-too-long',
  'truncated',
  'negative-length',
  'length-exceeds',
])

/** The field that could not be read: for a record its length, for an array and similar fields the whole field. */
export const brokenPath = ({ code, path }: Problem): string =>
  RECORD_LENGTH_CODES.has(code) && /(^|\.)records\[\d+\]$/.test(path) ? `${path}.length` : withoutLead(path)

/** Whether a record-length problem is about the length of a batch or message, which follows its offset of 8 bytes. */
export const isEntryLengthProblem = ({ code, start, end, path }: Problem): boolean =>
  code === 'record-length' && end - start === 4 && !/records\[\d+\]$/.test(path)

/** How many batches and messages are in the set at `path` before `offset`. */
export function entriesBefore(layout: Layout, path: string, offset: number): number {
  const set = layout.row(path)
  let count = 0
  for (const row of layout.children(Math.max(0, set))) {
    const { role } = layout.shape(row)
    if ((role === 'batch' || role === 'message' || role === 'opaqueMessage') && layout.start(row) < offset) count++
  }
  return count
}

/** The length of an incomplete batch, or of a message. */
export function batchLengthOf(layout: Layout, { path, start, expected, actual }: Problem): Break {
  const row = layout.row(`${path}.batchLength`)
  const message = layout.row(`${path}.messageSize`)
  const name = row >= 0 ? '.batchLength' : message >= 0 ? '.messageSize' : ''
  return { offset: name === '' ? start : start + 8, path: `${path}${name}`, expected, actual }
}

/** The first record that is missing, or the first one beyond the count. */
function recordMissing(layout: Layout, { path, start, expected, actual }: Problem): Break {
  const hasTooFew = typeof actual === 'number'
  const batch = layout.row(path)
  const index = hasTooFew ? actual : expected
  return {
    offset: hasTooFew && batch >= 0 ? layout.end(batch) : start,
    path: `${path}.records[${index}]`,
    expected,
    actual,
  }
}

/** The row before a body. For a metadata record: the frame version if that is wrong, otherwise the record type or version. */
function leadAt(layout: Layout, { code, expected }: Problem): number {
  const [first] = layout.children(0)
  if (first === undefined) return -1
  if (typeof expected === 'string' && expected.endsWith('frame version')) return first
  const name = code === 'unknown-record-type' ? 'apiKey' : 'apiVersion'
  const named = layout.row(name)
  return named >= 0 ? named : first
}
