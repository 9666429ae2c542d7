/** Finds the values of secret configs, by their name or by the broker's IsSensitive flag. */
import { shapeIndex } from '../../layout/graft.ts'
import { readValue } from '../../layout/read-value.ts'
import type { Tape } from '../../layout/tape.ts'
import { SECRET_CONFIG } from './secret-fields.ts'

const FIELDS: ReadonlySet<string> = new Set(['Name', 'Value', 'IsSensitive'])

/** The rows of the secret values, in messages that have configurations. */
export function secretConfigs(tape: Tape): Set<number> {
  const rows = new Set<number>()
  const names = tape.shapes.map(({ field, name }) => (field && FIELDS.has(name) ? name : undefined))
  let isNamed = false
  let latest = -1
  /** The depth of the current sensitive config. Deeper values belong to its synonyms. */
  let sensitive = Infinity
  for (let row = 0; row < tape.length; row++) {
    const name = names[shapeIndex(tape, row)]
    if (name === undefined) continue
    const depth = tape.depthOf(row)
    if (name === 'Name') {
      const value = readValue(tape, row)
      isNamed = typeof value === 'string' && SECRET_CONFIG.test(value)
      if (depth <= sensitive) sensitive = Infinity
    } else if (name === 'Value') {
      latest = row
      if (isNamed || depth > sensitive) rows.add(row)
    } else if (readValue(tape, row) === true) {
      sensitive = depth
      rows.add(latest)
    }
  }
  return rows
}
