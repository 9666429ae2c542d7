/** A key that is typed into a large document: the work of the page's main thread, measured by `npm run bench:page`. */
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { findBrowser } from '../../e2e/support/find-browser.mjs'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
/** Milliseconds for one keystroke, by the name of the request in page.mjs. */
const GOALS = { 'a small request': 8, 'a request of 1 MB': 16 }

export function rows() {
  const found = findBrowser()
  if ('problem' in found) {
    console.error(`Keys in the page are not measured: ${found.problem}`)
    return []
  }
  const args = ['run', '--silent', 'bench:page', '--', '--only', 'keys', '--json']
  const { status, stdout, stderr } = spawnSync('npm', args, { cwd: ROOT, encoding: 'utf8' })
  if (status !== 0) throw new Error(stderr)
  const { keys } = JSON.parse(stdout.slice(stdout.indexOf('{\n')))
  return keys.map(({ name, median }) => ({
    what: `keystroke in ${name}`,
    value: median,
    unit: 'ms',
    goal: GOALS[name],
  }))
}
