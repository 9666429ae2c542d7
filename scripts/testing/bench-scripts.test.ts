/** The scripts of package.json that measure. Other programs read what they print, for example as JSON. */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { HAS_SH } from '../../codec/testdata/shell.ts'

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }

it.runIf(HAS_SH).each(Object.keys(scripts).filter((name) => name.startsWith('bench')))(
  '%s writes its result to standard output, and not what the build says',
  (name) => {
    // Each program only says its name.
    const programs = mkdtempSync(join(tmpdir(), 'wirescope-'))
    for (const program of ['npm', 'node'])
      writeFileSync(join(programs, program), `#!/bin/sh\necho ${program}\n`, { mode: 0o755 })
    const { stdout, stderr } = spawnSync(scripts[name]!, { shell: true, env: { PATH: programs }, encoding: 'utf8' })
    rmSync(programs, { recursive: true })
    expect({ stdout, stderr }).toEqual({ stdout: 'node\n', stderr: 'npm\n' })
  },
)
