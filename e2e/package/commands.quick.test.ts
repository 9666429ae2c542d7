/** The commands of the built CLI run, and load only what they need. */
import { spawnSync } from 'node:child_process'
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { folderWith } from '../../cli/testing/temporary-folder.ts'
import { BUILT_CLI } from '../support/start-cli.ts'
import { testEveryCommand } from './every-command.ts'

testEveryCommand(BUILT_CLI)

it.each([
  ['--help', 400_000],
  ['decode', 2_300_000],
])('%s loads less than %i bytes', (command, limit) => {
  // The coverage report lists every script that was loaded.
  const folder = folderWith({})
  const options = { input: '0000000f0012000000000001000568656c6c6f', env: { ...process.env, NODE_V8_COVERAGE: folder } }
  expect(spawnSync(process.execPath, [BUILT_CLI, command], options).status).toBe(0)
  const { result } = JSON.parse(readFileSync(join(folder, listFolder(folder)[0]!), 'utf8')) as {
    result: { url: string }[]
  }
  const sizes = result.flatMap(({ url }) => (url.startsWith('file:') ? statSync(new URL(url)).size : []))
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(limit)
})
