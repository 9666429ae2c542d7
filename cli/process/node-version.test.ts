import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import packageJson from '../../package.json' with { type: 'json' }

const REQUIRED = Number(packageJson.engines.node.replace('>=', ''))

function checkAs(version: string) {
  const program = `Object.defineProperty(process.versions, 'node', { value: '${version}' })
    import('./cli/process/node-version.mjs').then((module) => module.exitOnOlderNode())`
  return spawnSync(process.execPath, ['--eval', program], { encoding: 'utf8' })
}

it.each([`${REQUIRED}.0.0`, '100.0.0'])('accepts Node %s, as package.json does', (version) => {
  expect(checkAs(version)).toMatchObject({ status: 0, stderr: '' })
})

it('stops the release before it with one sentence', () => {
  const version = `${REQUIRED - 1}.9.0`
  const stderr = `Wirescope needs Node.js ${REQUIRED} or newer, and this is ${version}.\n`
  expect(checkAs(version)).toMatchObject({ status: 1, stdout: '', stderr })
})
