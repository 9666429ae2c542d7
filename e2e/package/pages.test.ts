/** Checks that the built site has a page for every API, which says everything without a script, and that each works from any folder of a server. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import {
  apiHelp,
  getMessage,
  hexEncode,
  listApis,
  loadDescriptions,
  SIDES,
  smallestFrame,
  type ApiInfo,
  type FieldSchema,
} from '../../codec/index.ts'
import { EXERCISE_PAGES } from '../../app/pages/exercises/exercises.ts'
import { formatGrammar } from '../../app/pages/reference/apis/grammar.ts'
import { apiReferenceHref, articleHref, REFERENCE } from '../../app/text/reference/articles.ts'
import { unitsOfKind } from '../../app/text/course.ts'
import { STORIES } from '../../app/text/stories.ts'
import { policyViolations } from '../../scripts/site/content-security-policy.ts'
import { SITE, filesNamedBy, initialScripts, pagePaths, readPage } from './site-files.ts'
import { crawlerFiles } from '../../scripts/site/static-pages.ts'

/** All pages with content, except the editors. */
const OTHER_PAGES = [
  ...['', 'learn/', 'decode/', 'compare/', 'releases/', 'manual/'],
  ...unitsOfKind('lesson', 'chapter').map(({ href }) => href),
  ...STORIES.flatMap(({ variants }) => variants.map(({ href }) => href)),
  ...REFERENCE.map(({ id }) => articleHref('reference', id)),
  ...listApis().map(({ name }) => apiReferenceHref(name)),
  ...EXERCISE_PAGES.map(({ id }) => articleHref('exercises', id)),
  ...listFolder('docs').flatMap((file) => (file.endsWith('.md') ? `manual/${file.slice(0, -3)}/` : [])),
]

const pageOf = ({ name }: ApiInfo): string => `api/${name}/index.html`
const referenceOf = ({ name }: ApiInfo): string => `${apiReferenceHref(name)}index.html`
/** What a reader sees of a part of a page. */
const textOf = (html: string): string =>
  html
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&quot;', '"')
    .replaceAll('&#x27;', "'")
    .replaceAll('&amp;', '&')
    .replaceAll(/\s+/g, ' ')

describe('the pages', () => {
  it('are the front page, one per API, lesson and article, one for unknown URLs, and one for offline use', () => {
    const apis = listFolder('codec/catalog/messages').flatMap((file) => /^(.*)Request\.json$/.exec(file)?.[1] ?? [])
    expect(apis).toContain('Fetch')
    const expected = [
      '404.html',
      'offline.html',
      ...[...OTHER_PAGES, ...apis.map((name) => `api/${name}/`)].map((path) => `${path}index.html`),
    ]
    expect(pagePaths().sort()).toEqual(expected.sort())
  })

  it('follow the Content-Security-Policy and use relative URLs', () => {
    for (const page of pagePaths()) expect(policyViolations(readPage(page)), page).toEqual([])
  })

  it('name the script of their route, and all that their scripts import', () => {
    for (const path of OTHER_PAGES) {
      const page = `${path}index.html`
      const named = filesNamedBy(page)
      expect(named, page).toContainEqual(expect.stringMatching(/-page-\w+\.js$/))
      expect(
        initialScripts(page).filter((file) => !named.includes(file)),
        page,
      ).toEqual([])
    }
  })

  it('link only to files and pages that exist', () => {
    for (const page of pagePaths().filter((path) => path !== '404.html')) {
      const files = filesNamedBy(page)
      expect(files.length, page).toBeGreaterThan(5)
      expect(
        files.filter((file) => !existsSync(file)),
        page,
      ).toEqual([])
    }
  })

  it('link only to entries of the reference and the manual that are in their HTML', () => {
    const links = new Set(
      pagePaths().flatMap((page) => readPage(page).match(/(?<=href=")(reference|manual)\/[^"#]*#[^"]+/g) ?? []),
    )
    expect(links).toContain('reference/types/#big-endian')
    const broken = [...links]
      .map((link) => link.split('#'))
      // After `1.` comes the input of a calculator, which is no entry.
      .filter(
        ([path, id]) =>
          !readPage(`${path!}index.html`).includes(id!.startsWith('1.') ? 'class="calculator' : ` id="${id!}"`),
      )
    expect(broken).toEqual([])
  })

  it('each have a title and a description of their own', () => {
    const pages = pagePaths().map(readPage)
    for (const pattern of [/<title>([^<]+)<\/title>/, /<meta name="description" content="([^"]+)"/]) {
      const texts = pages.map((html) => pattern.exec(html)?.[1])
      expect(texts).not.toContain(undefined)
      expect(new Set(texts).size).toBe(pages.length)
    }
  })

  it('have at most 25 kB each, except the error codes, gzipped', () => {
    // It has the causes of 138 errors, as text that a search engine or a browser without scripts can read.
    const budgetOf = (page: string): number => (page.startsWith('reference/errors/') ? 40_000 : 25_000)
    const sizes = pagePaths().map((page) => ({ page, bytes: gzipSync(readPage(page)).length }))
    expect(sizes.filter(({ page, bytes }) => bytes > budgetOf(page))).toEqual([])
  })
})

describe('the pages of every API say without a script', () => {
  it('which lessons help with it', () => {
    for (const api of listApis()) {
      const [, ...links] = [...readPage(referenceOf(api)).matchAll(/href="learn\/([^"/]*)/g)].map(
        ([, lesson]) => lesson,
      )
      expect(links.length, api.name).toBeGreaterThanOrEqual(3)
      const special = unitsOfKind('chapter')
        .filter(({ apis }) => apis!.includes(api.name))
        .map(({ id }) => id)
      expect(links, api.name).toEqual(expect.arrayContaining(special))
    }
  })

  it('every byte of the smallest request and response of its version', () => {
    for (const api of listApis()) {
      const html = readPage(pageOf(api))
      const version = Number(/<html [^>]*data-version="(\d+)"/.exec(html)?.[1])
      for (const side of ['request', 'response'] as const) {
        const pane = html.split('<section class="pane"').find((part) => part.includes(`data-side="${side}"`)) ?? ''
        const rows = [
          ...pane.matchAll(/<span class="bytes" role="gridcell">(.*?)<\/span>(?=<span class="(?:bytes|ascii)")/g),
        ]
        const shown = rows.map(([, row = '']) => textOf(row).replaceAll(' ', '')).join('')
        expect(shown, `${api.name} ${side}`).toBe(hexEncode(smallestFrame(api, side, version)))
      }
    }
  })

  it('every field of both messages, at whatever version it exists, with its type and meaning', async () => {
    const words = await loadDescriptions()
    for (const api of listApis())
      for (const side of SIDES) {
        const name = api[side]
        const rows = [...readPage(referenceOf(api)).matchAll(new RegExp(`<tr id="(${side}\\.[^"]+)".*?</tr>`, 'g'))]
        expect(new Set(rows.map(([, id]) => id)).size, name).toBe(rows.length)
        const check = (schemas: readonly FieldSchema[], above: readonly string[], around = api.versions): void => {
          for (const field of schemas) {
            const [lo, hi] = [Math.max(around.lo, field.versions!.lo), Math.min(around.hi, field.versions!.hi)]
            if (lo > hi) continue
            const path = [...above, field.name]
            const [row = '', id] = rows.shift() ?? []
            expect(id).toBe([side, ...path].join('.'))
            // A link to a KIP has tags around it.
            const expected = `${field.name}${field.type}${words.field(name, path) ?? '?'}v`
            expect(textOf(row).replaceAll(' ', '')).toContain(expected.replaceAll(' ', ''))
            expect(row).not.toMatch(/undefined|NaN/)
            const type = field.type.replaceAll('[]', '')
            const struct = getMessage(name).commonStructs.find((known) => known.name === type)
            check(field.fields ?? struct?.fields ?? [], path, { lo, hi })
          }
        }
        check(getMessage(name).fields, [])
        expect(rows, name).toEqual([])
      }
  })

  it('what it is for, who sends it, its errors and log messages, and the grammar of each version', async () => {
    const words = await loadDescriptions()
    for (const api of listApis()) {
      const text = textOf(readPage(referenceOf(api)).replaceAll(/<\/?a\b[^>]*>|<!-- -->/g, ''))
      const { summary = '?', about = '?' } = words.api(api.name)
      const { sentBy, errors, logs } = apiHelp(api.apiKey)
      for (const sentence of [
        summary,
        about,
        sentBy,
        ...errors.map(({ name }) => name),
        ...logs.map(({ text }) => text),
      ])
        expect(text, api.name).toContain(sentence.replaceAll(/\s+/g, ' '))
      for (let version = api.versions.lo; version <= api.versions.hi; version++)
        for (const side of SIDES) expect(text).toContain(formatGrammar(api, side, version).replaceAll(/\s+/g, ' '))
    }
  })
})

describe('for search engines and previews of links', () => {
  it.each(['LICENSE', 'NOTICE'])('the site includes %s', (file) => {
    expect(readFileSync(join(SITE, `${file}.txt`), 'utf8')).toBe(readFileSync(file, 'utf8'))
  })

  it('every title has the word Kafka', () => {
    const titles = pagePaths().map((page) => /<title>([^<]+)<\/title>/.exec(readPage(page))?.[1] ?? page)
    expect(titles.filter((title) => !title.includes('Kafka'))).toEqual([])
    expect(titles).toEqual(
      expect.arrayContaining([
        'Kafka Fetch request and response, byte by byte · Wirescope',
        'Kafka error codes · Wirescope',
        'Kafka KIPs · Wirescope',
        'What happens when a second consumer joins? Cooperative · Kafka step by step · Wirescope',
      ]),
    )
  })

  // static-pages.test.ts has the build with a URL.
  it.skipIf(process.env.SITE_URL)('a build without SITE_URL names no URL of the site', () => {
    expect(existsSync(join(SITE, 'sitemap.xml'))).toBe(false)
    expect(readFileSync(join(SITE, 'robots.txt'), 'utf8')).not.toContain('http')
    for (const page of pagePaths())
      expect(readPage(page).split('</head>')[0], page).not.toMatch(/https?:|og:url|og:image/)
  })

  it('the sitemap would name every page that has content', () => {
    const sitemap = crawlerFiles(pagePaths(), 'https://example.org/').get('sitemap.xml') ?? ''
    const named = [...sitemap.matchAll(/<loc>https:\/\/example.org\/([^<]*)<\/loc>/g)].map(([, path]) => path)
    expect(named.sort()).toEqual([...OTHER_PAGES, ...listApis().map(({ name }) => `api/${name}/`)].sort())
  })

  it('every page of an API names its own URL, and the picture for previews exists', () => {
    for (const api of listApis())
      expect(readPage(pageOf(api))).toContain(`<link rel="canonical" href="./api/${api.name}/" />`)
    expect(existsSync(join(SITE, 'social.png'))).toBe(true)
  })
})

describe('the style sheets', () => {
  it('load nothing from another host or from the root of their host', () => {
    const assets = join(SITE, 'assets')
    const sheets = listFolder(assets).filter((file) => file.endsWith('.css'))
    expect(sheets).not.toEqual([])
    for (const sheet of sheets) {
      const css = readFileSync(join(assets, sheet), 'utf8')
      expect(css, sheet).not.toMatch(/@import|url\(\s*["']?(?:https?:|\/)/i)
    }
  })

  it('find their fonts', () => {
    const style = readFileSync(
      filesNamedBy('index.html').find((file) => file.endsWith('.css'))!,
      'utf8',
    )
    const files = [...style.matchAll(/url\(["']?(?!data:)([^"')]+)/g)].map(([, file = '']) => file)
    expect(files.length).toBeGreaterThanOrEqual(2)
    for (const file of files) expect(existsSync(join(SITE, 'assets', file)), file).toBe(true)
  })
})
