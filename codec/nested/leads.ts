/** Reads the numbers before the body of a structure that give its type and version ("leads"). */
import { encodeScalar } from '../bytes/scalars.ts'
import { uvarintAt, varintEnd } from '../bytes/varint.ts'
import type { NodeShape, Region } from '../layout/shape.ts'

type Code = 'int16' | 'uvarint'

/** One of these numbers. */
export interface Lead {
  readonly name: string
  readonly code: Code
  readonly words: string
  readonly label?: string
}

/** The version of the body. */
export const VERSION_LEADS: readonly Lead[] = [{ name: 'version', code: 'int16', words: 'value.version' }]
/** The type of a record, in keys of coordinators' topics. */
export const RECORD_TYPE_LEADS: readonly Lead[] = [
  { name: 'version', label: 'recordType', code: 'int16', words: 'value.recordType' },
]
/** Frame version, API key and version of KRaft records. */
export const KRAFT_LEADS: readonly Lead[] = [
  { name: 'frameVersion', code: 'uvarint', words: 'value.frameVersion' },
  { name: 'apiKey', code: 'uvarint', words: 'value.apiKey' },
  { name: 'apiVersion', code: 'uvarint', words: 'value.version' },
]

const tables = new Map<string, readonly NodeShape[]>()

/** The shapes of leads in a region, after the shape for undecoded bytes. */
export function leadShapes(leads: readonly Lead[], region: Region): readonly NodeShape[] {
  const key = `${region} ${leads.map(({ label, name }) => label ?? name).join()}`
  let table = tables.get(key)
  if (!table) {
    table = [
      { name: 'undecoded', type: 'bytes', region, role: 'undecoded', code: 'rawBytes', words: 'undecoded' },
      ...leads.map(({ name, label, code, words }): NodeShape => ({
        name,
        ...(label === undefined ? {} : { label }),
        type: code,
        region,
        role: 'field',
        code,
        words,
        encode: (value) => encodeScalar(code, value, name),
      })),
    ]
    tables.set(key, table)
  }
  return table
}

/** Where a lead ends; negative if it is cut off or too long. */
function leadEnd(bytes: Uint8Array, code: Code, at: number, end: number): number {
  if (code === 'int16') return at + 2 <= end ? at + 2 : -1
  return varintEnd(bytes, at, end, 5)
}

const leadValue = (bytes: Uint8Array, code: Code, at: number): number =>
  code === 'int16' ? ((bytes[at]! << 24) >> 16) | bytes[at + 1]! : uvarintAt(bytes, at)

/** The values of the leads at `start` and where each ends; fewer if the bytes are cut off. */
export function readLeads(
  bytes: Uint8Array,
  leads: readonly Lead[],
  start: number,
  end: number,
): { values: number[]; ends: number[] } {
  const values: number[] = []
  const ends: number[] = []
  let at = start
  for (const { code } of leads) {
    const next = leadEnd(bytes, code, at, end)
    if (next < 0) break
    values.push(leadValue(bytes, code, at))
    ends.push(next)
    at = next
  }
  return { values, ends }
}
