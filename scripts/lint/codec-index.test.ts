/** knip takes every export of `codec/index.ts` for used, because `#sources` passes them all on to the specs. */
import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'

const INDEX = 'codec/index.ts'
const NAME_LIST = /^(?:import|export) (?:type )?\{([^}]*)\} from '([^']+)'/gm

/** Each name in the file's imports and re-exports: as its source calls it, and as the file does. */
const listNames = (file: string) =>
  [...readFileSync(file, 'utf8').matchAll(NAME_LIST)].flatMap(([, names = '', from = '']) =>
    [...names.matchAll(/(?:type )?(\w+)(?: as (\w+))?/g)].map(([, theirs = '', ours = theirs]) => ({
      theirs,
      ours,
      source: from === '#sources' ? INDEX : posix.join(posix.dirname(file), from),
    })),
  )

const exported = listNames(INDEX)

it('exports only names that something imports', () => {
  const imported = new Set(
    ['app', 'bench', 'cli', 'codec', 'e2e', 'scripts']
      .flatMap((folder) => listFolder(folder, { recursive: true }).map((file) => `${folder}/${file}`))
      .filter((path) => /\.(tsx?|mjs)$/.test(path) && !/\/(node_modules|\.cache)\//.test(path))
      .flatMap(listNames)
      .flatMap(({ theirs, source }) => (source === INDEX ? theirs : [])),
  )
  expect(exported.length).toBeGreaterThan(100)
  expect(exported.map(({ ours }) => ours).filter((name) => !imported.has(name))).toEqual([])
})

it('only lists names of other files', () => {
  const code = readFileSync(INDEX, 'utf8').replaceAll(/^\/[/*].*/gm, '')
  expect(code.replaceAll(NAME_LIST, '').trim()).toBe('')
})

it('has one run of exports for each folder', () => {
  const runs = exported.map(({ source }) => source.split('/')[1]).filter((folder, i, all) => folder !== all[i - 1])
  expect(runs).toEqual([...new Set(runs)])
})
