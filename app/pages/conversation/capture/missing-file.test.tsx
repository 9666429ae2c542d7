import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { openFiles } from '../../../features/conversation/open-files.ts'
import { acceptInput } from '../../../features/paste/accept-input.ts'
import { messageStore } from '../../../ui/messages.ts'
import { renderApp } from '../../../testing/render-app.tsx'

it('asks for a dropped folder, and not for its first file', async () => {
  await renderApp('?capture=broker-1%2Fcleaner-offset-checkpoint')
  expect((await screen.findByText(/to continue$/)).textContent).toBe('Open the folder broker-1 to continue')
})

const STEP = { finding: 'broker-down-1', findingStep: 3 }
const listMessages = (): string[] => messageStore.getState().open.map(({ text }) => text)

/** Follows a link to a step, and gives the page a file of this name. */
async function answerLink(name: string) {
  const open = vi.spyOn(captureConversation, 'open').mockReturnValue()
  onTestFinished(() => open.mockRestore())
  await renderApp('?capture=outage.pcap&finding=broker-down-1&step=3')
  await screen.findByText(/to continue$/)
  await act(() => Promise.resolve([new File([], name)]).then(openFiles))
  return () => open.mock.lastCall![1]
}

it.each(['outage.pcap', 'outage (1).pcap', 'outage(2).pcap', 'outage copy 2.pcap', 'outage - Copy.pcap'])(
  "keeps a link's step for the file %s",
  async (name) => {
    expect((await answerLink(name))()).toMatchObject(STEP)
    expect(new URLSearchParams(location.search).get('capture')).toBe(name)
    expect(listMessages()).toEqual([])
  },
)

it("offers a link's step for a file of another name", async () => {
  const getView = await answerLink('monday.pcap')
  expect(getView()).toMatchObject({ finding: '' })
  expect(listMessages()).toEqual([expect.stringContaining('The link is for outage.pcap')])
  fireEvent.click(await screen.findByRole('button', { name: 'Go there' }))
  expect(getView()).toMatchObject(STEP)
})

it('takes back the warning about a file when other input is given', async () => {
  await renderApp('?capture=a.log')
  await act(() => acceptInput([new File([], 'a.log')], () => undefined))
  expect(listMessages()).toEqual(['a.log is empty.'])
  await act(() => acceptInput('0000', () => undefined))
  expect(listMessages()).toEqual([])
})
