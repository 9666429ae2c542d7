import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import { runWith } from '../testing/fake-io.ts'
import { processIo, type Io } from '../process/io.ts'

const folder = mkdtempSync(join(tmpdir(), 'wirescope-serve-'))
afterAll(() => rmSync(folder, { recursive: true }))

function file(name: string, content: string | Uint8Array = name): string {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
  return path
}

const { read, chunks, filesIn } = processIo()
const disk = { read, chunks, filesIn, site: dirname(file('site/index.html', 'the page')) }

/** Runs `wirescope serve` until the test ends. */
async function serve(args: readonly string[], io: Partial<Io> = {}) {
  let stop = (): void => undefined
  let notes = ''
  const outcome = runWith(['serve', ...args], '', {
    ...disk,
    note: (text) => (notes += `${text}\n`),
    stopped: () => new Promise((resolve) => (stop = resolve)),
    ...io,
  })
  onTestFinished(async () => {
    stop()
    expect(await outcome).toMatchObject({ status: 0, out: '' })
  })
  await expect.poll(() => notes).toContain('Ctrl+C')
  const url = new URL(/http:\S+/.exec(notes)![0])
  const token = url.hash.slice('#secret='.length)
  const get = (path: string, headers = {}) =>
    fetch(new URL(path, url), { headers: { 'x-wirescope-secret': token, connection: 'close', ...headers } })
  return { url, token, get, text: async (path: string) => (await get(path)).text() }
}

describe('wirescope serve', () => {
  it('lends message schemas to a page without files', async () => {
    const { url, text } = await serve(['--schemas', 'codec/testdata/own-schemas/draft'])
    expect(url.search).toBe('?schemas')
    expect(await text('/live/schemas')).toContain('LagMs')
  })

  it('serves the front page on 127.0.0.1 when it has no files', async () => {
    const { url, text } = await serve([])
    expect(url.href).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/)
    expect(await text('/api/Fetch/')).toBe('the page')
  })

  it('serves files by index, decompressed, and without their folders', async () => {
    const members = Buffer.concat([gzipSync('one '), gzipSync('two')])
    const { text } = await serve([file('a/x.pcap'), file('b/x.pcap.gz', members), file('日本 #1 %2F&.txt', '00')])
    expect(await text('/live/files')).toBe('["x.pcap","x.pcap","日本 #1 %2F&.txt"]')
    expect(await Promise.all([0, 1, 2].map((i) => text(`/live/files/${i}`)))).toEqual(['a/x.pcap', 'one two', '00'])
  })

  it('serves the captures of a folder, and no other file', async () => {
    const other = file('ring/notes.txt')
    for (const name of ['ring/2.pcap', 'ring/1.pcap']) file(name)
    const { get, text } = await serve([dirname(other)])
    expect(await text('/live/files')).toBe('["1.pcap","2.pcap"]')
    const absolute = pathToFileURL(other).pathname
    for (const path of ['/live/files/2', '/live/files/notes.txt', '/..%2Fring/notes.txt', '/1.pcap', absolute])
      expect((await get(path)).status, path).toBe(404)
  })

  it('says which file of a folder has gone, and sends an index without its last zeros', async () => {
    const segment = file('live/orders-0/00000000000000000000.log')
    const index = Buffer.alloc(3 << 20)
      .fill(1, 0, 8)
      .fill(2, 2e6, 2e6 + 8)
    file('live/orders-0/00000000000000000000.index', index)
    const { get } = await serve([dirname(segment)])
    rmSync(segment)
    const [gone, sent] = [await get('/live/files/0'), await get('/live/files/1')]
    expect([gone.status, await gone.text()]).toEqual([410, 'there is no such file'])
    const zeros = Buffer.alloc(Number(sent.headers.get('x-wirescope-zeros')))
    expect(zeros.length).toBeGreaterThan(1e6)
    expect(index.equals(Buffer.concat([Buffer.from(await sent.arrayBuffer()), zeros]))).toBe(true)
  })

  it('keeps the folder of each log segment, which names its topic and partition', async () => {
    const names = ['orders-1/00000000000000000000.log', 'refunds-0/00000000000000000000.log']
    const [first] = names.map((name) => file(`logs/${name}`))
    expect(await (await serve([join(folder, 'logs')])).text('/live/files')).toBe(JSON.stringify(names))
    expect(await (await serve([first!])).text('/live/files')).toBe(JSON.stringify([names[0]]))
  })

  it('keeps the folders that tell two replicas apart', async () => {
    const names = ['one', 'two'].map((broker) => `${broker}/data/orders-1/00000000000000000000.log`)
    for (const name of names) file(`cluster/${name}`)
    expect(await (await serve([join(folder, 'cluster')])).text('/live/files')).toBe(JSON.stringify(names))
  })

  it('serves the empty segment that a broker has just rolled', async () => {
    const name = 'rolled-0/00000000000000000009.log'
    const { text } = await serve([dirname(file(name, ''))])
    expect([await text('/live/files'), await text('/live/files/0')]).toEqual([JSON.stringify([name]), ''])
  })

  it('serves standard input more than once', async () => {
    const input = [Buffer.from('piped')]
    const { text } = await serve(['-'], { read: () => Promise.resolve(input.pop()!) })
    expect([await text('/live/files/0'), await text('/live/files/0')]).toEqual(['piped', 'piped'])
  })

  it('refuses a missing token, the token of another run, and another origin', async () => {
    const env = { XDG_STATE_HOME: folder }
    const { token } = await serve([file('x.pcap')], { env })
    const { get } = await serve([file('x.pcap')], { env })
    for (const headers of [{ 'x-wirescope-secret': '' }, { 'x-wirescope-secret': token }, { origin: 'null' }])
      for (const path of ['/live/files', '/live/files/0']) expect((await get(path, headers)).status).toBe(403)
  })

  it('keeps the token off the command line of the browser', async () => {
    const opened: string[] = []
    const openUrl = (url: string) => Promise.resolve(opened.push(url) > 0)
    const { token } = await serve([file('x.pcap'), '--open'], { openUrl: openUrl })
    expect(opened).toEqual([expect.not.stringContaining(token)])
    const { headers } = await fetch(opened[0]!, { redirect: 'manual' })
    expect(headers.get('location')).toBe(`/?serve#secret=${token}`)
  })

  it.each([
    ['missing.pcap cannot be read: there is no such file', [join(folder, 'missing.pcap')]],
    ['empty.pcap is empty', [file('empty.pcap', '')]],
    ['has neither log segments nor captures', [disk.site]],
    ['--port', ['--port', '70000']],
  ])('does not start: %s', async (message, args) => {
    const { status, notes } = await runWith(['serve', ...args], '', disk)
    expect(status).toBe(2)
    expect(notes).toContain(message)
  })

  it('does not take another port when the chosen one is in use', async () => {
    const { url } = await serve([])
    const { status, notes } = await runWith(['serve', '--port', url.port], '', disk)
    expect(status).toBe(2)
    expect(notes).toContain(`port ${url.port} cannot be used for the page: the port is already in use`)
  })
})
