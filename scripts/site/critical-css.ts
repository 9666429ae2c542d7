/** Lets a page paint before its whole style sheets have loaded, most of which are for the editor. */
import { parse } from 'postcss'

/** The classes that an element must have to match. Those in parentheses, as in `:not()` or `:is()`, can be missing. */
function requiredClasses(selector: string): string[] {
  const INNERMOST = /\([^()]*\)|\[[^[\]]*\]/
  let outer = selector
  while (INNERMOST.test(outer)) outer = outer.replace(INNERMOST, '')
  return outer.match(/(?<=\.)[\w-]+/g) ?? []
}

/** `css` without the rules that need a class that `html` lacks. */
export function criticalCss(css: string, html: string): string {
  const classes = new Set(Array.from(html.matchAll(/ class="([^"]*)"/g), ([, names]) => names!.split(' ')).flat())
  const sheet = parse(css)
  sheet.walkRules((rule) => {
    const isKeyframe = rule.parent?.type === 'atrule' && rule.parent.name === 'keyframes'
    const mayMatch = rule.selectors.some((selector) => requiredClasses(selector).every((name) => classes.has(name)))
    if (!isKeyframe && !mayMatch) rule.remove()
  })
  sheet.walkAtRules((rule) => {
    if (rule.nodes?.length === 0) rule.remove()
  })
  return sheet.toString()
}

/** Puts `file` in the place of a page's style sheets, and moves those to its end. Its scripts still wait for them. */
export function withSheetsLast(page: string, file: string): string {
  const LINK = /<link rel="stylesheet"[^>]*>/g
  const links = page.match(LINK) ?? []
  // The parser stops at each sheet in the body, so they would load one after the other.
  const preloads = links.map((link) => link.replace('rel="stylesheet"', 'rel="preload" as="style"'))
  return page
    .replaceAll(LINK, (link) => (link === links[0] ? link.replace(/href="[^"]*"/, `href="./${file}"`) : ''))
    .replace('</body>', () => `${[...preloads, ...links].join('')}</body>`)
}

/**
 * Puts `file`, which joins `sheets`, in their place. Their links stay, but disabled: a browser does not load those, and
 * Vite does not load a sheet that has a link.
 */
export function withSheetsJoined(page: string, sheets: readonly string[], file: string): string {
  return page.replaceAll(/<link rel="stylesheet"[^>]* href="\.\/([^"]*)">/g, (link, sheet: string) => {
    if (!sheets.includes(sheet)) return link
    const joined = sheet === sheets[0] ? link.replace(sheet, file) : ''
    return joined + link.replace(' href', ' disabled href')
  })
}
