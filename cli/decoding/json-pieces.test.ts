/** JSON that is written in chunks is the same text as JSON that is written at once. */
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { visibleJson } from '../../codec/index.ts'
import { type Json, jsonPieces } from './json-pieces.ts'

const anyJson = fc.jsonValue({ maxDepth: 4, stringUnit: 'binary' }) as fc.Arbitrary<Json>

/** The same value with lists that can be iterated only once. */
function late(value: Json): Json {
  if (Array.isArray(value)) return (value as Json[]).map(late).values()
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, late(part as Json)]))
}

it('is the same text as JSON at once, in one line or with a margin', () => {
  fc.assert(
    fc.property(anyJson, (value) => {
      expect([...jsonPieces(late(value))].join('')).toBe(visibleJson(value))
      const indented = visibleJson(value, 2).replaceAll('\n', '\n   ')
      expect([...jsonPieces(late(value), '\n   ', 'before ')].join('')).toBe(`before ${indented}`)
    }),
    { numRuns: 1000 },
  )
})
