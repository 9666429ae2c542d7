/** Runs a command of the built CLI that serves a page: `tap` or `serve`. Shared by browser tests and tests of the package. */
import { spawn, type ChildProcessWithoutNullStreams, type SpawnOptionsWithoutStdio } from 'node:child_process'
import { join } from 'node:path'

export const BUILT_CLI = join(import.meta.dirname, '../../lib/cli/wirescope.js')

export interface RunningCli {
  readonly child: ChildProcessWithoutNullStreams
  readonly url: URL
}

/** Resolves when the CLI has printed the URL of its page. */
export function startCli(
  args: readonly string[],
  { cli = BUILT_CLI, ...options }: SpawnOptionsWithoutStdio & { readonly cli?: string } = {},
): Promise<RunningCli> {
  const child = spawn(process.execPath, [cli, ...args], options)
  return new Promise((resolve, reject) => {
    let notes = ''
    child.stderr.on('data', (text) => {
      notes += String(text)
      const url = /^Page: +(\S+)\n/m.exec(notes)?.[1]
      if (url !== undefined) resolve({ child, url: new URL(url) })
    })
    child.on('close', () => reject(new Error(`The CLI exited: ${notes}`)))
  })
}
