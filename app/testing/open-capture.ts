/** Opens a recording on the capture page, for component tests. */
import { act, cleanup, waitFor } from '@testing-library/react'
import { onTestFinished, vi } from 'vitest'
import { captureConversation } from '../features/conversation/conversation-store.ts'
import { openFiles } from '../features/conversation/open-files.ts'
import { findAll, renderApp, textOf } from './render-app.tsx'

const isOpenCall = (message: unknown): boolean => (message as { path?: string[] }).path?.at(-1) === 'open'

/** `from` holds Files of Node. `expectShown` throws until the page is ready. */
export async function openCapture(from: File | readonly File[], query: string, expectShown: () => unknown) {
  const files = [from].flat()
  // As after a reload, no file is open. The URL's view would count as that file's.
  cleanup()
  captureConversation.close()
  const user = await renderApp(`?capture=${encodeURIComponent(files[0]!.name)}&${query}`)
  onTestFinished(() => captureConversation.close())
  // The files of happy-dom cannot be streamed, and those of Node lose their name on the way to a worker.
  const clone = structuredClone
  const cloning = vi
    .spyOn(globalThis, 'structuredClone')
    .mockImplementation((value, options) => (isOpenCall(value) ? value : clone(value, options)))
  await act(() => Promise.resolve(files).then(openFiles))
  await waitFor(expectShown).finally(() => cloning.mockRestore())
  return user
}

/** The listed exchanges that have this text. Rows between them are disabled. */
export const exchanges = (text = ''): HTMLElement[] =>
  findAll('[role=listbox][aria-label=Exchanges] [role=option]:not([aria-disabled])').filter((row) =>
    textOf(row).includes(text),
  )
