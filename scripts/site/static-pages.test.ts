/** Tests that one built page becomes many, each with its own parts and with nothing that the policy forbids. */
import { describe, expect, it } from 'vitest'
import { POLICY, policyViolations } from './content-security-policy.ts'
import { readSiteUrls } from './site-urls.ts'
import { crawlerFiles, notFoundPage, pageFrom } from './static-pages.ts'

const TEMPLATE = `<!doctype html>
<html lang="en">
  <head>
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    <meta charset="utf-8" />
    <meta name="description" content="All of it." />
    <title>Wirescope</title>
    <link rel="icon" type="image/svg+xml" href="./favicon.svg" />
    <script src="./before-paint.js"></script>
    <script type="module" crossorigin src="./assets/index-1.js"></script>
    <link rel="stylesheet" crossorigin href="./assets/index-1.css">
  </head>
  <body><div id="root"></div><noscript></noscript></body>
</html>`

const text = { title: 'Fetch & "more"', description: 'Costs $1 <b>"each"</b>' }

describe('pageFrom', () => {
  it('begins all URLs at the root of the site, before the first of them', () => {
    const page = pageFrom(TEMPLATE, { ...text, base: '../../' })
    expect(page.indexOf('<base href="../../" />')).toBeGreaterThan(0)
    expect(page.indexOf('<base')).toBeLessThan(page.search(/\s(?:src|href)="\.\//))
    expect(policyViolations(page)).toEqual([])
  })

  it('has a title and a description of its own, escaped', () => {
    const page = pageFrom(TEMPLATE, text)
    expect(page).toContain('<title>Fetch &amp; &quot;more&quot;</title>')
    expect(page).toContain('content="Costs $1 &lt;b>&quot;each&quot;&lt;/b>"')
    expect(page).not.toContain('All of it.')
  })

  it('takes the parts as they are, also where they look like a pattern of a replacement', () => {
    const page = pageFrom(TEMPLATE, { ...text, root: '<p>$& $1</p>', after: '<p>$$</p>', attributes: ' data-x="$&"' })
    expect(page).toContain('<div id="root"><p>$& $1</p></div><noscript></noscript><p>$$</p>')
    expect(page).toContain('<html lang="en" data-x="$&">')
  })

  it('names each style sheet once, before the script that blocks the parser', () => {
    const page = pageFrom(TEMPLATE, { ...text, styles: ['assets/index-1.css', 'assets/front-1.css'] })
    expect(page.match(/[\w-]+\.(css|js)/g)).toEqual([
      'before-paint.js',
      'index-1.js',
      'index-1.css',
      'front-1.css',
      'before-paint.js',
    ])
    expect(page).toContain('<script src="./before-paint.js"></script></head>')
    expect(policyViolations(page)).toEqual([])
  })
})

describe('notFoundPage', () => {
  it('requests its files at every likely depth', () => {
    const page = notFoundPage(TEMPLATE, text)
    for (const up of ['./', '../', '../../', '../../../']) {
      expect(page).toContain(`crossorigin src="${up}assets/index-1.js"></script>`)
      expect(page).toContain(`crossorigin href="${up}assets/index-1.css">`)
      expect(page).toContain(`<script src="${up}before-paint.js"></script>`)
    }
    expect(policyViolations(page)).toEqual([])
  })
})

describe('policyViolations', () => {
  const withBody = (body: string): string => TEMPLATE.replace('<div id="root"></div>', body)

  it.each([
    ['an inline script', '<script>alert(1)</script>'],
    ['an inline module', '<script type="module">import "./x.js"</script>'],
    ['a style sheet that the policy does not name', '<style>p {}</style>'],
    ['an inline style', '<p style="color: red">x</p>'],
    ['an inline handler', '<p onclick="go()">x</p>'],
    ['another host', '<img src="https://example.org/x.png">'],
    ['another host without a scheme', '<img src="//example.org/x.png">'],
    ['a script of another host', '<script src="https://example.org/x.js"></script>'],
    ['a style sheet of another host', '<link rel="stylesheet" href="https://example.org/x.css">'],
    ['a style sheet that is also canonical', '<link rel="canonical stylesheet" href="https://example.org/x.css">'],
    ['the root of its host', '<img src="/x.png">'],
  ])('finds %s', (_, body) => {
    expect(policyViolations(withBody(body))).toHaveLength(1)
  })

  it('reports a missing policy', () => {
    expect(policyViolations('<p>x</p>')).toHaveLength(1)
  })
})

describe('the URLs given to the build', () => {
  const parts = { ...text, path: 'api/Fetch/' }

  it.each(['https://example.org/a', 'http://example.org'])('give a page that can be published at %s', (SITE_URL) => {
    expect(policyViolations(pageFrom(TEMPLATE, parts, readSiteUrls({ SITE_URL }).site))).toEqual([])
  })

  it('are in link previews, the sitemap and robots.txt', () => {
    const { site } = readSiteUrls({ SITE_URL: 'https://example.org/a' })
    const page = pageFrom(TEMPLATE, parts, site)
    expect(page).toContain('<link rel="canonical" href="https://example.org/a/api/Fetch/" />')
    expect(page).toContain('<meta property="og:url" content="https://example.org/a/api/Fetch/" />')
    expect(page).toContain('<meta property="og:image" content="https://example.org/a/social.png" />')
    const files = crawlerFiles(['api/Fetch/index.html', '404.html'], site)
    expect(files.get('sitemap.xml')?.match(/<loc>.*<\/loc>/g)).toEqual(['<loc>https://example.org/a/api/Fetch/</loc>'])
    expect(files.get('robots.txt')).toContain('Sitemap: https://example.org/a/sitemap.xml')
  })

  it('have no default', () => {
    expect(readSiteUrls({ SITE_URL: '' })).toEqual({})
    expect(pageFrom(TEMPLATE, parts)).not.toMatch(/https?:/)
    expect([...crawlerFiles(['index.html'], undefined)]).toEqual([['robots.txt', 'User-agent: *\nAllow: /\n']])
  })

  it.each(['', '/', '.git'])('can name the repository with "%s" at the end', (end) => {
    expect(readSiteUrls({ REPOSITORY_URL: `https://example.org/a/b${end}` }).repository).toBe('https://example.org/a/b')
  })

  it.each(['example.org/a', 'git@example.org:a.git', 'https://x:token@example.org/a', 'javascript:alert(1)'])(
    'cannot be %s',
    (url) => {
      expect(() => readSiteUrls({ REPOSITORY_URL: url })).toThrow(/^REPOSITORY_URL must be a URL such as/)
    },
  )
})
