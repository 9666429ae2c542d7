/** Finds in the sources what works on Linux, but not on macOS, on Windows or in an unusual path. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'

/** These name what the rules forbid, or are what the rules advise. */
const EXEMPT = /node_modules|portable\.test|caret-keys|scroll-hold|^cli\/process\/folders\.ts/

const SOURCES = ['app', 'bench', 'cli', 'codec', 'e2e', 'scripts']
  .flatMap((folder) => listFolder(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((path) => /\.(?:tsx?|mjs)$/.test(path) && !EXEMPT.test(path))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }))

describe.each([
  {
    rule: 'shortcuts use ControlOrMeta, because macOS has Command',
    fault: /['`+]Control[+']/,
    wrong: "press('Control+v')",
    right: "press('ControlOrMeta+v')",
  },
  {
    rule: 'the caret of a text field is moved with e2e/support/caret-keys.ts',
    fault: /(?:box(?:\(page\))?|'textbox'\))\.press\('(?:\w+\+)*(?:Home|End)'/,
    wrong: "box(page).press('Shift+End')",
    right: "getByRole('tree').press('End')",
  },
  {
    rule: 'a shell gets one command line, because Node joins arguments without quotes',
    fault: /shell: process\.platform|\], \{[^}]*shell: true/,
    wrong: "spawn('npm', ['pack', folder], { shell: true })",
    right: "spawn('npm pack', { cwd, shell: true })",
  },
  {
    rule: 'a test of the status after a signal allows for Windows, which kills the process',
    fault: /^(?![^]*HAS_SIGNALS)[^]*\.kill\('SIG(?:INT|TERM)'\)\s+expect\(/,
    wrong: "child.kill('SIGINT')\nexpect(await exit)",
    right: "child.kill('SIGINT')\nif (HAS_SIGNALS) expect(await exit)",
  },
  {
    rule: 'a glob excludes by a relative path, because ** does not match in a checkout whose path has parentheses',
    fault: /['"`]!\*\*/,
    wrong: "glob(['./*.ts', '!**/*.test.ts'])",
    right: "glob(['./*.ts', '!./*.test.ts'])",
  },
  {
    rule: 'paths and URLs are converted with node:url, because of drive letters and percent signs',
    fault: /import\.meta\.url\)\.pathname|file:\/\/\$\{|\bimport\((?:join|resolve)\(/,
    wrong: "new URL('a', import.meta.url).pathname",
    right: "fileURLToPath(new URL('a', import.meta.url))",
  },
  {
    rule: 'folders are listed and copied with cli/process/folders.ts, which leaves out files such as .DS_Store',
    fault: /\b(?:readdir|opendir|cp)(?:Sync)?\(/,
    wrong: 'readdirSync(folder)',
    right: 'listFolder(folder)',
  },
])('$rule', ({ fault, wrong, right }) => {
  it('is kept by every file', () => {
    expect([fault.test(wrong), fault.test(right)]).toEqual([true, false])
    expect(SOURCES.length).toBeGreaterThan(100)
    expect(SOURCES.filter(({ text }) => fault.test(text)).map(({ path }) => path)).toEqual([])
  })
})
