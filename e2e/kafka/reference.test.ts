/** Compares the reference with the tables that Kafka's own code prints for its protocol guide. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { WIRE_TYPES } from '../../app/text/reference/wire-types.ts'
import { MEANINGS } from '../../codec/index.ts'
import { LIBRARIES } from '../../scripts/kafka/installed.mjs'

const TIMEOUT_MS = 120_000

function printTable(name: string): string[][] {
  const args = ['-cp', join(LIBRARIES, '*'), `org.apache.kafka.common.protocol.${name}`]
  const rows = execFileSync('java', args, { encoding: 'utf8' }).split('<tr><td>').slice(1)
  expect(rows.length).toBeGreaterThan(20)
  return rows.map((row) => row.split('</td><td>'))
}

it('has every type and error code of the protocol guide', { timeout: TIMEOUT_MS }, () => {
  for (const [type] of printTable('types.Type')) expect(WIRE_TYPES.map(({ name }) => name)).toContain(type)
  const errors = Object.entries(MEANINGS.table('errors')!.values)
  expect(errors.map(([code, { name, retriable }]) => [name, code, retriable ? 'True' : 'False']).sort()).toEqual(
    printTable('Errors')
      .map((row) => row.slice(0, 3))
      .sort(),
  )
})
