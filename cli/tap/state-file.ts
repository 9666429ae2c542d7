/** The tap's state files, which outlast a run. */
import { mkdirSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import type { Io } from '../process/io.ts'

/** The path of such a file, in a folder that only this user can read; undefined if there can be none. */
export function stateFile(
  { XDG_STATE_HOME = '', HOME = '', USERPROFILE = '' }: Io['env'],
  name: string,
): string | undefined {
  // An empty variable counts as one that is not set, and so does one with a relative path.
  const home = [XDG_STATE_HOME, ...[HOME, USERPROFILE].map((path) => join(path, '.local', 'state'))].find(isAbsolute)
  if (home === undefined) return undefined
  const folder = join(home, 'wirescope')
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 })
    return join(folder, name)
  } catch {
    return undefined
  }
}
