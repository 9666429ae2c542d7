/**
 * Finds the updates that would fail in a translated page: React changes or removes a text node that it holds, or inserts
 * before one. It holds every text except an element's only child.
 */

const isHeldText = (node: Node | null): node is Text =>
  node instanceof Text && node.data.trim() !== '' && Object.keys(node).some((key) => key.startsWith('__reactFiber'))

function findTouchedTexts({ type, target, addedNodes, removedNodes }: MutationRecord, added: Set<Node>): Text[] {
  if (type === 'characterData') return [target].filter(isHeldText)
  const anchors = [...addedNodes].map(({ nextSibling }) => nextSibling).filter((next) => next && !added.has(next))
  return [...removedNodes, ...anchors].filter(isHeldText)
}

/** Watches the document until the result is called, which returns each such text with its element. */
export function watchLooseTexts(): () => string[] {
  const found = new Set<string>()
  const check = (records: MutationRecord[]): void => {
    const added = new Set(records.flatMap(({ addedNodes }) => [...addedNodes]))
    for (const record of records) {
      const parent = record.target instanceof Element ? record.target : record.target.parentElement
      for (const { data } of findTouchedTexts(record, added))
        if (parent?.isConnected && !parent.closest('[translate=no], code'))
          found.add(`<${parent.localName} class="${parent.className}"> ${data}`)
    }
  }
  const observer = new MutationObserver(check)
  observer.observe(document.body, { subtree: true, childList: true, characterData: true })
  return () => {
    check(observer.takeRecords())
    observer.disconnect()
    return [...found]
  }
}
