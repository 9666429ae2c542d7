/** `wirescope check` on real sockets, with peers that are no brokers. codec/broker/check has the table's tests. */
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

const NEVER = { stopped: () => new Promise<void>(() => undefined) }

async function listen(onRequest: (socket: Socket, request: Buffer) => void) {
  const sockets = new Set<Socket>()
  const server = createServer((socket) => {
    sockets.add(socket)
    socket.on('error', () => undefined).once('data', (request: Buffer) => onRequest(socket, request))
  })
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

function flood(socket: Socket, head: Uint8Array) {
  const chunk = Buffer.alloc(1 << 16, 0xee)
  const write = () => {
    while (!socket.destroyed && socket.write(chunk));
  }
  socket.write(head)
  socket.on('drain', write)
  write()
}
const headOf = (size: string, request: Buffer) => Buffer.concat([Buffer.from(size, 'hex'), request.subarray(8, 12)])

describe('a peer that is no broker', () => {
  it.each<[string, Parameters<typeof listen>[0], string, string?]>([
    ['is silent', () => undefined, 'No response to ApiVersions v4 in 50 ms', '50ms'],
    ['closes', (socket) => socket.end(), 'closed without a response'],
    ['speaks HTTP', (socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'), 'responds with HTTP'],
    ['greets in text', (socket) => socket.write('SSH-2.0-OpenSSH_9.2\r\n'), 'not the port of a Kafka listener'],
    ['sends noise without end', (socket) => flood(socket, Buffer.alloc(0)), 'The size of the response'],
    ['announces 2 GB', (socket, request) => flood(socket, headOf('7fffffff', request)), 'over the limit of 64 MiB'],
    ['goes on after its frame', (socket, request) => flood(socket, headOf('00000004', request)), ' failed'],
  ])('fails once if it %s', async (_, onRequest, words, timeout = '600') => {
    const { status, out } = await runWith(['check', await listen(onRequest), '--timeout', timeout], '', NEVER)
    expect(out).toContain(words)
    expect([status, out.trimEnd().split('\n').at(-1)]).toEqual([
      1,
      expect.stringMatching(/^\d passed, 1 failed, 0 warnings, 7\d skipped$/),
    ])
  })

  it('is not blamed if it expects TLS', async () => {
    const address = await listen((socket) => socket.end(Buffer.from('15030300020250', 'hex')))
    const { status, out } = await runWith(['check', address], '', NEVER)
    expect([status, out]).toEqual([1, expect.stringMatching(/add --tls\.\n0 passed, 0 failed/)])
  })
})

it('gives a command that shows the mistake', async () => {
  const address = await listen((socket, request) =>
    socket.end(Buffer.concat([headOf('00000010', request), Buffer.from('0000010000000000', 'hex')])),
  )
  const { out } = await runWith(['check', address], '', NEVER)
  expect(out).toContain('At       0x0000 size: 00 00 00 10')
  const [, hex] = /Show +echo (\w+) \| wirescope decode\n/.exec(out)!
  expect((await runWith(['decode'], hex)).out).toMatch(/ApiVersions response v4[^]*counts its own 4 bytes/)
})

it('prints JSON, and saves the connections', async () => {
  const saved: Uint8Array[] = []
  const create = () =>
    Promise.resolve({
      write: (bytes: Uint8Array) => Promise.resolve(void saved.push(bytes.slice())),
      close: () => Promise.resolve(),
    })
  const address = await listen((socket, request) => socket.end(headOf('00000004', request)))
  const { out } = await runWith(['check', address, '-f', 'json', '--save', 'run.pcapng'], '', { ...NEVER, create })
  const { checks } = JSON.parse(out) as { checks: object[] }
  expect(checks.slice(0, 3)).toEqual([
    { id: 'frame', status: 'passed', message: expect.stringContaining('its size') as string, sent: 'ApiVersions v4' },
    {
      id: 'api-versions',
      status: 'failed',
      message: expect.stringContaining('is malformed') as string,
      sent: 'ApiVersions v4',
    },
    { id: 'same-connection', status: 'skipped', message: 'api-versions failed' },
  ])
  expect((await runWith(['frames'], Buffer.concat(saved))).out).toContain('ApiVersions')
})

const listenMalformed = (size = 4) =>
  listen((socket, request) =>
    socket.end(Buffer.concat([headOf(size.toString(16).padStart(8, '0'), request), Buffer.alloc(size - 4, 0xff)])),
  )

it('omits a long command, and names --open once', async () => {
  const { out } = await runWith(['check', await listenMalformed(60)], '', NEVER)
  expect([out.includes('Show'), out.match(/--open/g)]).toEqual([false, ['--open']])
})

it('names a few skipped checks, and counts many', async () => {
  const { out } = await runWith(['check', await listenMalformed(), '--skip', 'split,joined'], '', NEVER)
  expect(out).toContain('Skipped (--skip): split, joined\n')
  expect(out).toMatch(/^Skipped \(api-versions failed\): \d\d checks$/m)
})

it('keeps an allowed failure in the JSON, and succeeds', async () => {
  const args = [
    'check',
    await listenMalformed(),
    '-f',
    'json',
    '--only',
    'api-versions',
    '--allow-failure',
    'api-versions',
  ]
  const { status, out } = await runWith(args, '', NEVER)
  expect([status, (JSON.parse(out) as { checks: object[] }).checks[1]]).toMatchObject([
    0,
    { status: 'failed', allowed: true },
  ])
})

it('serves the failed exchange with --open, only for the token', async () => {
  const stopped = Promise.withResolvers<undefined>()
  const printed = Promise.withResolvers<URL>()
  const note = (text: string): void => {
    if (text.startsWith('Page:')) printed.resolve(new URL(text.slice(5).trim()))
  }
  const world = { stopped: () => stopped.promise, note, openUrl: () => Promise.resolve(true) }
  const running = runWith(['check', await listenMalformed(), '--open'], '', world)
  const url = await printed.promise
  const get = (secret: string) => fetch(new URL('/live/check', url), { headers: { 'x-wirescope-secret': secret } })
  expect((await get('wrong')).status).toBe(403)
  expect(await (await get(url.hash.replace('#secret=', ''))).json()).toMatchObject([
    { id: 'api-versions', status: 'failed', apiKey: 18, version: 4, response: '000000041a2b3c82' },
  ])
  stopped.resolve(undefined)
  const { status, out } = await running
  expect([status, out]).toEqual([1, expect.not.stringContaining('--open')])
})

it('prints what is known after Ctrl+C', async () => {
  const asked = Promise.withResolvers<undefined>()
  const statuses: string[] = []
  const world = { stopped: () => asked.promise, status: (text: string) => void statuses.push(text) }
  const { status, out } = await runWith(
    ['check', await listen(() => asked.resolve(undefined)), '--timeout', '600'],
    '',
    world,
  )
  expect([status, out]).toEqual([1, expect.stringContaining('The check was interrupted.')])
  expect([statuses[0], statuses.at(-1)]).toEqual([expect.stringMatching(/^Check 1 of \d+: frame/), ''])
})

it.each([
  [[], 'the broker is missing'],
  [['a:1', 'b:1'], 'one broker at a time'],
  [['a:1', '--allow-writes'], 'scratch topic'],
  [['a:1', '--topic', 'a b'], '--topic needs'],
  [['a:1', '--only', 'nope'], '--only: there is no check'],
  [['a:1', '--allow-failure', 'nope'], '--allow-failure: there is no check'],
  [['a:1', '--skip', 'fetch,nope'], 'no check "nope"'],
])('refuses %j', async (args, words) => {
  const { status, notes } = await runWith(['check', ...args])
  expect([status, notes]).toEqual([2, expect.stringContaining(words)])
})
