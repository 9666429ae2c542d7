/** Tests that run each command once, as a process. Each loads its own files, which a package could lack. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { startCli } from '../support/start-cli.ts'

const CAPTURE = 'public/captures/samples/first-steps.pcap'
/** ApiVersions v0, from the client `hello`. */
const REQUEST = '0000000f0012000000000001000568656c6c6f'
/** With UNSUPPORTED_VERSION and no APIs. */
const RESPONSE = '0000000a00000001002300000000'

const PRINTING = [
  { line: 'decode', input: REQUEST, expected: '"hello"' },
  { line: `frames ${CAPTURE}`, expected: 'Produce' },
  { line: `summary ${CAPTURE}`, expected: 'No findings' },
  { line: `records ${CAPTURE}`, expected: 'orders' },
  { line: 'encode --api Heartbeat --version 0 --side response', input: '{ "errorCode": 27 }', expected: '001b' },
  { line: 'compare - e2e/package/compat/0.4.0-34350ba6/other.hex', input: REQUEST, expected: 'hello', status: 1 },
  { line: 'diff Fetch 11 12', expected: 'becomes flexible' },
  { line: 'versions --release 4.0', expected: 'ConsumerGroupHeartbeat' },
  { line: 'schema FetchRequest', expected: '"MaxWaitMs"' },
  { line: 'picture', input: REQUEST, expected: '<svg' },
]
const SERVING = ['tap --example', `serve ${CAPTURE}`]

export function testEveryCommand(cli: string): void {
  async function run(line: string, input = '') {
    const child = spawn(process.execPath, [cli, ...line.split(' ')])
    child.stdin.end(input)
    const [out, notes] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
    return { status: child.exitCode, out, notes }
  }

  it.each(PRINTING)('$line', async ({ line, input, expected, status = 0 }) => {
    const result = await run(line, input)
    expect(result.status, result.notes).toBe(status)
    expect(result.out).toContain(expected)
  })

  it.each(SERVING)('%s serves its page', async (line) => {
    const { child, url } = await startCli(line.split(' '), { cli })
    onTestFinished(() => void child.kill())
    expect(await (await fetch(url)).text()).toContain('Wirescope')
  })

  it('send prints the response', async () => {
    const broker = createServer((socket) => socket.once('data', () => socket.end(Buffer.from(RESPONSE, 'hex'))))
    onTestFinished(() => void broker.close())
    await once(broker.listen(0, '127.0.0.1'), 'listening')
    const { out, notes } = await run(`send --broker 127.0.0.1:${(broker.address() as AddressInfo).port}`, REQUEST)
    expect(out, notes).toContain('UNSUPPORTED_VERSION')
  })

  it('check reports a peer that closes', async () => {
    const peer = createServer((socket) => socket.once('data', () => socket.end()))
    onTestFinished(() => void peer.close())
    await once(peer.listen(0, '127.0.0.1'), 'listening')
    const { status, out, notes } = await run(`check 127.0.0.1:${(peer.address() as AddressInfo).port}`)
    expect([status, out], notes).toEqual([1, expect.stringContaining('FAILED frame')])
  })

  it('these are all the commands of the help', async () => {
    const listed = /Commands:\n([^]*?)\n\n/.exec((await run('--help')).out)![1]!.split('\n')
    const nameIn = (line: string) => line.trim().split(' ')[0]!
    const tested = [...PRINTING.map(({ line }) => line), ...SERVING, 'send', 'check']
    expect(tested.map(nameIn).sort()).toEqual(listed.map(nameIn).sort())
  })
}
