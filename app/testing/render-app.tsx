/** Renders the whole site in happy-dom, and does what a visitor does. There is no layout and no style sheet. */
import { act, cleanup, render, screen, waitFor, within } from '@testing-library/react'
import { userEvent, type UserEvent } from '@testing-library/user-event'
import { expect, onTestFinished } from 'vitest'
import { loadWords, type Side } from '../../codec/index.ts'
import { App } from '../app.tsx'
import { selectionStore } from '../document/selection.ts'
import { PAGES } from '../page-table.tsx'
import { pasteStore } from '../shell/paste/paste-store.ts'
import { beginVisits, editedDocuments, wholeAddress } from '../shell/router.ts'
import { forgetKeys } from '../ui/keep-keys.ts'
import { ContextMenu, MenuContent } from '../ui/menu.tsx'
import { messageStore } from '../ui/messages.ts'
import { viewStore } from '../ui/view-store.ts'

interface HappyWindow {
  readonly happyDOM: { setViewport(size: Viewport): void }
}

interface Viewport {
  readonly width: number
  readonly height: number
}

/** Opens a URL relative to the site's root, such as `api/Produce/?values=example`. A second call is a new visit. */
export async function renderApp(url: string, viewport: Viewport = { width: 1440, height: 900 }): Promise<UserEvent> {
  cleanup()
  onTestFinished(reset)
  ;(window as unknown as HappyWindow).happyDOM.setViewport(viewport)
  document.head.innerHTML = `<base href="${wholeAddress('./')}">`
  history.pushState(null, '', wholeAddress(url))
  const { route } = beginVisits()
  await Promise.all([PAGES[route.page].preload?.(), loadWords(), MenuContent.preload(), ContextMenu.preload()])
  await act(() => Promise.resolve(render(<App />)))
  return userEvent.setup()
}

function reset(): void {
  cleanup()
  forgetKeys()
  localStorage.clear()
  sessionStorage.clear()
  editedDocuments.clear()
  selectionStore.getState().clear()
  viewStore.setState(viewStore.getInitialState(), true)
  messageStore.setState(messageStore.getInitialState(), true)
  pasteStore.setState(pasteStore.getInitialState(), true)
}

/** The pane of a side. */
export const pane = (side: Side): HTMLElement => find(document.body, `.pane[data-side="${side}"]`)

export const tree = (side: Side): HTMLElement => find(pane(side), '.tree')

export const grid = (side: Side): HTMLElement => find(pane(side), '[role="grid"]')

/** The row or table cell of a path. Throws if it is not shown. */
export const row = (side: Side, path: string): HTMLElement => find(tree(side), `[data-path="${path}"]`)

/** The paths of all rows and cells. */
export const paths = (side: Side): string[] =>
  [...tree(side).querySelectorAll<HTMLElement>('[data-path]')].map(({ dataset }) => dataset['path']!)

export const inspector = (): HTMLElement => screen.getByRole('complementary', { name: 'Selected field' })

/** The bytes in the grid, without spaces. */
export const hex = (side: Side): string =>
  [...grid(side).querySelectorAll('.run')].map(({ textContent }) => textContent.replace(/\s/g, '')).join('')

export const expectHex = (side: Side, expected: string): Promise<void> =>
  waitFor(() => expect(hex(side)).toBe(expected.replace(/\s/g, '')))

/** Selects a row and replaces the text in its editor. `text` is literal. */
export async function type(user: UserEvent, side: Side, path: string, text: string): Promise<void> {
  await user.click(row(side, path))
  const input = await within(row(side, path)).findByRole('textbox')
  await user.clear(input)
  if (text !== '') await user.type(input, text.replace(/[{[]/g, '$&$&'))
}

/** Clicks a menu's button, and then an item of each level. */
export async function choose(user: UserEvent, button: HTMLElement, ...items: (string | RegExp)[]): Promise<void> {
  await user.click(button)
  await pick(user, ...items)
}

/** Picks an item of each level of the open menu. */
export async function pick(user: UserEvent, ...items: (string | RegExp)[]): Promise<void> {
  for (const item of items) {
    const label = await screen.findByText(item, { selector: '.menu-item > span' })
    act(() => label.parentElement!.focus())
    await user.keyboard('{Enter}')
  }
}

function find(parent: HTMLElement, selector: string): HTMLElement {
  const found = parent.querySelector<HTMLElement>(selector)
  if (!found) throw new Error(`Nothing matches ${selector}`)
  return found
}
