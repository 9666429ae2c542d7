/** The toolchains that the tests and recordings need besides Node. As a program, it fails if one is missing or too old. */
import { spawnSync } from 'node:child_process'

/** As in scripts/kafka/pom.xml, scripts/kafka/incidents/go.mod and .python-version. */
export const TOOLCHAINS = {
  JDK: { minVersion: '25', command: 'javac -version', pattern: /^javac ([\d.]+)/m },
  Maven: { minVersion: '3.10', command: 'mvn --version', pattern: /Apache Maven ([\d.]+)/ },
  Go: { minVersion: '1.27', command: 'go version', pattern: /^go version go([\d.]+)/m },
  Python: { minVersion: '3.15', command: 'python3 --version', pattern: /^Python ([\d.]+)/m },
}

type Toolchain = keyof typeof TOOLCHAINS

/** An error message if the toolchain on the PATH is missing or too old. */
export function toolchainProblem(name: Toolchain): string | undefined {
  const { minVersion, command, pattern } = TOOLCHAINS[name]
  // On Windows, only a shell can start Maven.
  const version = pattern.exec(spawnSync(command, { shell: true, encoding: 'utf8' }).stdout)?.[1]
  if (version !== undefined && version.localeCompare(minVersion, 'en', { numeric: true }) >= 0) return undefined
  const found = version === undefined ? `\`${command}\` does not run` : `this is ${version}`
  return `The tests against Kafka need ${name} ${minVersion} or newer, and ${found}. Install it, and put it first on the PATH.`
}

if (import.meta.main) {
  const problems = Object.keys(TOOLCHAINS).flatMap((name) => toolchainProblem(name as Toolchain) ?? [])
  for (const problem of problems) console.error(problem)
  process.exitCode = problems.length === 0 ? 0 : 1
}
