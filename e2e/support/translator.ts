/**
 * An imitation of Chrome's translator, which runs in the page. It replaces each run of adjacent text nodes by
 * `<font><font>text</font></font>`, also in whatever appears later, and keeps the words, so that tests can still find them.
 * As an init script it translates the HTML before it is hydrated.
 *
 * It reports as errors of the page: a text that went stale, translated data, and prose that cannot be translated.
 */
export function installTranslator(): void {
  const SKIPPED = '[translate=no], code, script, style, noscript, font'
  const DATA = `.byte-row, .row-name, .row-value, .row-summary, .field-name, .field-box, .field-text, .node-value, .crumbs,
    .step-request, .step-response, .lane-name, .record-part > span, .exchange-client, .exchange-subject, .share-preview, pre, samp, textarea`
  /** A whole text that is hex, or a name such as `GroupId` or `NOT_CONTROLLER`. */
  const LOOKS_LIKE_DATA = /^(?:(?:[\da-f]{2} ){2,}[\da-f]{2}|(?!JavaScript)(?:[A-Z][a-z]+){2,}|[A-Z]+(?:_[A-Z]+)+)$/
  const SENTENCE = /[A-Z][a-z]* (?:[\w’,]+ ){4,}\w+\.(?: |$)/

  const reported = new Set<string>()
  function report(fault: string, element: Element, text: string): void {
    const place = `${fault} in <${element.localName}> of .${element.closest('[class]')?.getAttribute('class') ?? ''}`
    if (!reported.has(place)) reportError(new Error(`${place}: ${text}`))
    reported.add(place)
  }

  const formerParents = new WeakMap<Node, Element>()
  const replacedTexts = new MutationObserver((records) => {
    for (const { target } of records) report('Stale text', formerParents.get(target)!, target.nodeValue!)
  })

  /** A text and those that follow it. Prerendered HTML separates them by comments. */
  function runOf(first: Text): Text[] {
    const run = [first]
    for (let next = first.nextSibling; next && !(next instanceof Element); next = next.nextSibling)
      if (next instanceof Text) run.push(next)
    return run
  }

  function createFont(content: Node | string): Element {
    // oxlint-disable-next-line typescript/no-deprecated -- Chrome uses this element.
    const font = document.createElement('font')
    font.append(content)
    return font
  }

  const hasOwnWords = (element: Element): boolean =>
    [...element.childNodes].some((node) => /^(#text|FONT)$/.test(node.nodeName) && node.textContent!.trim() !== '')

  function translate(first: Text): void {
    const parent = first.parentElement
    if (!parent) return
    if (parent.closest(SKIPPED)) {
      const isProse = SENTENCE.test(first.data) && !parent.closest(`${DATA}, code`)
      if (isProse && parent.closest('[translate=no]')) report('Untranslatable prose', parent, first.data)
      return
    }
    // A space is translated only as part of a sentence.
    if (!hasOwnWords(parent)) return
    const run = runOf(first)
    const text = run.map(({ data }) => data).join('')
    if (parent.closest(DATA) || LOOKS_LIKE_DATA.test(text.trim())) report('Translated data', parent, text)
    const outer = createFont(createFont(text))
    // Options and SVG cannot show an element.
    first.before(parent.matches('option, text, tspan, title') ? markTranslated(new Text(text)) : outer)
    for (const node of run) {
      node.remove()
      formerParents.set(node, parent)
      replacedTexts.observe(node, { characterData: true })
    }
  }

  const translatedTexts = new WeakSet<Node>()
  function markTranslated(text: Text): Text {
    translatedTexts.add(text)
    return text
  }

  function translateAll(root: Node): void {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    const texts = root instanceof Text ? [root] : []
    while (walker.nextNode()) texts.push(walker.currentNode as Text)
    for (const text of texts) if (text.isConnected && !translatedTexts.has(text)) translate(text)
  }

  function start(): void {
    translateAll(document.body)
    const observer = new MutationObserver((records) => {
      for (const { type, target, addedNodes } of records)
        for (const node of type === 'childList' ? addedNodes : [target]) translateAll(node)
      observer.takeRecords()
    })
    observer.observe(document.body, { subtree: true, childList: true, characterData: true })
  }

  if (document.readyState === 'loading') document.addEventListener('readystatechange', start, { once: true })
  else start()
}
