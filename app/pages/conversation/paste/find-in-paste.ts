/** Ctrl+F on the decode page: it searches the frame, unless most of the text is about something else. */
import { isNoFindKey } from '../../../features/pane/use-find-key.ts'
import { findSelectedItem } from '../../../features/paste/paste-items.ts'
import type { Paste } from '../../../features/paste/paste.ts'
import { bufferKeys, discardInput } from '../../../ui/input-buffer.ts'
import { usePageKeys } from '../../../ui/use-page-keys.ts'
import { findBox } from './insert-text.ts'

/** With more lines around the selected exchange, the text is a log, which the browser's search is for. */
const MAX_OTHER_LINES = 20
/** Pasting more frames at once opens them as a conversation. */
export const MAX_LISTED_FRAMES = 8

export function isFrameTheSubject(paste: Paste): boolean {
  const items = paste.state.found?.items ?? []
  const item = findSelectedItem(items, paste.state)
  if (!item || item.kind === 'error' || item.count > 1) return false
  const text = paste.showText()
  const exchange = items.filter((one) => one === item || (one.kind === 'frame' && one.index === item.partner))
  let otherLines = text.linesOf({ start: 0, end: paste.state.text.length })[1]
  for (const { ranges } of exchange)
    if (ranges.length > 0) otherLines -= text.linesOf(ranges.at(-1)!)[1] - text.linesOf(ranges[0]!)[0] + 1
  return otherLines <= MAX_OTHER_LINES
}

/** While a paste is read, Ctrl+F and the keys after it wait for its frame. */
export function useEarlyFind(paste: Paste): void {
  usePageKeys((event) => {
    const { status, text } = paste.state
    if (status !== 'reading') return
    // The key cannot be given back to the browser later.
    const mayBeLog = text.split('\n', MAX_OTHER_LINES + 1).length > MAX_OTHER_LINES
    if (mayBeLog) return
    const read = new Promise<void>((resolve) => {
      const stop = paste.store.subscribe((now) => {
        if (now.status === 'reading') return
        stop()
        // Without Find, the query would be typed into the text.
        if (!isFrameTheSubject(paste) || now.pastedFrames > MAX_LISTED_FRAMES) {
          discardInput()
          findBox()?.blur()
        }
        resolve()
      })
    })
    bufferKeys(read, event)
  }, isNoFindKey)
}
