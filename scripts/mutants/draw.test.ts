/** Tests that the draw of mutants is the same every time, and that the plugin lets no other mutant run. */
import { describe, expect, it } from 'vitest'
import { draw, type Mutant, nameOf, strykerPlugins } from './draw.mjs'

const mutants: Mutant[] = Array.from({ length: 1000 }, (_, i) => ({
  id: String(i),
  fileName: `codec/edit/file-${i % 7}.ts`,
  location: { start: { line: i, column: 4 }, end: { line: i, column: 9 } },
  mutatorName: 'BooleanLiteral',
  replacement: 'false',
}))
const names = (some: readonly Mutant[]): string[] => some.map(nameOf)

describe('the draw', () => {
  it('draws the requested number, each mutant once', () => {
    expect(new Set(names(draw(mutants, 400, '1'))).size).toBe(400)
    expect(draw(mutants, 5000, '1')).toHaveLength(1000)
  })

  it('does not depend on the order in which the mutants are found', () => {
    expect(names(draw(mutants.toReversed(), 400, '1'))).toEqual(names(draw(mutants, 400, '1')))
  })

  it('draws other mutants with another seed', () => {
    expect(names(draw(mutants, 400, '2')).toSorted()).not.toEqual(names(draw(mutants, 400, '1')).toSorted())
  })
})

it('refuses every mutant that was not drawn', async () => {
  const drawn = draw(mutants, 400, '1')
  const results = await strykerPlugins[0]!.factory({ drawn: names(drawn) }).check(mutants)
  const passed = mutants.filter(({ id }) => results[id]?.status === 'passed')
  expect(names(passed).toSorted()).toEqual(names(drawn).toSorted())
})
