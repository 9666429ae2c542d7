/** Tests that need a POSIX shell or signals skip themselves without them. */
import { spawnSync } from 'node:child_process'

/** Not on Windows: Node runs commands with cmd.exe there, and Git's sh changes paths and arguments. */
export const HAS_SH: boolean = process.platform !== 'win32' && spawnSync('sh', ['-c', ':']).status === 0
/** Windows kills a child process whatever signal is sent, so its handlers do not run. */
export const HAS_SIGNALS: boolean = process.platform !== 'win32'