/** A browser drops a declaration that it does not know, without a word. This asks each about all of ours. */
import { readFileSync } from 'node:fs'
import { chromium } from '@playwright/test'
import { parse } from 'postcss'
import { expect, onTestFinished, test } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { findBrowser } from '../support/find-browser.mjs'
import { Launcher } from './launch.ts'
import { Page } from './page.ts'

/** The declarations that a browser may reject. */
const FALLBACKS: readonly RegExp[] = [
  // Each is meant for one engine.
  /(^|: )-(webkit|moz)-/,
  // These also stand with a prefix.
  /^(user-select|text-size-adjust):/,
  // WebKit has neither forced colours nor scroll anchoring to turn off.
  /^(forced-color-adjust|overflow-anchor): none$/,
  // Refinements, without which the browser's default serves.
  /^(field-sizing: content|text-wrap: pretty|scrollbar-color:)/,
]

type Declaration = readonly [property: string, value: string]

/** From the build, because the minifier merges longhands and adds prefixes. */
function readDeclarations(): Declaration[] {
  const found = new Map<string, Declaration>()
  for (const file of listFolder('dist/assets').filter((name) => name.endsWith('.css')))
    parse(readFileSync(`dist/assets/${file}`, 'utf8')).walkDecls(({ prop, value, parent }) => {
      // What @font-face and @page hold are descriptors, which `CSS.supports` does not know.
      if (parent?.type === 'rule') found.set(`${prop}: ${value}`, [prop, value])
    })
  return [...found.values()]
}

const DECLARATIONS = readDeclarations()

/** The variables that scripts set, with a value of their type. */
const SCRIPT_VARIABLES: Readonly<Record<string, string>> = {
  '--anchor-left': '1px',
  '--aside-zoom': '1',
  '--diagram-zoom': '1',
  '--notes': '1',
  '--offset-letters': '1',
  '--radix-dropdown-menu-content-available-height': '1px',
  '--rows': '1',
  '--slide-zoom': '1',
  '--w': '1px',
  '--line-indent': '1',
  '--band-width': '1',
}

/** Each splitter sets a length. An unknown variable gives its name, which no browser accepts. */
const getScriptValue = (name: string): string =>
  name.startsWith('--split-') ? '1px' : (SCRIPT_VARIABLES[name] ?? name)

/** The index behind the parenthesis that closes the first one from `start` on. */
function findCallEnd(text: string, start: number): number {
  let at = text.indexOf('(', start) + 1
  for (let depth = 1; depth > 0; at++) depth += Number(text[at] === '(') - Number(text[at] === ')')
  return at
}

/** Any value with `var()` parses, and is dropped only later. So each variable gets a value that our sheets give it. */
function substitute(value: string): string {
  const start = value.indexOf('var(')
  if (start < 0) return value
  const end = findCallEnd(value, start)
  const [, name = '', fallback] = /^var\(([\w-]+)(?:,(.*))?\)$/s.exec(value.slice(start, end))!
  const defined = DECLARATIONS.find(([property]) => property === name)?.[1]
  const own = defined === 'initial' ? undefined : defined
  return substitute(`${value.slice(0, start)} ${own ?? fallback ?? getScriptValue(name)} ${value.slice(end)}`)
}

const listRejected = (declarations: Declaration[]): string[] =>
  declarations.filter(([property, value]) => !CSS.supports(property, value)).map((one) => one.join(': '))

async function askBrowser(name: 'Chromium' | 'Firefox' | 'WebKit', declarations: Declaration[]): Promise<string[]> {
  if (name !== 'Chromium') {
    const launcher = new Launcher()
    onTestFinished(() => launcher.close())
    return new Page(await launcher.start(name)).evaluate(listRejected, declarations)
  }
  const found = findBrowser()
  if ('problem' in found) throw new Error(found.problem)
  const browser = await chromium.launch({ executablePath: found.executablePath })
  onTestFinished(() => browser.close())
  return (await browser.newPage()).evaluate(listRejected, declarations)
}

test.each(['Chromium', 'Firefox', 'WebKit'] as const)(
  '%s accepts every declaration of our style sheets',
  async (name) => {
    const ours = DECLARATIONS.filter(([property]) => !property.startsWith('--'))
    expect(ours.length).toBeGreaterThan(1000)
    // A colour as a width shows that the check sees through variables.
    const asked = [...ours, ['width', 'var(--rule2)'] as const]
    const rejected = await askBrowser(
      name,
      asked.map(([property, value]) => [property, substitute(value)]),
    )
    expect(rejected.pop()).toMatch(/^width: .*#/)
    expect(rejected.filter((one) => !FALLBACKS.some((fallback) => fallback.test(one)))).toEqual([])
  },
)
