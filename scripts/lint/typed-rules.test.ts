/** Checks that depend on types, in a small project with our configurations. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

let root: string

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text)
}

const runTool = (program: string, ...args: string[]): string =>
  spawnSync(process.execPath, [resolve('node_modules', program), ...args], { cwd: root, encoding: 'utf8' }).stdout

beforeAll(() => {
  root = realpathSync(mkdtempSync(join(tmpdir(), 'wirescope-lint-')))
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'), 'junction')
  for (const path of ['tsconfig.json', 'app/tsconfig.json', 'codec/tsconfig.json'])
    write(path, readFileSync(path, 'utf8'))
  const plugin = JSON.stringify(resolve('scripts/lint/plugin.mjs'))
  write('.oxlintrc.json', readFileSync('.oxlintrc.json', 'utf8').replace('"./scripts/lint/plugin.mjs"', plugin))
})
afterAll(() => rmSync(root, { recursive: true }))

describe('a property without await, whose test would pass whatever it finds', () => {
  const FILES = [
    'app/ui/a.test.ts',
    'app/ui/b.test.tsx',
    'bench/a.test.ts',
    'cli/tests/a.test.ts',
    'codec/bytes/a.test.ts',
    'codec/testdata/a.ts',
    'e2e/a.spec.ts',
    'scripts/a.test.ts',
  ]
  const SOURCE = `import * as fc from 'fast-check'
const property = fc.property(fc.nat(), (n) => n < 0)
await fc.assert(property)
fc.assert(property)
Array.of(1).forEach(() => fc.assert(property))
`
  let reports: string[]

  beforeAll(() => {
    for (const file of FILES) write(file, SOURCE)
    reports = runTool('oxlint/bin/oxlint', '--format', 'unix', ...FILES)
      .replaceAll('\\', '/')
      .split('\n')
  })

  it.each(FILES)('is refused in %s', (file) => {
    expect(reports.filter((line) => line.startsWith(`${file}:`) && line.includes('-promises')).sort()).toEqual([
      expect.stringMatching(/:4:.*no-floating-promises/),
      expect.stringMatching(/:5:.*no-misused-promises/),
    ])
  })
})

it.each(['app', 'codec'])('refuses in %s/ the built-ins that the oldest browsers lack', (folder) => {
  const available = ['Map.groupBy([1], String)', 'Promise.withResolvers()', 'Array.fromAsync([1])']
  const tooNew = [
    'new Uint8Array().toHex()',
    'new Map().getOrInsert(1, 1)',
    '[1].values().map(String)',
    "RegExp.escape('a')",
    'Promise.try(String)',
    'Math.sumPrecise([1])',
    'process.argv',
  ]
  const calls = [...tooNew, ...available]
  write(`${folder}/built-ins.ts`, calls.map((call) => `void ${call}`).join('\n'))
  const errors = runTool('typescript/bin/tsc', '--pretty', 'false', '-p', folder).matchAll(/built-ins\.ts\((\d+),/g)
  expect(Array.from(errors, ([, line]) => calls[Number(line) - 1])).toEqual(tooNew)
})
