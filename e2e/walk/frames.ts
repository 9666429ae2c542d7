/** Compares what a page shows with what it showed earlier, and with the codec's own reading of its bytes. */
import { decodeFrame, getApi, isBroken, isCompressed, type Layout, openCompressed } from '#sources'
import type { PageState, PaneState } from './probe.ts'

/** The layout of a pane's grid, and those of its compressed batches; none unless it is a sound frame. */
export async function decodePane(state: PageState, { hex, side, title }: PaneState): Promise<Layout[]> {
  const named = state.kind === 'editor' ? `${state.api} ${state.version}` : title
  const [, name = '', version] = /^(\w+) v(\d+)(?: request| response)?$/.exec(named) ?? []
  const api = getApi(name)
  if (!hex || !api) return []
  const layout = decodeFrame(Buffer.from(hex, 'hex'), { side, apiKey: api.apiKey, version: Number(version) })
  if (layout.problems.some(({ severity }) => isBroken(severity))) return []
  const rows = Array.from({ length: layout.rowCount }, (_, row) => row).filter((row) => isCompressed(layout, row))
  return [layout, ...(await Promise.all(rows.map((row) => openCompressed(layout, row))))]
}

/** The value at a path, if it is a string or an integer. */
export function findValue(layouts: readonly Layout[], path: string): string | number | bigint | undefined {
  const layout = layouts.find((one) => one.row(path) >= 0)
  if (!layout || layout.shape(layout.row(path)).element) return undefined
  const value = layout.value(layout.row(path))
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint' ? value : undefined
}

export const withoutSpaces = (text: string): string => text.replace(/\s/g, '')

/** Whole bytes only: a lone digit among them is a byte without its leading zero. */
export const isPlainHex = (text: string): boolean => /^(?:[\da-f]{2})+$/.test(withoutSpaces(text))

/** A grid that cannot be read may show any bytes. */
export const mayShow = ({ panes }: PageState, hex: string): boolean =>
  panes.some((pane) => pane.hex === null || pane.hex === hex)

export const describe = ({ kind, version, text, panes, fragment }: PageState): string =>
  JSON.stringify({ kind, version, text, frames: panes.map(({ title, hex }) => `${title} ${hex}`), fragment })

const isSamePane = (a: PaneState, b: PaneState): boolean =>
  a.title === b.title && (a.hex === null || b.hex === null || a.hex === b.hex)

export const haveSameFrames = (a: PageState, b: PageState): boolean =>
  a.panes.length === b.panes.length && a.panes.every((pane, i) => isSamePane(pane, b.panes[i]!))

/** Whether the page has a document, with undo steps and records. The edits of a capture are not stored. */
export const hasDocument = ({ kind }: PageState): boolean =>
  kind === 'editor' || kind === 'decode' || kind === 'compare'

export const hasUnreadableGrid = ({ panes }: PageState): boolean => panes.some(({ hex }) => hex === null)

/** Whether two states show the same document. Of a list of frames, only the selected ones can be compared. */
export function isSameContent(a: PageState, b: PageState): boolean {
  if (a.kind !== b.kind || a.version !== b.version || a.text !== b.text) return false
  const keepsBytesInUrl = a.kind === 'editor' || a.kind === 'compare'
  if (keepsBytesInUrl && a.fragment !== b.fragment) return false
  return a.kind === 'other' || a.selectedItem !== b.selectedItem || a.isStale || b.isStale || haveSameFrames(a, b)
}

/** For `Tab.check`. */
export const differsFrom =
  (expected: PageState) =>
  (now: PageState): string | false =>
    !isSameContent(now, expected) && `expected ${describe(expected)}, but found ${describe(now)}`
