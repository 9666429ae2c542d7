/** Turns the README and `docs/*.md` into pages of the site: importing `cli.md?manual` gives its title and HTML. */
import { readFileSync } from 'node:fs'
import { basename, dirname, join, posix } from 'node:path'
import { Marked, type Token } from 'marked'
import { gfmHeadingId } from 'marked-gfm-heading-id'
import type { Plugin } from 'vite'
import { kipHref } from '../../app/text/kip-links.tsx'
import { articleHref } from '../../app/text/reference/articles.ts'

const QUERY = '?manual'

/** Undefined for a file of the repository that is no page. */
const pageId = (path: string): string | undefined =>
  path === 'README.md' ? '' : /^docs\/([\w-]+)\.md$/.exec(path)?.[1]

function resolveLink(from: string, href: string): string | undefined {
  // The sample article links to a site at this placeholder.
  if (href.startsWith('https:')) return href.replace('https://example.org/wirescope/', '')
  const [file = '', fragment] = href.split('#')
  const id = pageId(file === '' ? from : posix.join(posix.dirname(from), file))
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
        return target === undefined ? label : `<a href="${target}">${label}</a>`
      },
      // The only bitmaps are screenshots of the site itself.
      image: ({ href }) => (href.startsWith('data:') ? false : ''),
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
  return { id: pageId(path), title, about: `${heading}: the manual of Wirescope’s site, CLI and library.`, html }
}

export const manualPages = (): Plugin => ({
  name: 'wirescope:manual',
  load: {
    filter: { id: /\.md\?manual$/ },
    handler: (id) => `export default ${JSON.stringify(renderManualPage(id.slice(0, -QUERY.length)))}`,
  },
})
