/** `npm test` in an empty folder, with a stand-in for npm whose suites pass two tests each. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { HAS_SH } from '../../codec/testdata/shell.ts'

/** A piece fails if a file `fail-NAME` exists. At the one that `kill-NAME` names, the run is interrupted. */
const NPM = `#!/bin/sh
piece=$3 report=unused
for argument; do case $argument in --outputFile.json=*) report=\${argument#*=} piece=\${report##*/} piece=\${piece%.json} ;; esac; done
echo $3 >> .cache/scripts.txt
echo $piece >> .cache/pieces.txt
if [ -e .cache/kill-$piece ]; then read runner < .cache/runner; kill -9 $runner; exit 1; fi
[ $report = unused ] || echo '{ "numPassedTests": 2, "numFailedTests": 0, "testResults": [] }' > $report
[ ! -e .cache/fail-$piece ]
`

const findGit = () => spawnSync('sh', ['-c', 'command -v git'], { encoding: 'utf8' }).stdout.trim()

/** The optional programs are there, but no browser and no Java. */
function createCheckout({ hasGit = false } = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'wirescope-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const write = (path: string, text = '', mode = 0o644) => writeFileSync(join(cwd, path), text, { mode })
  mkdirSync(join(cwd, '.cache'))
  write('.gitignore', '.cache/\n')
  write('npm', NPM, 0o755)
  for (const program of ['bash', 'python3', 'lz4', 'zstd', 'tshark', 'nginx']) write(program, '#!/bin/sh\n', 0o755)
  if (hasGit) {
    symlinkSync(findGit(), join(cwd, 'git'))
    spawnSync('git', ['init'], { cwd })
  }
  const run = (args: string[] = [], variables = {}) => {
    for (const list of ['scripts', 'pieces']) write(`.cache/${list}.txt`)
    const env = { PATH: cwd, E2E_CHROMIUM: 'missing', ...variables }
    const command = [process.execPath, resolve('scripts/testing/run-all.mjs'), ...args]
    const shell = ['-c', 'echo $$ > .cache/runner; exec "$@"', 'sh', ...command]
    const result = spawnSync('/bin/sh', shell, { cwd, env, encoding: 'utf8' })
    const read = (list: string) =>
      readFileSync(join(cwd, `.cache/${list}.txt`), 'utf8')
        .split('\n')
        .slice(0, -1)
        .sort()
    const lastLines = result.stdout.trim().split('\n').slice(-2)
    return { ...result, scripts: [...new Set(read('scripts'))], pieces: read('pieces'), lastLines }
  }
  return { run, write, remove: (path: string) => rmSync(join(cwd, path)) }
}

const runTests = (args: string[] = [], variables = {}) => createCheckout().run(args, variables)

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
    // The failures are the four shards that need the browser.
    expect(stdout).toMatch(/^6 passed, 4 failed$/m)
  })

  it.each([
    ['--slow', { TEST_STRICT: '1' }],
    ['--all', {}],
  ])('fails %s with %o at once without Java', (option, variables) => {
    const { status, stdout, stderr, scripts } = runTests([option], variables)
    expect({ status, stdout, scripts }).toEqual({ status: 1, stdout: '0 passed, 1 failed\n', scripts: [] })
    expect(stderr).toContain('Kafka')
  })

  it('runs one stage, or one shard of it', () => {
    expect(runTests(['--slow', '--stage', 'lint']).pieces).toEqual(['lint', 'prepare'])
    const { pieces, status } = runTests(['--stage', 'unit', '--shard', '2/3'])
    expect({ pieces, status }).toEqual({ pieces: ['prepare', 'unit-2-of-3'], status: 0 })
  })

  it.each([
    [['--stage', 'lint'], 'This run has no stage "lint". Its stages are unit, types, e2e, built.'],
    [['--shard', '5/4'], 'such as 1/4, and not "5/4"'],
    [['codec/frame'], 'use `npm run test:unit -- PATH`'],
    [['--resume'], 'needs a Git checkout'],
  ])('refuses %j before it builds', (args, reason) => {
    const { status, stderr, scripts } = runTests(args)
    expect({ status, scripts }).toEqual({ status: 1, scripts: [] })
    expect(stderr).toContain(reason)
  })
})

describe.runIf(HAS_SH && findGit() !== '')('npm test --resume', () => {
  const UNIT = ['--slow', '--stage', 'unit']
  const RESUME = [...UNIT, '--resume']
  const BOTH = ['prepare', 'unit-1-of-2', 'unit-2-of-2']

  it('continues a run that was killed, and counts the pieces that it skips', () => {
    const { run, write, remove } = createCheckout({ hasGit: true })
    write('.cache/kill-unit-2-of-2')
    expect(run(UNIT).signal).toBe('SIGKILL')
    remove('.cache/kill-unit-2-of-2')
    const { pieces, lastLines, status } = run(RESUME)
    expect({ pieces, status }).toEqual({ pieces: ['prepare', 'unit-2-of-2'], status: 0 })
    expect(lastLines).toEqual([
      'Resumed: 1 of 2 pieces, with 2 tests, had passed on this tree: unit-1-of-2.',
      '4 passed, 0 failed',
    ])
    expect(run(RESUME).pieces).toEqual([])
  })

  it('is the only way to skip a piece', () => {
    const { run } = createCheckout({ hasGit: true })
    run(UNIT)
    expect(run(UNIT).pieces).toEqual(BOTH)
  })

  it('runs a failed piece again, although it had passed before', () => {
    const { run, write } = createCheckout({ hasGit: true })
    run(UNIT)
    write('.cache/fail-unit-1-of-2')
    expect(run(UNIT).status).toBe(1)
    const { pieces, status } = run(RESUME)
    expect({ pieces, status }).toEqual({ pieces: ['prepare', 'unit-1-of-2'], status: 1 })
  })

  it('distrusts a stage of which a shard of another size has failed since', () => {
    const { run, write } = createCheckout({ hasGit: true })
    run(UNIT)
    write('.cache/fail-unit-1-of-3')
    run([...UNIT, '--shard', '1/3'])
    expect(run(RESUME).pieces).toEqual(BOTH)
  })

  it('skips nothing on another tree, with another seed or at another level', () => {
    const { run, write } = createCheckout({ hasGit: true })
    const types = ['--stage', 'types', '--resume']
    run(types)
    expect(run(types).pieces).toEqual([])
    expect(run(types, { TEST_SEED: '2' }).pieces).toContain('typecheck')
    expect(run(['--slow', ...types]).pieces).toContain('typecheck')
    write('new-file.ts')
    expect(run(types).pieces).toContain('typecheck')
  })

  it('trusts only strict passes in a strict run', () => {
    const { run } = createCheckout({ hasGit: true })
    run(UNIT)
    expect(run(RESUME, { TEST_STRICT: '1' }).pieces).toEqual(BOTH)
    expect(run(RESUME, { TEST_STRICT: '1' }).pieces).toEqual([])
    expect(run(RESUME).pieces).toEqual([])
  })
})
