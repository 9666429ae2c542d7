/** The number in the title of the Records tab. */
import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openCapture } from '../../../testing/open-capture.ts'

it('is 0 only when the listing has ended', async () => {
  const { store } = captureConversation
  const file = new NodeFile([readFileSync('public/captures/samples/first-steps.pcap')], 'test.pcap') as File
  await openCapture(file, 'tab=records', () => expect(store.getState().records?.status).toBe('done'))
  const records = store.getState().records!
  for (const [status, count, title] of [
    ['listing', 0, 'Records '],
    ['listing', 3, 'Records 3'],
    ['done', 0, 'Records 0'],
  ] as const) {
    act(() => store.setState({ records: { ...records, status, count, counted: count } }))
    expect(screen.getByRole('tab', { name: /^Records/ }).textContent).toBe(title)
  }
})
