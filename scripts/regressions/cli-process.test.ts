/** Many commands in one process: each gets its own output and status, also after one has hung or crashed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { CliProcess } from './cli-process.mjs'

const folder = mkdtempSync(join(tmpdir(), 'wirescope-cli-process-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** Its argument is the code that it runs. */
const CLI = join(folder, 'cli.mjs')
writeFileSync(CLI, 'process.exitCode ??= await eval(process.argv[2])')

function start(timeoutMs?: number): CliProcess {
  const cli = new CliProcess(CLI, timeoutMs)
  onTestFinished(() => cli.close())
  return cli
}

describe('CliProcess', () => {
  it('runs commands in one process, each with its own output and status', async () => {
    const cli = start()
    const first = await cli.run(['process.stdout.write(String(process.pid)); 3'])
    expect(first.status).toBe(3)
    expect(first.stdout).toMatch(/^\d+$/)
    expect(await cli.run(['process.stdout.write(Buffer.from(String(process.pid))); 0'])).toEqual({
      ...first,
      status: 0,
    })
  })

  it.each(['Promise.reject(new Error())', 'process.exit(1)'])('goes on after %s', async (code) => {
    const cli = start()
    expect(await cli.run([code])).toEqual({ status: 'crash', stdout: '' })
    expect(await cli.run(['2'])).toEqual({ status: 2, stdout: '' })
  })

  it('ends a command that hangs', async () => {
    expect(await start(500).run(['for (;;);'])).toEqual({ status: 'timeout', stdout: '' })
  })
})
