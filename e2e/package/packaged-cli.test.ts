/** Tests the packaged CLI as a process in an empty folder, with only Node. */
import { execFileSync, execSync, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { isBuiltin } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { captureForm, encodeFrame, encodeRecords } from '../../codec/index.ts'
import { startCli } from '../support/start-cli.ts'
import packageJson from '../../package.json' with { type: 'json' }
import { HAS_SH, HAS_SIGNALS } from '../../codec/testdata/shell.ts'

const HELLO = '0000000f001200000000000100056 8656c6c6f'.replace(' ', '')

let folder = ''
let root = ''
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'wirescope-'))
  // On Windows, only a shell can start npm. A path in the environment needs no quotes.
  const env = { ...process.env, npm_config_pack_destination: folder }
  const output = execSync('npm pack --json --ignore-scripts', { encoding: 'utf8', env })
  // An array, or from npm 12 an object by package name.
  const { filename } = Object.values(JSON.parse(output) as Record<string, { filename: string }>)[0]!
  execFileSync('tar', ['-xzf', filename], { cwd: folder })
  root = join(folder, 'package')
})
afterAll(() => {
  // Windows keeps the working folder of a process until it has ended.
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
})

it("decodes a frame without loading Node's modules for TLS, HTTP, ciphers or child processes", () => {
  const report = 'data:text/javascript,process.on("exit",()=>console.error(process.moduleLoadList.join("\\n")))'
  const args = ['--import', report, join(root, packageJson.bin.wirescope), 'decode']
  const { stdout, stderr } = spawnSync(process.execPath, args, { input: HELLO, encoding: 'utf8' })
  expect(stdout).toContain('ApiVersions')
  const loaded = stderr.split('\n').map((line) => line.replace('NativeModule ', ''))
  expect(loaded).toContain('fs')
  expect(loaded.filter((name) => ['tls', 'http', 'crypto', 'dns/promises', 'child_process'].includes(name))).toEqual([])
})

it('reports an internal error with its stack, and without a line of source', () => {
  const sabotage = 'data:text/javascript,process.stdout.write=()=>null.broken'
  const args = ['--import', sabotage, join(root, packageJson.bin.wirescope), 'decode']
  const { status, stderr } = spawnSync(process.execPath, args, { input: HELLO, encoding: 'utf8' })
  expect(status).toBe(1)
  expect(stderr).toMatch(/^TypeError: .*broken.*\n +at /)
})

it('stops with one sentence on an older Node', () => {
  const asNode24 = "data:text/javascript,Object.defineProperty(process.versions,'node',{value:'24.9.0'})"
  const args = ['--import', asNode24, join(root, packageJson.bin.wirescope), 'decode']
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 1,
    stdout: '',
    stderr: 'Wirescope needs Node.js 26 or newer, and this is 24.9.0.\n',
  })
})

const manifest = () => JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Record<string, unknown>
const command = () => join(root, (manifest().bin as { wirescope: string }).wirescope)

/** Runs the packaged CLI outside this project, where it cannot find modules or settings. */
function wirescope(args: readonly string[], input: string | Uint8Array = '') {
  const env = { PATH: process.env.PATH }
  const { status, stdout, stderr } = spawnSync(process.execPath, [command(), ...args], { cwd: folder, input, env })
  return { status, out: stdout.toString('utf8'), bytes: stdout, notes: stderr.toString('utf8') }
}

describe('the package', () => {
  it('needs no other package', () => {
    for (const kind of ['dependencies', 'peerDependencies', 'optionalDependencies', 'bundledDependencies'])
      expect(manifest()[kind]).toBeUndefined()
  })

  it('has a command that imports only Node’s own modules and files of the package', () => {
    const files = ['lib', 'lib/cli'].flatMap((path) =>
      listFolder(join(root, path)).map((name) => join(root, path, name)),
    )
    for (const file of files.filter((name) => name.endsWith('.js'))) {
      const text = readFileSync(file, 'utf8')
      for (const [, specifier = ''] of text.matchAll(
        /(?:^|(?<=["'];))(?:import|export\b[^'";]*from)[^'";(]*["']([^'"]+)["']/gm,
      ))
        expect(
          specifier.startsWith('.') ? files.includes(join(file, '..', specifier)) : isBuiltin(specifier),
          `${file} imports ${specifier}`,
        ).toBe(true)
    }
  })

  it('is below its size alarm of 5 MB', () => {
    const [size] = listFolder(folder)
      .filter((name) => name.endsWith('.tgz'))
      .map((name) => statSync(join(folder, name)).size)
    expect(size).toBeLessThan(5_000_000)
  })

  it('has the library too, and its licence and README', () => {
    expect(listFolder(root)).toEqual(expect.arrayContaining(['LICENSE', 'NOTICE', 'README.md', 'lib']))
    expect(listFolder(join(root, 'lib'))).toEqual(expect.arrayContaining(['index.js', 'index.d.ts']))
  })
})

describe('the packaged tap', () => {
  const startExample = () =>
    startCli(['tap', '--example', '--format', 'jsonl'], {
      cli: command(),
      cwd: folder,
      env: { PATH: process.env.PATH },
    })

  it('shows recorded traffic in the terminal and to its page, without a cluster, and ends cleanly', async () => {
    const { child: tap, url: page } = await startExample()
    const [first] = (await once(tap.stdout, 'data')) as [Buffer]
    expect(JSON.parse(first.toString().split('\n')[0]!)).toMatchObject({ apiName: 'ApiVersions', complete: true })
    const secret = page.hash.slice('#secret='.length)
    const live = await fetch(new URL('/live/frames', page), { headers: { 'x-wirescope-secret': secret } })
    const { value } = await live.body!.getReader().read()
    expect(captureForm(value!)).toBe('pcapng')
    expect((await fetch(new URL('/live/frames', page))).status).toBe(403)
    const closed = once(tap, 'close')
    tap.kill('SIGINT')
    expect(await closed).toEqual(HAS_SIGNALS ? [0, null] : [null, 'SIGINT'])
  })

  it('serves all that its page loads, and no manifest, so that no browser keeps an old release', async () => {
    const { child: tap, url: page } = await startExample()
    try {
      const html = await (await fetch(page)).text()
      expect(html).toContain('<base href="/" />')
      expect(html).not.toContain('rel="manifest"')
      const files = [...html.matchAll(/\s(?:src|href)="\.\/([^"]+)"/g)].map(([, file = '']) => file)
      expect(files.length).toBeGreaterThan(4)
      for (const file of [...files, 'captures/samples/first-steps.pcap'])
        expect((await fetch(new URL(`/${file}`, page))).status, file).toBe(200)
      expect(await (await fetch(new URL('/api/Fetch/?v=3', page))).text()).toBe(html)
    } finally {
      tap.kill()
    }
  })
})

describe('the packaged CLI', () => {
  it('prints its version and its help', () => {
    expect(wirescope(['--version'])).toMatchObject({ status: 0, out: `${packageJson.version}\n` })
    expect(wirescope(['decode', '--help']).out).toContain('Examples:')
  })

  it('decodes standard input and files, text and raw bytes', () => {
    const bytes = Buffer.from(HELLO, 'hex')
    writeFileSync(join(folder, 'frame.bin'), bytes)
    writeFileSync(join(folder, 'frame.txt'), `body: ${JSON.stringify(bytes.toString('base64'))}\n`)
    const expected = { status: 0, notes: '' }
    const tree = wirescope(['decode'], HELLO)
    expect(tree).toMatchObject(expected)
    expect(tree.out).toContain('client_id nullable_string = "hello"')
    expect(tree.out).not.toContain('\u001b')
    expect(wirescope(['decode', '-'], bytes)).toMatchObject({ ...expected, out: tree.out })
    expect(wirescope(['decode', 'frame.bin'])).toMatchObject({ ...expected, out: tree.out })
    const { frames } = JSON.parse(wirescope(['decode', 'frame.bin', '--format', 'json']).out) as { frames: unknown[] }
    expect(frames).toMatchObject(
      [{ apiName: 'ApiVersions', hex: HELLO, nodes: [{ space: 0, start: 0, end: 19 }] }].map(({ apiName, hex }) => ({
        apiName,
        hex,
      })),
    )
  })

  it('opens records of every codec without other packages', async () => {
    const value = new TextEncoder().encode('a value, a value, a value')
    for (const attributes of [1, 2, 3, 4]) {
      const records = await encodeRecords([{ attributes, records: [{ key: null, value }] }])
      const partitionData = [{ index: 0, records }]
      const body = { transactionalId: null, acks: 1, timeoutMs: 1, topicData: [{ name: 't', partitionData }] }
      const frame = encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
      const { status, out } = wirescope(['decode', '--format', 'jsonl'], frame)
      expect(status).toBe(0)
      expect((JSON.parse(out) as { nodes: unknown[] }).nodes).toContainEqual(
        expect.objectContaining({ space: 1, value: Buffer.from(value).toString('hex') }),
      )
    }
  })

  it('ends with 1 for broken bytes, and with 2 for wrong usage', () => {
    expect(wirescope(['decode'], `00000013${HELLO.slice(8)}`)).toMatchObject({ status: 1, notes: '' })
    expect(wirescope(['decode'], '00 0g')).toMatchObject({ status: 1, out: '' })
    expect(wirescope(['decode', 'nothing-here.bin'])).toMatchObject({ status: 2, out: '' })
    expect(wirescope(['decode', '--bogus'])).toMatchObject({ status: 2, out: '' })
    expect(wirescope([])).toMatchObject({ status: 2, out: '' })
  })

  it('encodes what it decoded to the same bytes', () => {
    const { out } = wirescope(['decode', '--format', 'json'], HELLO)
    expect(wirescope(['encode', '--to', 'raw'], out).bytes.toString('hex')).toBe(HELLO)
    expect(wirescope(['encode', '--to', 'c'], out).out).toContain('unsigned char')
  })

  it('compares versions and prints schemas', () => {
    expect(wirescope(['diff', 'Fetch', '11', '12']).out).toContain('becomes flexible')
    expect(JSON.parse(wirescope(['schema', 'FetchRequest']).out)).toMatchObject({ name: 'FetchRequest' })
  })

  it.runIf(HAS_SH)('ends without a message when its reader goes away', () => {
    const script = `"${process.execPath}" "${command()}" decode --format json | head -c 10`
    const { stdout, stderr } = spawnSync('sh', ['-c', script], { input: HELLO.repeat(3000), cwd: folder })
    expect([stdout.toString(), stderr.toString()]).toEqual(['{\n  "form"', ''])
  })
})
