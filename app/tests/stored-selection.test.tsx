/** A paste that was stored with a selection has only the frames of that part. */
import { expect, it } from 'vitest'
import { encodeFrame, hexText } from '../../codec/index.ts'
import type { Paste } from '../features/paste/paste.ts'
import { listDocuments } from '../testing/browser-tab.ts'
import { openDecode } from '../testing/stored-decode.ts'

const heartbeat = (groupId: string): string =>
  hexText(encodeFrame({ side: 'request', apiKey: 12, version: 0, header: { correlationId: 7 }, body: { groupId } }))
const [FIRST, SECOND, EDITED] = [heartbeat('orders'), heartbeat('audit'), heartbeat('billing')]

const listFrames = (paste: Paste) =>
  listDocuments(paste).map(({ store }) => {
    const { bytes, spec, layout } = store.getState()
    return [hexText(bytes), spec.side, spec.apiKey, spec.version, layout.problems]
  })
const asFrames = (...all: string[]) => all.map((hex) => [hex, 'request', 12, 0, []])

it.each([
  [null, [FIRST, EDITED]],
  [{ start: 0, end: FIRST.length }, [FIRST]],
])('finds the frames outside a stored selection after a reload: %j', async (part, frames) => {
  const page = await openDecode()
  const text = `${FIRST}\n${SECOND}`
  await page.change(text, 'all')
  page.paste.change({ part: { start: FIRST.length + 1, end: text.length } })
  await page.paste.settled()
  await page.edit('billing')
  await page.tab.reload()
  expect(listFrames(page.paste)).toEqual(asFrames(EDITED))
  page.paste.change({ part })
  await page.paste.settled()
  expect(listFrames(page.paste)).toEqual(asFrames(...frames))
})
