/**
 * Summarises the records of Kafka's internal topics, one line each: `OffsetCommitKey group=shop topic=orders
 * partition=0`.
 */
import type { Layout } from '../../layout/layout.ts'
import { MASK } from '../../layout/secrets.ts'

/** Fields that are shown of a key and of a value. */
const MAX_FIELDS = 4
/** These fields only say how to decode the rest, so they are not shown. */
const HIDDEN_FIELDS = /^(recordType|version|frameVersion|apiKey|apiVersion)$/

/** The layout's keys and values must be decoded already. Passwords and tokens are masked. */
export function summariseInternalRecords(layout: Layout): string[] {
  const lines: string[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    if (layout.shape(row).role !== 'record') continue
    const parts = layout.children(row).flatMap((part) => {
      const { carries } = layout.shape(part)
      return carries === undefined ? [] : [`${carries.replace(/ v\d+$/, '')} ${fieldsOf(layout, part)}`.trimEnd()]
    })
    if (parts.length > 0) lines.push(parts.join(', '))
  }
  return lines
}

function fieldsOf(layout: Layout, part: number): string {
  const fields: string[] = []
  for (const row of layout.children(part)) {
    const { name, role, code, secret } = layout.shape(row)
    if (role !== 'field' || HIDDEN_FIELDS.test(name) || !layout.isLeaf(row) || code === 'none') continue
    const value = layout.value(row)
    const isSimple = typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint'
    if (isSimple && value !== '') fields.push(`${name}=${secret === true ? MASK : String(value)}`)
    if (fields.length === MAX_FIELDS) break
  }
  return fields.join(' ')
}
