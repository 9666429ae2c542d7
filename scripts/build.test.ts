/** When the build runs and when it is reused, in a small project with a stand-in for npm. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { HAS_SH } from '../codec/testdata/shell.ts'

// The stand-in is a shell script.
const it = test.runIf(HAS_SH)

const BUILT = { status: 0, stdout: '', stderr: 'Building the site and the package. This takes about a minute.\n' }
const REUSED = { status: 0, stdout: '', stderr: '' }

let project = ''

function write(path: string, text = 'changed'): void {
  mkdirSync(dirname(join(project, path)), { recursive: true })
  writeFileSync(join(project, path), text, { mode: 0o755 })
}

const remove = (path: string): void => rmSync(join(project, path), { recursive: true })

const build = (env = {}, args = ['--if-stale']) =>
  spawnSync(process.execPath, [resolve('scripts/build.mjs'), ...args], {
    cwd: project,
    env: { PATH: join(project, '.bin'), ...env },
    encoding: 'utf8',
  })

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'wirescope-build-'))
  write('.bin/npm', '#!/bin/sh\necho $3\n[ $3 != "$FAILING" ]\n')
  for (const path of ['node_modules/vite/index.js', 'app/ui/a.ts', 'dist/index.html', 'lib/index.js']) write(path, '')
  expect(build()).toMatchObject(BUILT)
})
afterEach(() => remove('.'))

it('keeps the output of its steps in a log', () => {
  expect(readFileSync(join(project, '.cache/build.log'), 'utf8')).toBe('build:site\nbuild:lib\nbuild:copy-site\n')
})

it('reuses a build when only tests, logs, tarballs and the files of Finder have changed', () => {
  for (const path of ['app/.DS_Store', 'dist/.DS_Store', '._package.json']) write(path)
  for (const path of ['app/ui/a.test.ts', 'e2e/a.spec.ts', 'test.log', 'wirescope.tgz']) write(path)
  expect(build()).toMatchObject(REUSED)
})

it.each(['app/ui/a.ts', 'new/b.css', 'package-lock.json', 'dist/index.html'])(
  'rebuilds once after a write to %s',
  (path) => {
    write(path)
    expect([build(), build()]).toMatchObject([BUILT, REUSED])
  },
)

it.each(['app/ui/a.ts', 'lib'])('rebuilds after %s is deleted', (path) => {
  remove(path)
  expect(build()).toMatchObject(BUILT)
})

it.each(['SITE_URL', 'REPOSITORY_URL'])('rebuilds for another %s', (name) => {
  expect(build({ [name]: 'https://example.org/' })).toMatchObject(BUILT)
})

it('prints all output on a failure, names the step, and does not reuse its output', () => {
  const { status, stderr } = build({ FAILING: 'build:lib' }, [])
  expect(status).toBe(1)
  expect(stderr).toContain('build:site\nbuild:lib\n')
  expect(stderr).toContain('`npm run build:lib` failed')
  expect(build()).toMatchObject(BUILT)
})

it('names the way to a global install from git, where npm does not install the build tools', () => {
  remove('node_modules')
  const { status, stderr } = build({ npm_config_global: 'true' }, [])
  expect(status).toBe(1)
  expect(stderr).toContain('npm pack --silent --allow-git=all GIT_URL')
})

it('stops with one sentence on an older Node, which cannot load TypeScript', () => {
  const asNode20 = "data:text/javascript,Object.defineProperty(process.versions,'node',{value:'20.19.0'})"
  expect(build({ NODE_OPTIONS: `--no-strip-types --import=${asNode20}` })).toMatchObject({
    status: 1,
    stderr: 'Wirescope needs Node.js 26 or newer, and this is 20.19.0.\n',
  })
})
