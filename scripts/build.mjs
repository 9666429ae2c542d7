/**
 * Builds the site into dist/ and the package into lib/. With `--if-stale` it does nothing if neither the sources nor the output
 * have changed since the last build, so `npm start`, `npm test` and `npm pack` reuse the build of `npm ci`.
 * The output of the build tools is printed only if one of them fails.
 */
// @ts-check
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, lstatSync, mkdirSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { exitOnOlderNode } from '../cli/process/node-version.mjs'

// An older Node cannot load TypeScript, so the check comes before that import.
exitOnOlderNode()
const { listFolder } = await import('../cli/process/folders.ts')

const SCRIPTS = ['build:site', 'build:lib', 'build:copy-site']
const OUTPUTS = ['dist', 'lib', 'codec/catalog/generated']
/** Every other folder counts as a source, so that a new one cannot be forgotten. */
const NOT_SOURCES = [...OUTPUTS, 'node_modules', 'bench', 'e2e', 'coverage', 'test-results', 'playwright-report']
const STAMP = '.cache/build-stamp'
const LOG = '.cache/build.log'

// Taken before the build: a file that is saved while it runs makes the result stale.
const sources = fingerprint(
  listSources(),
  (path) => NOT_SOURCES.includes(path) || /\.test\.tsx?$|\/node_modules$/.test(path),
)
const stamp = () => [sources, fingerprint(OUTPUTS), process.env['SITE_URL'], process.env['REPOSITORY_URL']].join('\n')
const isFresh = existsSync(STAMP) && readFileSync(STAMP, 'utf8') === stamp()
if (!isFresh || !process.argv.includes('--if-stale')) build()

function build() {
  if (!existsSync('node_modules/vite')) {
    // `npm install -g GIT_URL` skips them, and then links to a temporary clone that it deletes.
    const remedy =
      process.env['npm_config_global'] === 'true'
        ? 'For a global install from git, run `npm install -g "$(npm pack --silent --allow-git=all GIT_URL)"`.'
        : 'Run `npm ci --include=dev` first.'
    fail(`its build tools are not installed. ${remedy}`)
  }
  rmSync(STAMP, { force: true })
  mkdirSync(dirname(STAMP), { recursive: true })
  // Standard output belongs to the caller: scripts parse that of `npm pack --json`.
  console.error('Building the site and the package. This takes about a minute.')
  const log = openSync(LOG, 'w')
  for (const script of SCRIPTS) {
    const { status } = spawnSync(`npm run --silent ${script}`, {
      shell: true,
      stdio: ['ignore', log, log],
      // With any other inherited value, Vite would bundle React's development build.
      env: { ...process.env, NODE_ENV: 'production' },
    })
    if (status === 0) continue
    console.error(readFileSync(LOG, 'utf8'))
    fail(`\`npm run ${script}\` failed.`)
  }
  writeFileSync(STAMP, stamp())
}

/** The top-level folders and configuration files, without the logs and tarballs that collect beside them. */
function listSources() {
  return listFolder('.').filter((name) =>
    lstatSync(name).isDirectory()
      ? !name.startsWith('.')
      : /\.(m?[jt]s|json|html)$|^(README\.md|LICENSE|NOTICE)$/.test(name),
  )
}

/**
 * Hashes the name, size and modification time of every file under these paths.
 * @param {readonly string[]} paths
 * @param {(path: string) => boolean} [isIgnored]
 */
function fingerprint(paths, isIgnored) {
  const hash = createHash('sha256')
  /** @param {string} path */
  const add = (path) => {
    if (isIgnored?.(path)) return
    const stats = statSync(path, { throwIfNoEntry: false })
    if (stats?.isDirectory()) for (const name of listFolder(path)) add(`${path}/${name}`)
    else hash.update(`${path} ${stats?.size} ${stats?.mtimeMs}\n`)
  }
  paths.forEach(add)
  return hash.digest('hex')
}

/** @param {string} reason @returns {never} */
function fail(reason) {
  console.error(`Wirescope cannot be built: ${reason}`)
  process.exit(1)
}
