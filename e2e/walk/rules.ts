/** What must hold after every step. Each rule returns what is wrong, or nothing. Rules about one action are beside it. */
import { decodePane, findValue, isPlainHex, withoutSpaces } from './frames.ts'
import type { PageState } from './probe.ts'

type Rule = (now: PageState) => unknown

/** Other values are shortened, escaped or shown by name. */
const SHOWN_AS_IS = { string: /^[\w.-]{1,20}$/, integer: /^-?\d+$/ }

async function findWrongRow(now: PageState): Promise<string | undefined> {
  for (const pane of now.panes.filter(({ isShown }) => isShown)) {
    const layouts = await decodePane(now, pane)
    for (const { path, value: shown } of pane.rows) {
      const value = shown === undefined ? undefined : findValue(layouts, path)
      if (shown === undefined || value === undefined) continue
      const isComparable = typeof value === 'string' ? SHOWN_AS_IS.string.test(value) : SHOWN_AS_IS.integer.test(shown)
      if (isComparable && shown.replaceAll('"', '') !== String(value)) return `${path} is ${value}, but shows ${shown}`
    }
  }
  return undefined
}

const findMissingHex = (text: string | undefined, hex: string | null): string | false =>
  text !== undefined && isPlainHex(text) && !withoutSpaces(text).includes(hex ?? '') && `${hex} is not in ${text}`

export const RULES: Readonly<Record<string, Rule>> = {
  'the page does not crash': ({ isBroken }) => isBroken,
  'the tree shows the bytes of the grid': findWrongRow,
  'pasted hex has the bytes of the grid': ({ isTextCurrent, text, panes }) =>
    isTextCurrent && panes.map(({ hex }) => findMissingHex(text, hex)).find(Boolean),
  'each box of Compare has the bytes of its grid': ({ boxes, panes }) =>
    panes.map(({ hex }, i) => findMissingHex(boxes[i], hex)).find(Boolean),
  'a notice is about the shown version': ({ notice, version }) =>
    [...notice.matchAll(/(?:The|so) (v\d+) /g)].some(([, named]) => named !== version) && notice,
}
