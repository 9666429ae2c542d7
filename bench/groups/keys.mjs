/** The main thread's work for a keystroke in a small and a large document, measured by `npm run bench:page`. */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { findBrowser } from '../../e2e/support/find-browser.mjs'
import { compareBuilds } from '../measure.mjs'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))

export function rows() {
  const found = findBrowser()
  if ('problem' in found) {
    console.error(`Keys in the page are not measured: ${found.problem}`)
    return []
  }
  const args = ['run', '--silent', 'bench:page', '--', '--only', 'keys', '--json']
  // The page's benchmark alternates between the builds for each keystroke, which is steadier than two runs.
  if (process.env.BENCH_AGAINST) args.push('--against', process.env.BENCH_AGAINST)
  const { status, stdout, stderr } = spawnSync('npm', args, { cwd: ROOT, encoding: 'utf8' })
  if (status !== 0) throw new Error(stderr)
  const { keys } = JSON.parse(stdout.slice(stdout.indexOf('{\n')))
  return keys
    .filter(({ build }) => build === 'this')
    .flatMap(({ name, median }) => {
      const row = { what: `keystroke in ${name}`, value: median, unit: 'ms', maxRatio: 1.05 }
      const other = keys.find((one) => one.name === name && one.build === 'other')
      return other ? [row, compareBuilds(row, other.median)] : [row]
    })
}
