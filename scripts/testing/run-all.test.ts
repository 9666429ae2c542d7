/** `npm test` in an empty folder, with a stand-in for npm whose suites pass two tests each. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { HAS_SH } from '../../codec/testdata/shell.ts'

const NPM = `#!/bin/sh
echo $3 >> scripts.txt
echo '{ "numPassedTests": 2, "numFailedTests": 0, "testResults": [] }' > .cache/reports/\${3#test:}.json
`

/** The optional programs are there, but no browser and no Java. */
function runTests(args: string[] = [], variables = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'wirescope-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  writeFileSync(join(cwd, 'npm'), NPM, { mode: 0o755 })
  for (const program of ['bash', 'python3', 'lz4', 'zstd', 'tshark', 'nginx'])
    writeFileSync(join(cwd, program), '#!/bin/sh\n', { mode: 0o755 })
  writeFileSync(join(cwd, 'scripts.txt'), '')
  const env = { PATH: cwd, E2E_CHROMIUM: 'missing', ...variables }
  const runner = resolve('scripts/testing/run-all.mjs')
  const result = spawnSync(process.execPath, [runner, ...args], { cwd, env, encoding: 'utf8' })
  return { ...result, scripts: readFileSync(join(cwd, 'scripts.txt'), 'utf8').split('\n').slice(0, -1).sort() }
}

describe.runIf(HAS_SH)('npm test', () => {
  it('runs the other stages without a browser, and fails with the reason at the start and the end', () => {
    const { status, stdout, stderr, scripts } = runTests()
    const reason = 'E2E_CHROMIUM names missing, and there is no such file.'
    expect(stderr).toContain(reason)
    expect(stdout.trim().split('\n').slice(-2)).toEqual([
      `Not run: the browser tests (e2e). ${reason}`,
      '4 passed, 1 failed',
    ])
    expect(scripts).toEqual(['prepare', 'test:built', 'test:unit', 'typecheck'])
    expect(status).toBe(1)
  })

  it('runs --slow without Java, and says what it left out', () => {
    const { stdout, scripts } = runTests(['--slow'])
    expect(scripts).toEqual(['format:check', 'lint', 'prepare', 'test:built', 'test:unit', 'typecheck'])
    expect(stdout).toMatch(/^Skipped: the tests against Kafka\. .*Kafka/m)
    // The one failure is the browser's.
    expect(stdout).toMatch(/^4 passed, 1 failed$/m)
  })

  it.each([
    ['--slow', { TEST_STRICT: '1' }],
    ['--all', {}],
  ])('fails %s with %o at once without Java', (option, variables) => {
    const { status, stdout, stderr, scripts } = runTests([option], variables)
    expect({ status, stdout, scripts }).toEqual({ status: 1, stdout: '0 passed, 1 failed\n', scripts: [] })
    expect(stderr).toContain('Kafka')
  })
})
