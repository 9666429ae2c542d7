/** The check of the toolchains, with stand-ins that print a version. */
import { spawnSync } from 'node:child_process'
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { HAS_SH } from '../codec/testdata/shell.ts'
import { TOOLCHAINS } from './toolchains.ts'

const CURRENT = {
  javac: 'javac 25',
  mvn: 'Apache Maven 3.10.0 (4234abdc)',
  go: 'go version go1.27.5 linux/amd64',
  python3: 'Python 3.15.1',
}

function checkWith(outputs: Record<string, string>) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'wirescope-toolchains-'))
  for (const [program, output] of Object.entries(outputs))
    writeFileSync(join(folder.path, program), `#!/bin/sh\necho '${output}'\n`, { mode: 0o755 })
  return spawnSync(process.execPath, ['scripts/toolchains.ts'], { env: { PATH: folder.path }, encoding: 'utf8' })
}

describe.runIf(HAS_SH)('the check', () => {
  it('accepts the required versions and newer ones', () => {
    expect(checkWith(CURRENT)).toMatchObject({ status: 0, stderr: '' })
    expect(checkWith({ ...CURRENT, mvn: 'Apache Maven 4.0.0' })).toMatchObject({ status: 0, stderr: '' })
  })

  it('names each toolchain that is too old or missing', () => {
    const { status, stderr } = checkWith({ javac: 'javac 17.0.9', mvn: 'Apache Maven 3.9.11', go: CURRENT.go })
    expect(status).toBe(1)
    expect(stderr.trim().split('\n')).toEqual([
      expect.stringContaining('JDK 25 or newer, and this is 17.0.9.'),
      expect.stringContaining('Maven 3.10 or newer, and this is 3.9.11.'),
      expect.stringContaining('Python 3.15 or newer, and `python3 --version` does not run.'),
    ])
  })
})

const { JDK, Maven, Go, Python } = TOOLCHAINS

it.each([
  ['scripts/kafka/pom.xml', `<version>[${JDK.minVersion},)`],
  ['scripts/kafka/pom.xml', `<version>[${Maven.minVersion},)`],
  ['scripts/kafka/incidents/go.mod', `\ngo ${Go.minVersion}`],
  ['.python-version', Python.minVersion],
  ['.github/actions/toolchains/action.yml', `java-version: ${JDK.minVersion}`],
  ['.github/actions/toolchains/action.yml', `MAVEN_VERSION: ${Maven.minVersion}.`],
  ['.github/workflows/shards.yml', `python:${Python.minVersion}-`],
])('%s asks for the same version: %j', (file, text) => {
  expect(readFileSync(file, 'utf8')).toContain(text)
})
