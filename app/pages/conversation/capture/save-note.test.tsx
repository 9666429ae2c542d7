import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openCapture } from '../../../testing/open-capture.ts'

async function openSaveMenu(filter: string) {
  const file = new NodeFile(
    [gunzipSync(readFileSync('codec/testdata/incidents/log-truncated.pcap.gz'))],
    'test.pcap',
  ) as File
  const search = `tab=exchanges&filter=${encodeURIComponent(filter)}`
  await openCapture(file, search, () => screen.getByRole('button', { name: 'Save exchanges' }))
  await expect
    .poll(() => captureConversation.store.getState().state)
    .toMatchObject({ phase: 'done', isFiltering: false })
  fireEvent.click(screen.getByRole('button', { name: 'Save exchanges' }))
  await screen.findByRole('menu')
}

it('says that a part may lack the findings, and names a filter that has their steps', async () => {
  await openSaveMenu('time>=7s time<19s')
  const note = (await screen.findByText(/may lack/)).parentElement!
  expect(note.textContent).toContain('may lack the overview’s findings')
  expect(note.querySelector('code')!.textContent).toBe('time<19s')
})

it.each(['', 'client=nobody'])('says nothing with the filter "%s"', async (filter) => {
  await openSaveMenu(filter)
  expect(await act(() => captureConversation.spanFindings())).toBeUndefined()
  expect(screen.queryByText(/may lack/)).toBeNull()
})
