/** Turns the README and `docs/*.md` into pages of the site: importing `cli.md?manual` gives its title and HTML. */
import { readFileSync } from 'node:fs'
import { basename, dirname, join, posix } from 'node:path'
import { Marked, type Token } from 'marked'
import { gfmHeadingId } from 'marked-gfm-heading-id'
import type { Plugin } from 'vite'
import { kipHref } from '../../app/text/kip-links.tsx'
import { articleHref } from '../../app/text/reference/articles.ts'
import { listFolder } from '../../cli/process/folders.ts'

const QUERY = '?manual'
const CONTENTS_MODULE = 'virtual:manual-contents'

/** A code span that is a whole URL of the site, such as `learn/group/#end` or `?capture=rebalance`, becomes a link. */
const SITE_PATH = /^(?:(?:api|compare|decode|exercises|learn|reference|releases)\/|\?capture=|\?paste#)[\w/?#&=.-]*$/
/** A word in capitals before the fragment, as in `api/NAME/`. */
const PLACEHOLDER = /^[^#]*\b[A-Z]+\b/

/** The README's table of pages. A group is named in its first row. */
const readContents = () =>
  Array.from(
    readFileSync('README.md', 'utf8').matchAll(/^\|([^|]*)\| \[(.*?)\]\((docs\/[\w-]+\.md)\) *\|([^|]*)/gm),
    ([, group, name, path, covers]) => ({ group: group!.trim(), name: name!, path: path!, covers: covers!.trim() }),
  )

/** The table gives the pages their order and their groups. */
function findInContents(path: string): { rank: number; group?: string | undefined } {
  if (path === 'README.md') return { rank: -1 }
  const rows = readContents()
  const rank = rows.findIndex((row) => row.path === path)
  if (rank < 0) throw new Error(`Add ${path} to the table of pages in README.md.`)
  return { rank, group: rows.slice(0, rank + 1).findLast(({ group }) => group !== '')?.group }
}

/** The pages without their text, for the search. */
const listPageNames = () =>
  readContents().map(({ name, path, covers }) => ({
    id: pageId(path),
    title: name,
    about: covers.replace(/`|\[|\]\(.*?\)/g, '').replace(/^./, (first) => first.toUpperCase()),
  }))

/** The size from the PNG's header keeps a heading in its place while the pictures above it load. */
function renderScreenshot(file: string, alt: string): string {
  const png = readFileSync(file)
  const size = `width="${png.readUInt32BE(16)}" height="${png.readUInt32BE(20)}"`
  return `<img src="manual/${basename(file)}" alt="${alt.replaceAll('"', '&quot;')}" ${size} loading="lazy">`
}

/** Undefined for a file of the repository that is no page. */
const pageId = (path: string): string | undefined =>
  path === 'README.md' ? '' : /^docs\/([\w-]+)\.md$/.exec(path)?.[1]

function resolveLink(from: string, href: string): string | undefined {
  // The sample article links to a site at this placeholder.
  if (href.startsWith('https:')) return href.replace('https://example.org/wirescope/', '')
  const [file = '', fragment] = href.split('#')
  const path = file === '' ? from : posix.join(posix.dirname(from), file)
  if (path.startsWith('public/')) return path.slice('public/'.length)
  const id = pageId(path)
  return id === undefined ? undefined : articleHref('manual', id) + (fragment === undefined ? '' : `#${fragment}`)
}

function renderManualPage(file: string) {
  const path = basename(file) === 'README.md' ? 'README.md' : `docs/${basename(file)}`
  const [, heading = '', body = ''] = /^# (.*)([^]*)/.exec(readFileSync(file, 'utf8')) ?? []
  const walkTokens = (token: Token): void => {
    // HTML in the manual is an example to copy.
    if (token.type === 'html' && token.block) Object.assign(token, { type: 'code' })
    if (token.type === 'image' && String(token.href).endsWith('.svg'))
      token.href = `data:image/svg+xml,${encodeURIComponent(readFileSync(join(dirname(file), String(token.href)), 'utf8'))}`
  }
  const marked = new Marked(gfmHeadingId(), {
    walkTokens,
    renderer: {
      link({ href, tokens }) {
        const [target, label] = [resolveLink(path, href), this.parser.parseInline(tokens)]
        if (target === undefined) return label
        return `<a href="${target}"${target.startsWith('captures/') ? ' download' : ''}>${label}</a>`
      },
      codespan({ text }) {
        if (!SITE_PATH.test(text) || PLACEHOLDER.test(text)) return false
        const url = text.replaceAll('&', '&amp;')
        return `<a href="${url}"><code>${url}</code></a>`
      },
      image: ({ href, text }) => href.endsWith('.png') && renderScreenshot(join(dirname(file), href), text),
    },
  })
  const html = marked
    .parse(body, { async: false })
    .replaceAll(/<(a|code)\b[^]*?<\/\1>|<[^>]*>|KIP-\d+/g, (text) =>
      text.startsWith('<') ? text : `<a href="${kipHref(text)}">${text}</a>`,
    )
    .replaceAll('<pre>', '<pre tabindex="0">')
    .replaceAll(/<table>[^]*?<\/table>/g, '<div class="prose-table" tabindex="0">$&</div>')
  const title = path === 'README.md' ? 'Manual' : heading.replaceAll('`', '')
  return {
    id: pageId(path),
    title,
    about: `${heading}: the manual of Wirescope’s site, CLI and library.`,
    html,
    ...findInContents(path),
  }
}

const listScreenshots = (): string[] => listFolder('docs').filter((file) => file.endsWith('.png'))

export const manualPages = (): Plugin => ({
  name: 'wirescope:manual',
  resolveId: { filter: { id: new RegExp(`^${CONTENTS_MODULE}$`) }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: new RegExp(`\\.md\\${QUERY}$|${CONTENTS_MODULE}$`) },
    handler: (id) =>
      `export default ${JSON.stringify(id.endsWith(QUERY) ? renderManualPage(id.slice(0, -QUERY.length)) : listPageNames())}`,
  },
  configureServer({ middlewares }) {
    middlewares.use(({ url }, response, next) => {
      const name = listScreenshots().find((file) => url === `/manual/${file}`)
      if (name === undefined) next()
      else response.setHeader('Content-Type', 'image/png').end(readFileSync(join('docs', name)))
    })
  },
  // Outside assets/, so that they add nothing to the offline copy and the package.
  generateBundle() {
    for (const name of listScreenshots())
      this.emitFile({ type: 'asset', fileName: `manual/${name}`, source: readFileSync(join('docs', name)) })
  },
})
