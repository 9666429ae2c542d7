/** Runs the manual's shell examples with the built CLI, and checks what the manual refers to. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { copyTree, listFolder } from '../../cli/process/folders.ts'
import { runWith } from '../../cli/testing/fake-io.ts'
import { listApis, listInputForms } from '../../codec/index.ts'
import packageJson from '../../package.json' with { type: 'json' }
import { HAS_SH } from '../../codec/testdata/shell.ts'

const DOCS = listFolder('docs', { recursive: true }).map((name) => join('docs', name))
const PAGES = [...listFolder('.'), ...DOCS].filter((path) => path.endsWith('.md'))

const read = (page: string): string => readFileSync(page, 'utf8')

/** The first group of each match. */
const findAll = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!)

const findInPages = (pattern: RegExp) =>
  PAGES.flatMap((page) => findAll(read(page), pattern).map((text) => ({ page, text })))

describe.runIf(HAS_SH)('console examples', () => {
  // A command starts at a prompt, and continues on the next line after a pipe.
  const examples = findInPages(/^```console\n(.*?)^```$/gms).flatMap(({ page, text }) =>
    [...text.matchAll(/^\$ ((?:.*\|\n)*.*)\n((?:(?!\$ ).*\n)*)/gm)].map(
      ([, command = '', output = '']) => [page, command, output] as const,
    ),
  )
  const collapseSpaces = (text: string): string => text.trim().replace(/\s+/g, ' ')

  let cwd = ''
  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'wirescope-'))
    await copyTree('public/captures/samples', cwd)
  })
  afterAll(() => rmSync(cwd, { recursive: true }))

  it.each(examples)('%s: %s', (_, command, output) => {
    const env = { PATH: process.env.PATH, NODE: process.execPath, CLI: resolve(packageJson.bin.wirescope) }
    const script = `wirescope() { "$NODE" "$CLI" "$@"; }\n${command}`
    const { status, stdout, stderr } = spawnSync('sh', ['-c', script], { cwd, env, encoding: 'utf8' })
    expect(status, stderr).toBe(0)
    const expected = output
      .split('...')
      .map(collapseSpaces)
      .map((text) => RegExp.escape(text))
      .join('.*')
    expect(collapseSpaces(stdout)).toMatch(new RegExp(`^${expected}$`))
  })
})

describe('examples that need a broker or keep running', () => {
  const commands = findInPages(/^```sh\n(.*?)^```$/gms).flatMap(({ text }) =>
    findAll(text, /(?:^|\| )wirescope ([^|>#\n]+)/gm),
  )
  it.each(commands)('wirescope %s has valid options', async (command) => {
    expect(await runWith([...command.trim().split(/ +/), '--help'])).toMatchObject({ status: 0, notes: '' })
  })
})

function linkResolves(link: string, page: string): boolean {
  const [path, anchor] = link.split('#')
  const target = path ? join(dirname(page), path) : page
  if (!existsSync(target)) return false
  const toAnchor = (heading: string): string =>
    heading
      .toLowerCase()
      .replace(/<[^>]*>|[^\w -]/g, '')
      .replaceAll(' ', '-')
  return (
    anchor === undefined ||
    findAll(read(target), /^#+ (.*)/gm)
      .map(toAnchor)
      .includes(anchor)
  )
}

it.each<[string, RegExp, (text: string, page: string) => boolean]>([
  ['link target', /\]\((?!https?:)([^)\s]+)\)/g, linkResolves],
  ['source path', /`((?:app|bench|cli|codec|docs|e2e|public|scripts)\/[\w./-]+)`/g, existsSync],
  ['npm script', /npm run (\w[\w:-]*)/g, (name) => name in packageJson.scripts],
  ['tarball', /wirescope-([\d.]+)\.tgz/g, (version) => version === packageJson.version],
])('every %s in the manual exists', (_, pattern, exists) => {
  const references = findInPages(pattern)
  expect(references).not.toEqual([])
  expect(references.filter(({ text, page }) => !exists(text, page))).toEqual([])
})

it.each(['README.md', 'docs/compatibility.md'])('%s has the number of APIs of the catalog', (page) => {
  expect(findAll(read(page), /(?:Kafka's|cover) (\d+) APIs/g)).toEqual([String(listApis().length)])
})

// By default tcpdump listens on the first network card, and misses a broker on the same machine.
it('names an interface wherever tcpdump captures, also in the help', async () => {
  const capture = /(tcpdump [^|`\n]*-w [^|`\n]*)/g
  const inHelp = findAll((await runWith(['frames', '--help'])).out, capture)
  expect(inHelp).not.toEqual([])
  const commands = [...inHelp, ...findInPages(capture).map(({ text }) => text)]
  expect(commands.filter((command) => !command.includes(' -i '))).toEqual([])
})

it('documents every command, every input form and this version', async () => {
  const commands = findAll((await runWith(['--help'])).out, /^ {2}(\w+) {2}/gm)
  expect(commands).toContain('decode')
  for (const command of commands) expect(read('docs/cli.md')).toContain(`[\`${command}\`]`)
  for (const { form } of listInputForms()) expect(read('docs/input-formats.md')).toContain(`\`${form}\``)
  expect(read('CHANGELOG.md')).toContain(`## ${packageJson.version}\n`)
})
