/** Installs the package outside the checkout as users do, then uses its CLI, library, types and site. */
import { execFile, spawn } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { buffer } from 'node:stream/consumers'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { publint } from 'publint'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { sweep } from '../../codec/testdata/levels.ts'
import { copyTree, listFolder } from '../../cli/process/folders.ts'
import { API, decodeFrame, encodeFrame, encodeRecords, valueOf } from '../../codec/index.ts'
import { startCli } from '../support/start-cli.ts'
import { testEveryCommand } from './every-command.ts'
import packageJson from '../../package.json' with { type: 'json' }
import { listEscapes } from './programs.ts'

const TIMEOUT_MS = 900_000
/** With room for npm's own notices. */
const MAX_INSTALL_LINES = 25
const CAPTURE = resolve('public/captures/samples/first-steps.pcap')
const TSC = resolve('node_modules/typescript/bin/tsc')
const ENTRIES = Object.keys(packageJson.exports)
  .filter((path) => path !== './package.json')
  .map((path) => path.replace('.', 'wirescope'))
const PROGRAM = `import { encodeFrame } from 'wirescope'
${ENTRIES.map((entry, i) => `export * as entry${i} from '${entry}'`).join('\n')}
const header = { correlationId: 1, clientId: 'hello' }
console.log(String(encodeFrame({ side: 'request', apiKey: 18, version: 0, header, body: {} }).length))
`

const root = mkdtempSync(join(tmpdir(), 'wirescope-install-'))
afterAll(() => rmSync(root, { recursive: true, force: true }))
const newFolder = (): string => mkdtempSync(join(root, 'folder-'))

const env = {
  // In a Git hook, these variables would point the snapshot's commands at the checkout.
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_'))),
  // Without the checkout's tools, which `npm run` adds.
  PATH: process.env.PATH?.split(delimiter)
    .filter((folder) => !folder.endsWith('.bin'))
    .join(delimiter),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_loglevel: 'warn',
}

async function run(cwd: string, program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 1 << 26 })).stdout.trim()
}

/** A new repository with the working tree's files, including uncommitted changes. */
async function snapshot(): Promise<string> {
  const folder = newFolder()
  await run(folder, 'git', 'init')
  // Listed through the new repository, so that the sources need not be in one.
  const files = await run('.', 'git', `--git-dir=${folder}/.git`, 'ls-files', '-z', '--others', '--exclude-standard')
  for (const file of files.split('\0').filter(existsSync)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true })
    copyFileSync(file, join(folder, file))
  }
  await run(folder, 'git', 'add', '.')
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org']
  await run(folder, 'git', ...author, 'commit', '--no-gpg-sign', '--no-verify', '-m', 'Snapshot')
  return folder
}

async function pack(checkout: string, ...options: string[]): Promise<string> {
  const folder = newFolder()
  await run(checkout, 'npm', 'pack', '--pack-destination', folder, ...options)
  return join(folder, `wirescope-${packageJson.version}.tgz`)
}

async function packFreshClone(): Promise<string> {
  const clone = await snapshot()
  const { stdout, stderr } = await promisify(execFile)('npm', ['ci', '--engine-strict'], { cwd: clone, env })
  expect(`${stdout}${stderr}`.split('\n').length, `${stdout}${stderr}`).toBeLessThan(MAX_INSTALL_LINES)
  return pack(clone)
}

/** The last two install the build tools from the registry and build again, so only `--all` has them. */
const SOURCES = [
  { name: 'a tarball of this build', prepare: () => pack('.', '--ignore-scripts') },
  { name: '`npm ci && npm pack` in a fresh clone', prepare: packFreshClone },
  { name: 'a git URL', prepare: async () => `git+${pathToFileURL(await snapshot()).href}` },
]

for (const { name, prepare } of sweep(SOURCES))
  describe(`installed from ${name}`, () => {
    const project = newFolder()
    const cli = join(project, 'node_modules/.bin/wirescope')
    beforeAll(async () => {
      writeFileSync(join(project, 'package.json'), '{ "type": "module" }')
      await run(project, 'npm', 'install', '--allow-git=root', await prepare())
    }, TIMEOUT_MS)

    it('is one package, which passes publint', async () => {
      expect(listFolder(join(project, 'node_modules')).filter((file) => !file.startsWith('.'))).toEqual(['wirescope'])
      const { messages } = await publint({ pkgDir: join(project, 'node_modules/wirescope'), pack: false })
      expect(messages).toEqual([])
    })

    it('decodes a real capture', async () => {
      expect(await run(project, cli, 'frames', CAPTURE)).toMatch(/ApiVersions.*Produce.*Fetch/s)
    })

    testEveryCommand(join(project, 'node_modules/wirescope/lib/cli/wirescope.js'))

    it('has a library with types at every entry', async () => {
      for (const file of ['main.js', 'main.ts']) writeFileSync(join(project, file), PROGRAM)
      expect(await run(project, process.execPath, 'main.js')).toBe('19')
      const options = ['--strict', '--noEmit', '--skipDefaultLibCheck', '--module', 'nodenext']
      expect(await run(project, TSC, ...options, 'main.ts')).toBe('')
    })

    describe('the examples in TypeScript', () => {
      const EXAMPLES = ['list-produced', 'committed-offsets']
      let errors = ''
      beforeAll(async () => {
        for (const example of EXAMPLES) await copyTree(`examples/${example}.ts`, join(project, `${example}.ts`))
        const strict = ['--strict', '--noUncheckedIndexedAccess', '--verbatimModuleSyntax', '--module', 'nodenext']
        const node = ['--target', 'es2022', '--types', 'node', '--typeRoots', resolve('node_modules/@types')]
        const files = EXAMPLES.map((example) => `${example}.ts`)
        errors = await run(project, TSC, ...strict, ...node, '--skipLibCheck', ...files).catch(
          (error: unknown) => (error as { stdout: string }).stdout,
        )
      }, TIMEOUT_MS)

      it("compile, each with one cast to a message's type and no other", () => {
        expect(errors).toBe('')
        expect(EXAMPLES.map((example) => listEscapes(readFileSync(`examples/${example}.ts`, 'utf8')))).toEqual([
          ['as ProduceRequest'],
          ['as OffsetCommitRequest'],
        ])
      })

      it('list the records of Produce requests, and respond', async () => {
        const broker = spawn(process.execPath, ['list-produced.js', '0'], { cwd: project })
        onTestFinished(() => void broker.kill())
        const lines = createInterface(broker.stdout)[Symbol.asyncIterator]()
        const nextLine = async (): Promise<string> => String((await lines.next()).value)
        const port = Number((await nextLine()).split(':')[1])
        const topicId = '3Rprz7eSSfWZMA2bdIxRZg'
        for (const [version, attributes, topic, line] of [
          [3, 0, { name: 'orders' }, 'orders-1 0 null paid'],
          [9, 1, { name: 'orders' }, 'orders-1 1 null paid'],
          [13, 4, { topicId }, `${topicId}-1 0 null paid`],
        ] as const) {
          const records = await encodeRecords([{ attributes, records: [{ key: null, value: Buffer.from('paid') }] }])
          const body = { acks: 1, topicData: [{ ...topic, partitionData: [{ index: 1, records }] }] }
          const api = { apiKey: API.Produce, version }
          const request = encodeFrame({ ...api, side: 'request', header: { correlationId: version }, body })
          const response = await buffer(connect(port, '127.0.0.1').end(request))
          expect(await nextLine()).toBe(line)
          expect(valueOf(decodeFrame(response, { ...api, side: 'response' }))).toMatchObject({
            header: { correlationId: version },
            body: { responses: [{ ...topic, partitionResponses: [{ baseOffset: BigInt(line.split(' ')[1]!) }] }] },
          })
        }
      })

      it('print the committed offsets of a capture, and pass over a login', async () => {
        const print = (file: string) => run(project, process.execPath, 'committed-offsets.js', file)
        expect(await print(CAPTURE)).toBe('shipping orders-0 3 ok')
        expect(await print(resolve('public/captures/stories/sasl-plain.pcap.gz'))).toBe('')
      })
    })

    it('exports its package.json', async () => {
      const version = await run(project, process.execPath, '--print', "require('wirescope/package.json').version")
      expect(version).toBe(packageJson.version)
    })

    it('serves the site and a capture', async () => {
      const { child, url } = await startCli(['serve', CAPTURE], { cli, cwd: project })
      onTestFinished(() => void child.kill())
      const headers = { 'x-wirescope-secret': url.hash.slice('#secret='.length) }
      const get = (path: string) => fetch(new URL(path, url), { headers })
      const html = await (await get('/')).text()
      const assets = [...html.matchAll(/\s(?:src|href)="\.(\/[^"]+)"/g)].map(([, path = '']) => path)
      expect(assets).toContainEqual(expect.stringMatching(/^\/assets\/.*\.js$/))
      for (const path of assets) expect((await get(path)).status, path).toBe(200)
      expect(Buffer.from(await (await get('/live/files/0')).arrayBuffer())).toEqual(readFileSync(CAPTURE))
    })
  })

it('fails to pack without the build tools, and names the remedy', async () => {
  const clone = newFolder()
  for (const file of ['package.json', 'scripts/build.mjs', 'cli/process/folders.ts', 'cli/process/node-version.mjs'])
    await copyTree(file, join(clone, file))
  await expect(pack(clone)).rejects.toThrow(/Wirescope cannot be built.*npm ci/)
})

it.each(['package-lock.json', 'bench/package-lock.json'])('%s names no registry', (file) => {
  expect(readFileSync(file, 'utf8').match(/"resolved":.*/g)).toBeNull()
})
