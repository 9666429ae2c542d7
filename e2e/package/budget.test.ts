/**
 * Checks the size of everything that an API page loads before it can be edited. e2e/site/first-paint.spec.ts proves that
 * the page needs no more.
 */
import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { filesNamedBy, initialScripts, pagePaths } from './site-files.ts'

/** An alarm, not a goal: raise it rather than load a part of the editor lazily. */
const BUDGET = 455_000

const gzipped = (content: string | Buffer): number => gzipSync(content).length

const sizes = new Map<string, number>()

/** The gzipped size of a script, computed once because all pages share their scripts. */
function sizeOf(file: string): number {
  const size = sizes.get(file) ?? gzipped(readFileSync(file))
  sizes.set(file, size)
  return size
}

it('starts every API page with at most 455 kB of scripts, gzipped', () => {
  const pages = pagePaths().filter((path) => path.startsWith('api/'))
  const starts = pages.map((page) => {
    const scripts = initialScripts(page).map((file) => ({ file, bytes: sizeOf(file) }))
    return { page, scripts, bytes: scripts.reduce((sum, { bytes }) => sum + bytes, 0) }
  })
  const [largest] = starts.sort((a, b) => b.bytes - a.bytes)
  const list = JSON.stringify(largest)
  console.log(`The largest start of an API page: ${list}`)
  expect(largest?.bytes, list).toBeLessThanOrEqual(BUDGET)
  // A smaller size would mean that the scripts were not found.
  expect(starts.at(-1)?.bytes).toBeGreaterThan(50_000)
})

it('downloads at most 737 kB for a first paste, without its fonts, and no capture page', () => {
  const scripts = initialScripts('decode/index.html')
  expect(scripts).toContainEqual(expect.stringContaining('paste-worker'))
  expect(scripts.filter((file) => readFileSync(file, 'utf8').includes('capture-panel'))).toEqual([])
  // The sheets that were joined into one are named too, but disabled.
  const sheets = filesNamedBy('decode/index.html').filter((file) => /(?:index|joined)-\w+\.css$/.test(file))
  expect(sheets).toHaveLength(2)
  const counted = ['dist/decode/index.html', ...scripts, ...sheets]
  expect(counted.reduce((sum, file) => sum + sizeOf(file), 0)).toBeLessThanOrEqual(737_000)
})

it('asks Chromium to compile the editor during its download', () => {
  const [largest] = initialScripts('api/Produce/index.html').sort((a, b) => sizeOf(b) - sizeOf(a))
  expect(readFileSync(largest!, 'utf8').split('\n', 1)).toEqual(['//# allFunctionsCalledOnLoad'])
})

it('has the codec once for the page and all workers', () => {
  const scripts = listFolder('dist/assets').filter((file) => file.endsWith('.js'))
  // The name of a field, from the catalog.
  expect(scripts.filter((file) => readFileSync(`dist/assets/${file}`, 'utf8').includes('CordonedLogDirs'))).toEqual([
    expect.stringMatching(/^codec-/),
  ])
})
