/** `npm test` in an empty folder, with a stand-in for npm whose suites pass two tests each. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { HAS_SH } from '../../codec/testdata/shell.ts'

const NPM = `#!/bin/sh
echo $3 >> scripts.txt
echo '{ "numPassedTests": 2, "numFailedTests": 0, "testResults": [] }' > .cache/reports/\${3#test:}.json
`

it.runIf(HAS_SH)('runs the other stages without a browser, and fails with the reason at the start and the end', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'wirescope-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'npm'), NPM, { mode: 0o755 })
  const env = { PATH: cwd, E2E_CHROMIUM: 'missing' }
  const runner = resolve('scripts/testing/run-all.mjs')
  const { status, stdout, stderr } = spawnSync(process.execPath, [runner], { cwd, env, encoding: 'utf8' })
  const reason = 'E2E_CHROMIUM names missing, and there is no such file.'
  expect(stderr).toContain(reason)
  expect(stdout.trim().split('\n').slice(-2)).toEqual([
    `Not run: the browser tests (e2e). ${reason}`,
    '4 passed, 1 failed',
  ])
  const scripts = readFileSync(join(cwd, 'scripts.txt'), 'utf8').trim().split('\n')
  expect(scripts.sort()).toEqual(['prepare', 'test:built', 'test:unit', 'typecheck'])
  expect(status).toBe(1)
})
