/** Waits for a control, and uses it. */
import { act, screen, waitFor } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { find } from './render-app.tsx'

export const waitForElement = (selector: string): Promise<HTMLElement> => waitFor(() => find(selector))

/** Clicks the first match of a selector. */
export const click = async (user: UserEvent, selector: string): Promise<void> =>
  user.click(await waitForElement(selector))

export const clickButton = async (user: UserEvent, name: string | RegExp): Promise<void> =>
  user.click(await screen.findByRole('button', { name }))

export const clickTab = async (user: UserEvent, name: string): Promise<void> =>
  user.click(await screen.findByRole('tab', { name: new RegExp(`^${name}`) }))

/** Gives an element the focus, and types keys in the notation of `user.keyboard`. */
export async function press(user: UserEvent, element: HTMLElement, keys: string): Promise<void> {
  act(() => element.focus())
  await user.keyboard(keys)
}
