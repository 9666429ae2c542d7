/** The fixed cost of a command, against that of Node itself. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CLI } from '../build.mjs'
import { timeCommand } from '../commands.mjs'
import { mean } from '../measure.mjs'

const ROUNDS = 25
/** ApiVersions v0, 19 bytes. */
const FRAME = '0000000f0012000000000001000568656c6c6f'

export function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const file = join(folder, 'frame.hex')
    writeFileSync(file, FRAME)
    const tasks = [
      { what: 'node -e 0', args: ['-e', '0'] },
      { what: 'wirescope --help', args: [CLI, '--help'], goal: 2.6 },
      { what: 'wirescope decode, one small frame', args: [CLI, 'decode', file], goal: 8.6 },
    ]
    const rounds = Array.from({ length: ROUNDS }, () =>
      tasks.map(({ args }) => timeCommand([process.execPath, ...args])),
    )
    const [node, ...commands] = tasks.map((task, i) => ({
      ...task,
      cpu: mean(rounds.map((round) => round[i].cpu)),
      wall: mean(rounds.map((round) => round[i].wall)),
    }))
    return commands.map(({ what, goal, cpu, wall }) => ({
      what,
      against: node.what,
      value: cpu / node.cpu,
      clock: wall / node.wall,
      cost: cpu,
      unit: 'times as long',
      goal,
    }))
  } finally {
    rmSync(folder, { recursive: true })
  }
}
