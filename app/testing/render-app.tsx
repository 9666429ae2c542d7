/** Renders the whole site in happy-dom, and does what a visitor does. There is no layout and no style sheet. */
import { act, cleanup, render, screen, waitFor, within } from '@testing-library/react'
import { userEvent, type UserEvent } from '@testing-library/user-event'
import { expect, onTestFinished, vi } from 'vitest'
import { loadDescriptions, type Side } from '../../codec/index.ts'
import { pinVersion } from '../../codec/testdata/pinned-versions.ts'
import { App } from '../app.tsx'
import { selectionStore } from '../document/selection.ts'
import { PAGES } from '../page-table.tsx'
import { DECODER_PARTS } from '../pages/conversation/lazy-parts.ts'
import type { EditorExchange } from '../pages/api/exchange.ts'
import { openExchanges } from '../pages/api/sync-url.ts'
import { resetHistoryWrites } from '../routing/browser-history.ts'
import { activate, activePaste } from '../features/paste/active-paste.ts'
import { Paste } from '../features/paste/paste.ts'
import { pictureStore } from '../features/share/picture-choices.ts'
import { beginVisits, editedDocuments, absoluteUrl } from '../routing/router.ts'
import { discardInput } from '../ui/input-buffer.ts'
import { PANE_MENUS } from '../features/pane/pane-tools.tsx'
import { ContextMenu } from '../ui/menu.tsx'
import { messageStore } from '../ui/messages.ts'
import { setSplit } from '../ui/splitter.tsx'
import { viewStore } from '../ui/view-store.ts'

interface HappyWindow {
  readonly happyDOM: { setViewport(size: Viewport): void }
}

interface Viewport {
  readonly width: number
  readonly height: number
}

const LAPTOP: Viewport = { width: 1440, height: 900 }

/** Opens a URL relative to the site's root, such as `api/Produce/?values=example`. A second call is a new visit. */
export async function renderApp(url: string, viewport = LAPTOP): Promise<UserEvent> {
  goTo(url, viewport)
  const { route } = beginVisits()
  await Promise.all([
    PAGES[route.page].preload?.(),
    loadDescriptions(),
    ...[ContextMenu, ...PANE_MENUS].map((menu) => menu.preload()),
  ])
  if (route.page === 'paste') await Promise.all(DECODER_PARTS.map((part) => part.preload()))
  await act(() => Promise.resolve(render(<App />)))
  return userEvent.setup()
}

/** Leaves the page for a URL, and renders nothing. The end of the test resets the stores. */
export function goTo(url: string, viewport = LAPTOP): void {
  cleanup()
  onTestFinished(reset)
  ;(window as unknown as HappyWindow).happyDOM.setViewport(viewport)
  document.head.innerHTML = `<base href="${absoluteUrl('./')}">`
  resetHistoryWrites()
  history.pushState(null, '', absoluteUrl(pinVersion(url)))
}

function reset(): void {
  cleanup()
  resetHistoryWrites()
  discardInput()
  setSplit('inspector', undefined)
  localStorage.clear()
  sessionStorage.clear()
  editedDocuments.clear()
  selectionStore.getState().clear()
  viewStore.setState(viewStore.getInitialState(), true)
  pictureStore.setState(pictureStore.getInitialState(), true)
  messageStore.setState(messageStore.getInitialState(), true)
  activate(new Paste())
}

/** A grid takes keys and draws marks once it has a size. Call it before `renderApp`; it lasts until the end of the test. */
export function giveGridsSize(): void {
  const measure = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 360, 36))
  onTestFinished(() => measure.mockRestore())
}

/** The exchange of the editor. */
export const shownExchange = (): EditorExchange => openExchanges.models.at(-1)!

/** The paste of the decode page. */
export const shownPaste = (): Paste => activePaste.getState().paste!

/** The pane of a side. */
export const pane = (side: Side): HTMLElement => find(`.pane[data-side="${side}"]`)

export const tree = (side: Side): HTMLElement => find('.tree', pane(side))

export const grid = (side: Side): HTMLElement => find('[role="grid"]', pane(side))

/** The row or table cell of a path. Throws if it is not shown. */
export const row = (side: Side, path: string): HTMLElement => find(`[data-path="${path}"]`, tree(side))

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

/** Clicks a button that loads a lazy part. React resumes a suspended render only after an awaited `act`. */
export async function clickAndLoad(button: HTMLElement): Promise<void> {
  await act(() => Promise.resolve().then(() => button.click()))
  // On a busy machine, compiling the part takes longer than a query waits.
  await act(() => vi.dynamicImportSettled())
}

/** Clicks a menu's button, and then an item of each level. */
export async function choose(user: UserEvent, button: HTMLElement, ...items: (string | RegExp)[]): Promise<void> {
  await user.click(button)
  await pick(user, ...items)
}

/** Picks an item of each level of the open menu. */
export async function pick(user: UserEvent, ...items: (string | RegExp)[]): Promise<void> {
  for (const item of items) {
    // A submenu can repeat a label of its parent.
    const label = (await screen.findAllByText(item, { selector: '.menu-item > span' })).at(-1)!
    act(() => label.parentElement!.focus())
    await user.keyboard('{Enter}')
  }
}

/** Replaces the text of an input at once, as a paste does. */
export async function fillIn(user: UserEvent, input: HTMLElement, text: string): Promise<void> {
  await user.clear(input)
  await user.paste(text)
}

/** Waits until a row has a value, also while its editor is in the place of the text. */
export const expectValue = (side: Side, path: string, value: string): Promise<void> =>
  waitFor(() => expect(row(side, path).getAttribute('aria-label')).toContain(value))

/** Waits until the text of an element contains a string, or matches a pattern. */
export const expectText = (element: () => HTMLElement, text: string | RegExp): Promise<void> =>
  waitFor(() => expect(textOf(element())).toMatch(text))

/** Opens a folded row by its arrow, which leaves the selection alone. */
export async function unfold(user: UserEvent, side: Side, path: string): Promise<void> {
  expect(row(side, path).getAttribute('aria-expanded')).toBe('false')
  await user.click(find('.row-twist', row(side, path)))
}

/** Picks from the menu of a row or a cell. */
export async function rowMenu(user: UserEvent, side: Side, path: string, ...items: string[]): Promise<void> {
  await user.pointer({ keys: '[MouseRight]', target: row(side, path) })
  await pick(user, ...items)
}

/** Picks from the pane's "…" menu. */
export const more = async (user: UserEvent, ...items: string[]): Promise<void> =>
  choose(user, await screen.findByLabelText('More actions'), ...items)

export const valuesMenu = (): HTMLElement => screen.getByRole('button', { name: /^Values/ })

export const showTab = (user: UserEvent, name: 'Request' | 'Response' | 'Both'): Promise<void> =>
  user.click(within(find('[role="tablist"]')).getByRole('tab', { name: new RegExp(`^${name}`) }))

/** Fills a side with the example. */
export async function fill(user: UserEvent, side: Side): Promise<void> {
  await showTab(user, side === 'request' ? 'Request' : 'Response')
  await choose(user, valuesMenu(), 'Fill only this side', 'Example')
}

/** Picks a version from the stepper's menu. */
export async function chooseVersion(user: UserEvent, version: number): Promise<void> {
  await user.click(find('button[aria-label^="Version: "]'))
  const menu = await waitFor(() => find('[role="menu"]'))
  await user.click(within(menu).getByRole('menuitemradio', { name: new RegExp(`^v${version}\\b`) }))
  await waitFor(() => find(`button[aria-label="Version: v${version}"]`))
}

/** With single spaces, as a browser shows it. */
export const textOf = ({ textContent }: HTMLElement): string => textContent.replace(/\s+/g, ' ').trim()

export const findAll = (selector: string, parent = document.body): HTMLElement[] => [
  ...parent.querySelectorAll<HTMLElement>(selector),
]

/** Throws if nothing matches. */
export function find(selector: string, parent = document.body): HTMLElement {
  const found = parent.querySelector<HTMLElement>(selector)
  if (!found) throw new Error(`Nothing matches ${selector}`)
  return found
}
