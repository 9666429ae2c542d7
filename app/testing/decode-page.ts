/** What component tests do on the decode page: fill the box, and look at the frame that is shown. */
import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { expect, onTestFinished, vi } from 'vitest'
import { storedDocuments } from '../features/recent/site-storage.ts'
import { find, findAll, renderApp, shownPaste } from './render-app.tsx'

export const VERDICT = '[role=group][aria-label=Verdict]'
export const STATUS = `${VERDICT} [role=status]`
export const DIAGNOSIS = 'section[aria-label=Diagnosis]'
export const CAUSES = `${DIAGNOSIS} h3`
/** The line beside the heading that says how the text was read. */
export const READING = '.paste-reading > p'
export const ITEMS = '[role=listbox][aria-label="Found in the text"] [role=option]'

export const box = (): HTMLTextAreaElement => find('textarea[aria-label="Bytes in any form"]') as HTMLTextAreaElement

export async function openDecode(url = 'decode/'): Promise<UserEvent> {
  // happy-dom has no IndexedDB, so the notice of a failed save would appear at some time during a test.
  const add = vi.spyOn(storedDocuments, 'add').mockResolvedValue('stored')
  onTestFinished(() => add.mockRestore())
  return renderApp(url)
}

/** Replaces the whole text in one step, and waits until it is read. */
export async function fillBox(user: UserEvent, text: string): Promise<void> {
  const field = await waitFor(box)
  act(() => field.focus())
  field.select()
  await user.paste(text)
  await act(() => shownPaste().settled())
}

export async function paste(text: string): Promise<UserEvent> {
  const user = await openDecode()
  await fillBox(user, text)
  return user
}

export const openChange = async (user: UserEvent): Promise<void> =>
  user.click(await within(find('.paste-head')).findByRole('button', { name: 'Change' }))

export const findList = (name: string): Promise<HTMLSelectElement> => screen.findByRole('combobox', { name })

/** The verdict's own button. Other explanations have theirs. */
export const applyFix = async (user: UserEvent): Promise<void> =>
  user.click(await waitFor(() => within(find(VERDICT)).getByRole('button', { name: 'Apply fix' })))

/** The selector of a grid, by what its frame is called. */
export const gridOf = (title: string): string => `[role=grid][aria-label^="Bytes of ${title}"]`

/** The bytes of the first grid that matches, without spaces. */
export const readBytes = (grid = gridOf('')): string =>
  findAll('.run', find(grid))
    .map(({ textContent }) => textContent.replace(/\s/g, ''))
    .join('')

export const expectBytes = (grid: string, expected: string): Promise<void> =>
  waitFor(() => expect(readBytes(grid)).toBe(expected.replace(/\s/g, '')))
