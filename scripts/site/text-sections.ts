/** Cuts the prerendered pages into the sections that the search finds. */
import { Element, Text, Window, type Node } from 'happy-dom'
import type { Section } from '../../app/features/search/text-index.ts'

/** The lists of APIs, KIPs and pages only repeat names, and would match almost any question. */
const INDEXED = /^(?:decode\/|learn\/|exercises\/.|manual\/|releases\/|reference\/(?!kips|apis\/$).)/
/** Bytes, diagrams, controls, and what only repeats other pages. */
const SKIPPED = `nav, svg, label, h1, .visually-hidden, .fields, .calculator, .calculation, .segmented, .legend,
  .story-state, .story-steps, .story-part > header, .story-arrows, .story-diagram, .story-source, .story-present,
  .unit-place, .unit-end, .exercise-head, .exercise-no-script, .frame-title, .frame-edited, .exchange-actions, .lesson-actions,
  .figure-links, .program, .language-js, .reference-links, .reference-rules, .api-properties, .course-moved, .course-continue,
  .course-parts, .releases-matrix tbody, .paste-foot, .paste-samples, .paste-links,
  #apis table`
/** Of an API's reference, the fields are found by name, and the rest repeats the editor and other references. */
const API_REFERENCE_END = '<section id="request"'

const ANCHORS = 'h2[id], h3[id], h4[id], div[id], li[id], section[id], details[id]'
const LINES = 'p, li, tr, dd, pre, h2, h3, h4, figcaption, details'
/** Elsewhere the style sheet can set an element apart, as a value below its bytes. So there its edge parts two words. */
const RUNNING_TEXT = 'p, pre'
const EDGE = '\u{e000}'

/** `pages` has the HTML of each file of the site. */
export function listSections(pages: ReadonlyMap<string, string>): Section[] {
  const template = new Window().document.createElement('template')
  return [...pages].flatMap(([file, html]) => {
    const path = file.replace(/index\.html$/, '')
    if (!INDEXED.test(path)) return []
    const start = html.indexOf('<main')
    const end = html.indexOf(path.startsWith('reference/apis/') ? API_REFERENCE_END : '</main>', start)
    template.innerHTML = html.slice(start, end)
    return cutPage(path, template.content.firstElementChild)
  })
}

/** A section begins at each anchor. One without a heading continues the section before it, and has its title. */
function cutPage(path: string, main: Element): Section[] {
  const page = main.querySelector('h1')!.textContent
  // Only the releases' table has answers in its head.
  for (const element of main.querySelectorAll(path === 'releases/' ? SKIPPED : `${SKIPPED}, thead`)) element.remove()
  const sections = [{ href: path, title: page, page, text: '' }]
  const titles = new Set<Node>()
  const visit = (node: Node): void => {
    if (node instanceof Text) sections.at(-1)!.text += node.textContent.replace(/\s+/g, ' ')
    if (!(node instanceof Element)) return
    if (node.matches(ANCHORS) && !isTop(path, node.id)) {
      const heading = findHeading(node)
      if (heading) titles.add(heading)
      const title = heading?.textContent.replace(/^-?\d+\.? ?(?=[A-Za-z])/, '') ?? sections.at(-1)!.title
      sections.push({ href: `${path}#${node.id}`, title, page, text: '' })
    }
    if (titles.has(node) || node.matches('summary')) return
    const edge = node.closest(RUNNING_TEXT) ? '' : EDGE
    sections.at(-1)!.text += node.matches(LINES) ? '\n' : edge
    node.childNodes.forEach(visit)
    if (node.matches(LINES)) sections.at(-1)!.text += '\n'
    else if (node.matches('td, th, dt') && !node.matches(':last-child')) sections.at(-1)!.text += ' · '
    else sections.at(-1)!.text += node.matches('br, small, div') ? ' ' : edge
  }
  visit(main)
  return sections.map((section) => ({ ...section, text: tidy(section.text) })).filter(({ text }) => text !== '')
}

function findHeading(anchor: Element): Element | null | undefined {
  if (anchor.matches('h2, h3, h4')) return anchor
  const isFolded = anchor.matches('summary + *')
  return isFolded ? anchor.previousElementSibling.querySelector('h2') : anchor.querySelector(':scope > dt, h2')
}

/** Whether an anchor is shown at the top of its page anyway. */
const isTop = (path: string, id: string): boolean =>
  path.startsWith('reference/apis/') || (path.startsWith('learn/') && id === 'intro')

const tidy = (text: string): string =>
  text
    .replace(new RegExp(`(?<=[\\w"])${EDGE}+(?=[\\w"])`, 'g'), ' ')
    .replaceAll(EDGE, '')
    .replace(/[ ·]*\n[\s·]*/g, '\n')
    .replace(/(?: +·)+ +/g, ' · ')
    .replace(/ {2,}/g, ' ')
    .trim()
