/**
 * Chooses a random sample of mutants, always the same for the same sources, and has the Stryker plugin that runs only
 * these.
 */
// @ts-check
import { createHash } from 'node:crypto'

/** @typedef {{ line: number, column: number }} Position from 0 */
/** @typedef {{ id: string, fileName: string, location: { start: Position, end: Position }, mutatorName: string, replacement: string }} Mutant */

/** Says where a mutant is and what it changes. No two mutants of a project have the same name. */
export const nameOf = (/** @type {Mutant} */ { fileName, location: { start, end }, mutatorName, replacement }) =>
  `${fileName}:${start.line}:${start.column}-${end.line}:${end.column} ${mutatorName} ${replacement}`

/**
 * Draws `count` mutants, in any order. File names must be relative, otherwise each machine draws different ones.
 * @template {Mutant} T
 * @param {readonly T[]} mutants
 * @param {number} count
 * @param {string} seed
 */
export function draw(mutants, count, seed) {
  const rank = (/** @type {T} */ mutant) =>
    createHash('sha256')
      .update(`${seed} ${nameOf(mutant)}`)
      .digest('hex')
  return mutants
    .map((mutant) => ({ mutant, rank: rank(mutant) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .slice(0, count)
    .map(({ mutant }) => mutant)
}

/**
 * Stryker selects mutants by ranges of the source, and a range also has the mutants nested in it. A checker refuses those
 * that were not drawn: Stryker then reports them as `CompileError` and does not run them.
 * @param {{ drawn: readonly string[] }} options those of Stryker, with the names of the drawn mutants
 */
function onlyDrawn({ drawn }) {
  const names = new Set(drawn)
  return {
    init: () => Promise.resolve(),
    group: (/** @type {Mutant[]} */ mutants) => Promise.resolve([mutants.map(({ id }) => id)]),
    check: (/** @type {Mutant[]} */ mutants) =>
      Promise.resolve(Object.fromEntries(mutants.map((mutant) => [mutant.id, toResult(names.has(nameOf(mutant)))]))),
  }
}
onlyDrawn.inject = ['options']

const toResult = (/** @type {boolean} */ isDrawn) =>
  isDrawn ? { status: 'passed' } : { status: 'compileError', reason: 'not drawn' }

/** Read by Stryker, which loads this file as a plugin. */
export const strykerPlugins = [{ kind: 'Checker', name: 'only-drawn', factory: onlyDrawn }]
