/** Reads the step of the Pages workflow that builds the site, so that a test runs what GitHub runs. */
import { readFileSync } from 'node:fs'

const WORKFLOW = '.github/workflows/pages.yml'
/** The one command with variables. These are indented further than the next step. */
const BUILD_STEP = /^( +)- run: (.+)\n\1 {2}env:\n((?:\1 {4}.+\n)+)/m

export interface WorkflowStep {
  readonly command: string
  readonly env: Readonly<Record<string, string>>
}

/** `context` has the values of GitHub's expressions, such as `github.repository`. */
export function readBuildStep(context: Readonly<Record<string, string>>): WorkflowStep {
  const [, , command, variables] = BUILD_STEP.exec(readFileSync(WORKFLOW, 'utf8')) ?? []
  if (command === undefined || variables === undefined) throw new Error(`${WORKFLOW} has no command with variables.`)
  const filled = variables.replaceAll(/\$\{\{ (\S+) \}\}/g, (_, expression: string) => {
    const value = context[expression]
    if (value === undefined) throw new Error(`${WORKFLOW} uses ${expression}, for which the test has no value.`)
    return value
  })
  const env = Array.from(filled.matchAll(/^ +(\w+): (.+)$/gm), ([, name, value]) => [name!, value!] as const)
  return { command, env: Object.fromEntries(env) }
}
