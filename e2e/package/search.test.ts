/** The search, with the index of the built site's text. */
import { readFileSync } from 'node:fs'
import { beforeAll, expect, it } from 'vitest'
import { searchAll } from '../../app/features/search/search-all.ts'
import { findBytes } from '../../app/features/search/search-bytes.ts'
import { loadSearchIndex, type SearchIndex } from '../../app/features/search/search-index.ts'
import type { SearchMatch } from '../../app/features/search/search-match.ts'
import { createTextSearch } from '../../app/features/search/search-text.ts'
import { listStems, readTextIndex } from '../../app/features/search/text-index.ts'
import { UNITS } from '../../app/text/course.ts'
import { listFolder } from '../../cli/process/folders.ts'
import { queries } from './search-queries.json' with { type: 'json' }
import { heldOut, tuned } from './search-questions.json' with { type: 'json' }
import { initialScripts, pagePaths, readPage, SITE } from './site-files.ts'

const nameIndex = (page: string) => /<meta name="search-text" content="([^"]+)"/.exec(readPage(page))?.[1]
const json = readFileSync(`${SITE}/${nameIndex('index.html')!}`, 'utf8')
const { sections } = readTextIndex(json)

const text = createTextSearch(json)

let names: SearchIndex
let index: SearchIndex
beforeAll(async () => {
  names = await loadSearchIndex()
  index = { ...names, text, findBytes }
})

const listHrefs = (query: string) => searchAll(query, index).map(({ href }) => href)

function isAt({ kind, name, href }: SearchMatch, place: string) {
  if (place.startsWith('name:')) return place === `name:${name}`
  if (place.startsWith('says:')) return kind === 'message'
  const [page = '', field] = place.split(/\*?\/?@/)
  if (field !== undefined) return href.startsWith(page) && (/at=([^&]*)/.exec(href)?.[1] ?? '').endsWith(field)
  return place.includes('#') || place === 'learn/' ? href === place.replace(/#$/, '') : href.startsWith(place)
}

it.each([
  ['queries', queries, 0.7, 0.8],
  ['questions that the ranking was tuned on', tuned, 0.7, 0.9],
  ['held-out questions', heldOut, 0.7, 0.9],
])('puts the answer to most %s first, and to more among the first three', (_, set, firstShare, topShare) => {
  const ranks = Object.entries<string[]>(set).map(([query, places]) => {
    return { query, rank: searchAll(query, index).findIndex((match) => places.some((place) => isAt(match, place))) }
  })
  for (const [count, share] of [
    [1, firstShare],
    [3, topShare],
  ] as const) {
    const missed = ranks.filter(({ rank }) => rank < 0 || rank >= count).map(({ query }) => query)
    console.log(`Among the first ${count}: ${ranks.length - missed.length} of ${ranks.length}`)
    expect(1 - missed.length / ranks.length, missed.join('\n')).toBeGreaterThanOrEqual(share)
  }
})

it.each([
  ['export records', 'manual/records/#export-records'],
  ['request_api_key', 'reference/headers/#request'],
  ['big endian', 'reference/types/#big-endian'],
  ['which partition does this key go to', 'reference/partitioner/'],
  ['KIP-534', 'reference/record-batch/#attributes'],
  ['keylog', 'manual/tls/'],
  ['pcap', 'manual/input-formats/'],
  ['how big is a record', 'reference/record-batch/#record'],
  ['xerial', 'reference/record-batch/#snappy'],
  ['why is array length 2 for one element', 'reference/types/#compact-length'],
  ['what is a segment', 'reference/glossary/#segment'],
  ['kafkajs', 'manual/get-the-bytes/#kafkajs'],
  ['why do messages arrive twice', 'learn/retry/'],
  ['my consumer is stuck', 'learn/lag/'],
  ['unknwon_topic', 'reference/errors/#UNKNOWN_TOPIC_OR_PARTITION'],
  ['error codes', 'reference/errors/#'],
  ['hot partition', 'manual/findings/'],
  ['how does compaction change offsets', 'reference/glossary/#compaction'],
  ['which versions does kafka 3.9 support', 'releases/'],
  ['share groups', 'learn/share-group/'],
  ['tcpdump command', 'manual/get-the-bytes/'],
  ['api key 18', 'api/ApiVersions/'],
  ['error 27?', 'reference/errors/#REBALANCE_IN_PROGRESS'],
  ['what is api key 18', 'api/ApiVersions/'],
  ['what does MaxWaitMs mean', 'api/*@MaxWaitMs'],
  ['which offset does a new consumer start from?', 'learn/lag/'],
  ['what is snapshot_id for?', 'api/*@SnapshotId'],
])('finds for %s first: %s', (query, place) => {
  const first = searchAll(query, index)[0]!
  expect(isAt(first, place), first.href).toBe(true)
})

it.each([
  ['header v2', 3, /^reference\/headers\/#request$/],
  ['My record has key 3, which partition gets it?', 3, /^reference\/partitioner\//],
  ['How does a client find out which brokers exist?', 3, /^learn\/bootstrap\//],
  ['Can I read traffic that is encrypted?', 3, /^manual\/tls\//],
  ['I have 3 brokers and 2 are down, can I still write?', 3, /^learn\/replication\//],
  ['How do I print an exercise for my students?', 3, /^manual\/site\/#worksheets$/],
  ['keyLength', 2, /^reference\/record-batch\/#record$/],
  ['advertised.listeners', 5, /^learn\/bootstrap\//],
])('lists for %s among the first %i: %s', (query, count, href) => {
  expect(listHrefs(query).slice(0, count)).toContainEqual(expect.stringMatching(href))
})

it.each(['What is KIP-9999?', 'kip 9999', 'KIP-5340'])('lists no other KIP for %s', (query) => {
  expect(listHrefs(query)).toEqual([])
})

it('never puts the text before a match that leads without it, so Enter need not wait', () => {
  const leading = Object.keys(queries).flatMap((query) => {
    const [first] = searchAll(query, names)
    return first?.isBeforeText ? [[query, first.href] as const] : []
  })
  expect(leading.length).toBeGreaterThan(20)
  expect(leading.map(([query]) => [query, listHrefs(query)[0]])).toEqual(leading)
})

it('gives each match in the text a short excerpt of its section, with the matching words marked', () => {
  const matches = Object.keys(queries).flatMap((query) => text.find(query))
  for (const { href, excerpt = [] } of matches) {
    const shown = excerpt.join('').replace(/^…\s|\s…$/g, '')
    expect(shown.length, href).toBeGreaterThan(0)
    expect(shown.length, href).toBeLessThanOrEqual(110)
    expect(sections.find((section) => section.href === href)!.text.replaceAll('\n', ' ')).toContain(shown)
  }
  for (const word of ['xerial', 'tcpdump', 'overhead', 'fenced'])
    expect(listStems(text.find(word)[0]!.excerpt![1]!)).toContain(listStems(word)[0])
})

it.each(['zzzz', 'the of', '<>"', '…', 'x'.repeat(100_000)].map((query) => [query.slice(0, 9), query] as const))(
  'finds no text for %s',
  (_, query) => expect(text.find(query)).toEqual([]),
)

it('has each section once, with a title, at an anchor that its page has once', () => {
  expect(new Set(sections.map(({ href }) => href)).size).toBe(sections.length)
  const pages = new Map(pagePaths().map((path) => [path, readPage(path)]))
  const wrong = sections.filter(({ href, title }) => {
    const [path = '', id] = href.split('#')
    return title === '' || (id !== undefined && pages.get(`${path}index.html`)!.split(` id="${id}"`).length !== 2)
  })
  expect(wrong.map(({ href }) => href)).toEqual([])
})

it('keeps apart what the page shows apart, such as bytes and their value', () => {
  const textAt = (href: string) => sections.find((section) => section.href === href)!.text
  expect(textAt('reference/record-batch/#record-header')).toContain('0c 6 ·')
  expect(textAt('reference/record-batch/#record-header')).toContain('63 65 "source"')
  expect(textAt('manual/get-the-bytes/#any-client')).toContain('with wirescope summary kafka.pcap:')
  expect(sections.filter((section) => /\p{Private_Use}/u.test(section.text))).toEqual([])
})

it('has the text of each unit of the course and each page of the manual', () => {
  const manual = listFolder('docs').flatMap((file) => (file.endsWith('.md') ? `manual/${file.slice(0, -3)}/` : []))
  const paths = new Set(sections.map(({ href }) => href.split('#')[0]))
  expect([...UNITS.map(({ href }) => href), ...manual].filter((path) => !paths.has(path))).toEqual([])
})

it('is named by every page, and its code is in no first script', () => {
  expect(new Set(pagePaths().map(nameIndex)).size).toBe(1)
  const scripts = initialScripts('api/Produce/index.html')
  expect(scripts.filter((file) => readFileSync(file, 'utf8').includes('MiniSearch'))).toEqual([])
})
