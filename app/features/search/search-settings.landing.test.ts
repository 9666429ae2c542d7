import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import { SETTING_NAMES } from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { listDescribedSettings } from '../../text/reference/settings.ts'
import { searchAll } from './search-all.ts'
import { loadIndex, type SearchIndex } from './search-index.ts'

let index: SearchIndex
beforeAll(async () => void (index = await loadIndex()))

const listHrefs = (query: string): string[] => searchAll(query, index).map(({ href }) => href)
const NAMES = listDescribedSettings().map(({ name }) => name)

/** All dotted words in what the site can show: its sources without comments, the catalog and the manual. */
function listDottedWords(): Set<string> {
  const files = ['app', 'codec', 'docs']
    .flatMap((folder) => listFolder(folder, { recursive: true }).map((file) => `${folder}/${file}`))
    .filter(
      (path) => /\.(?:tsx?|json|md)$/.test(path) && !/\.test\.|testdata|generated|internals|broker-configs/.test(path),
    )
  const texts = [...files, 'README.md'].map((path) =>
    readFileSync(path, 'utf8').replace(/^\s*(?:\/\/|\/\*| \*).*/gm, ''),
  )
  return new Set(texts.flatMap((text) => text.match(/(?<![\w./-])[a-z]+(?:\.[a-z]+)+(?![\w(/-]|\.\w)/g) ?? []))
}

it('every setting that a text names has an entry in app/text/reference/settings.ts', () => {
  const ofKafka = new Set(readFileSync('codec/testdata/vectors/setting-names.txt', 'utf8').split('\n'))
  // The list has only the configs of Apache Kafka. Those of other clients are known by their form.
  const isSetting = (word: string): boolean => ofKafka.has(word) || /\..+\.(?:ms|enable|location)$/.test(word)
  const named = [...listDottedWords()].filter(isSetting)
  expect(named).toEqual(expect.arrayContaining(['min.insync.replicas', 'fetch.wait.max.ms', 'ssl.client.auth']))
  expect(named.filter((name) => !NAMES.includes(name))).toEqual([])
})

it('finds each setting, and first if its name has a dot', () => {
  expect(new Set(NAMES).size).toBe(NAMES.length)
  for (const name of sweep(NAMES)) {
    const hrefs = listHrefs(name)
    expect(name.includes('.') ? hrefs.slice(0, 1) : hrefs, name).toContain(`reference/settings/#${name}`)
  }
})

it('finds each setting by the names that findings give it for other clients', () => {
  for (const [, java, ...others] of sweep(Object.values(SETTING_NAMES)))
    for (const other of others)
      if (java !== null && other !== null)
        expect.soft(listHrefs(other.split(' ').at(-1)!), other).toContain(`reference/settings/#${java}`)
})

it.each([
  'min.insync.replicas=2',
  'KAFKA_MIN_INSYNC_REPLICAS',
  'min insync replicas',
  'min.insync',
  'insync.replicas',
  'min.isr',
])('finds min.insync.replicas first for %s', (query) => {
  expect(listHrefs(query)[0]).toBe('reference/settings/#min.insync.replicas')
})
