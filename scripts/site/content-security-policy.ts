/**
 * The Content-Security-Policy that allows only files of the own host and no inline code, and the plugin that writes it
 * into built pages.
 */
import type { Plugin } from 'vite'

const DIRECTIVES = {
  'default-src': "'none'",
  'script-src': "'self'",
  'style-src': "'self'",
  'img-src': "'self' data:",
  'font-src': "'self'",
  'connect-src': "'self'",
  'worker-src': "'self'",
  'manifest-src': "'self'",
  'base-uri': "'self'",
  'form-action': "'none'",
}

/** The policy in one line, for `<meta http-equiv>`. */
export const POLICY = Object.entries(DIRECTIVES)
  .map((directive) => directive.join(' '))
  .join('; ')

const META = `<meta http-equiv="Content-Security-Policy" content="${POLICY}" />`

/** A link to another site loads nothing until it is followed, and only crawlers read the canonical link. */
const LOADS_NOTHING = /<a href="https:\/\/|<link rel="canonical" href="https?:\/\//g

/** Writes the policy at the top of built pages. Not in development, because React's refresh needs an inline script. */
export function contentSecurityPolicy(): Plugin {
  return {
    name: 'wirescope:content-security-policy',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      // Written as text, because the build would write the quotation marks as entities.
      handler: (html) => html.replace('<head>', `<head>\n    ${META}`),
    },
  }
}

/**
 * The parts of a page's HTML that the policy would block or does not cover, one sentence for each. Empty for a good
 * page.
 */
export function policyViolations(html: string): string[] {
  const found: string[] = []
  if (!html.includes(META)) found.push('it lacks the Content-Security-Policy')
  if (/<style\b/i.test(html)) found.push('it has an inline style sheet')
  for (const [tag] of html.matchAll(/<script\b[^>]*>/gi)) {
    if (!/\ssrc=/i.test(tag)) found.push(`it has an inline script: ${tag}`)
  }
  for (const [tag] of html.matchAll(/<[a-z][^>]*\sstyle=[^>]*>/gi)) found.push(`it has an inline style: ${tag}`)
  for (const [tag] of html.matchAll(/<[a-z][^>]*\son[a-z]+=[^>]*>/gi)) found.push(`it has an inline handler: ${tag}`)
  for (const [, url = ''] of html.replaceAll(LOADS_NOTHING, '').matchAll(/\s(?:src|href)="([^"]*)"/gi)) {
    if (/^(?:[a-z]+:)?\//i.test(url)) found.push(`it leaves the folder it is served from: ${url}`)
  }
  return found
}
