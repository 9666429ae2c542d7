import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openCapture } from '../../../testing/open-capture.ts'
import { find } from '../../../testing/render-app.tsx'
import { FindingStory } from './lazy-finding.ts'

it('shows no finding until the analysis has ended', async () => {
  await FindingStory.preload()
  const bytes = gunzipSync(readFileSync('codec/testdata/captures/findings/closed-by-broker.pcap.gz'))
  await openCapture(new NodeFile([bytes], 'test.pcap') as File, 'finding=closed-by-broker-1', () => {
    find('.finding-story[aria-busy=false]')
    expect(captureConversation.store.getState().overview?.isFinal).toBe(true)
  })
  const { store } = captureConversation
  const final = store.getState().overview!

  act(() => store.setState({ overview: { ...final, isFinal: false } }))
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Looking for the finding…')
  act(() => store.setState({ overview: final }))
  expect(screen.getByRole('heading', { level: 1 }).textContent).toContain('closed a connection')
})
