/** `check --save` and `tap --write` replace a file only once there is something to write. */
import { chmodSync, lstatSync, readFileSync, statSync, symlinkSync } from 'node:fs'
import { devNull } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { processIo } from '../process/io.ts'
import { connectTo, sendRequest, startBroker, startServer } from '../testing/fake-broker.ts'
import { type Outcome, runWith } from '../testing/fake-io.ts'
import { folderWith } from '../testing/temporary-folder.ts'

const { create } = processIo()
/** Longer than what replaces it. */
const EARLIER = 'an earlier capture\n'.repeat(10_000)

type Peer = 'responds' | 'closes' | 'is down'

async function startPeer(peer: Peer): Promise<string> {
  const server = await (peer === 'responds'
    ? startBroker('Metadata', () => ({ brokers: [], topics: [] }))
    : startServer((socket) => socket.on('data', () => socket.end())))
  if (peer === 'is down') await server.close()
  else onTestFinished(server.close)
  return `127.0.0.1:${server.address.port}`
}

const check = async (file: string, peer: Peer): Promise<Outcome> =>
  runWith(['check', await startPeer(peer), '--save', file], '', { create, stopped: () => new Promise(() => undefined) })

/** Only a broker that responds gets a request. Otherwise a client connects, and says nothing. */
async function tap(file: string, peer: Peer): Promise<Outcome> {
  const notes: string[] = []
  const stopped = async (): Promise<void> => {
    const address = /^Clients: (\S+),/.exec(notes[0]!)![1]!
    if (peer === 'responds') await sendRequest(address, 'Metadata', { topics: [] })
    else await new Promise((resolve) => connectTo(address).end().resume().on('connect', resolve))
  }
  const note = (text: string): void => void notes.push(text)
  const outcome = await runWith(['tap', await startPeer(peer), '--write', file], '', { create, stopped, note })
  return { ...outcome, notes: notes.join('\n') }
}

const earlierFile = (): string => join(folderWith({ 'run.pcapng': EARLIER }), 'run.pcapng')
const listFrames = (file: string): Promise<Outcome> => runWith(['frames'], readFileSync(file))

describe.each(Object.entries({ check, tap }))('%s', (_, run) => {
  it.each(['is down', 'closes'] as const)('leaves a file as it was if the broker %s', async (peer) => {
    const file = earlierFile()
    const { mtimeMs } = statSync(file)
    const { notes } = await run(file, peer)
    expect([readFileSync(file, 'utf8') === EARLIER, statSync(file).mtimeMs]).toEqual([true, mtimeMs])
    expect(notes).toContain('was not replaced')
  })

  it('replaces all of a file once a frame has come', async () => {
    const file = earlierFile()
    expect((await run(file, 'responds')).notes).not.toContain('not replaced')
    expect(readFileSync(file).includes('an earlier capture')).toBe(false)
    expect(await listFrames(file)).toMatchObject({ status: 0, out: expect.stringContaining(' B → ') as string })
  })

  it.skipIf(process.platform === 'win32')('writes through a link, and keeps the mode', async () => {
    const file = earlierFile()
    chmodSync(file, 0o600)
    symlinkSync(file, `${file}.link`)
    await run(`${file}.link`, 'responds')
    expect([lstatSync(`${file}.link`).isSymbolicLink(), statSync(file).mode & 0o777]).toEqual([true, 0o600])
    expect((await listFrames(file)).status).toBe(0)
  })

  it('makes a new file a capture, even without a frame', async () => {
    const file = `${earlierFile()}.new`
    await run(file, 'is down')
    expect(readFileSync(file).toString('hex', 0, 4)).toBe('0a0d0d0a')
  })

  it('writes to a device', async () => {
    expect((await run(devNull, 'responds')).notes).not.toContain('writing failed')
  })

  it('reports at the start a path that cannot be written', async () => {
    const { status, out, notes } = await run(folderWith({}), 'responds')
    expect([status, out, notes]).toEqual([2, '', expect.stringContaining('cannot be written')])
  })
})
