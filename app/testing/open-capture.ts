/** Opens a recording on the capture page, for component tests. */
import { act, cleanup, waitFor } from '@testing-library/react'
import { onTestFinished, vi } from 'vitest'
import { captureConversation } from '../features/conversation/conversation-store.ts'
import { openFiles } from '../features/conversation/open-files.ts'
import { renderApp } from './render-app.tsx'

const isOpenCall = (message: unknown): boolean => (message as { path?: string[] }).path?.at(-1) === 'open'

/** `file` is a File of Node, named test.pcap. `expectShown` throws until the page is ready. */
export async function openCapture(file: File, query: string, expectShown: () => unknown) {
  // As after a reload, no file is open. The URL's view would count as that file's.
  cleanup()
  captureConversation.close()
  const user = await renderApp(`?capture=test.pcap&${query}`)
  onTestFinished(() => captureConversation.close())
  // The files of happy-dom cannot be streamed, and those of Node lose their name on the way to a worker.
  const clone = structuredClone
  const cloning = vi
    .spyOn(globalThis, 'structuredClone')
    .mockImplementation((value, options) => (isOpenCall(value) ? value : clone(value, options)))
  await act(() => Promise.resolve([file]).then(openFiles))
  await waitFor(expectShown).finally(() => cloning.mockRestore())
  return user
}
