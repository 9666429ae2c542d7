/** Actions that leave or reload the page. The walk checks that coming back to a document loses nothing. */
import { action, type Action, ifButton, noArgs, oneOf } from './action.ts'
import { describe, mayShow } from './frames.ts'
import { APIS } from './inputs.ts'
import { need, type Tab } from './tab.ts'

async function openInEditor(tab: Tab): Promise<void> {
  const { hex } = tab.now.panes.find(({ isCurrent }) => isCurrent)!
  await tab.clickButton('^Open in editor')
  await tab.check('the editor gets the frame', (now) => hex !== null && !mayShow(now, hex) && describe(now))
  await tab.check('an opened frame is the start of its document', ({ buttons }) => buttons.includes('Undo'))
}

const navigate = (go: 'reload' | 'goBack' | 'goForward') => async (tab: Tab) => {
  await tab.page[go]()
  await tab.settle()
}

async function reloadAtOtherVersion(tab: Tab): Promise<void> {
  await tab.clickButton('^Previous version')
  need(!tab.now.isStepRefused)
  await navigate('reload')(tab)
  await tab.clickButton('^Next version')
}

/** A list that is open already lacks what the other tab has stored since. */
async function showRecent(tab: Tab): Promise<void> {
  if ((await tab.page.locator('main.front').count()) > 0) await navigate('reload')(tab)
  else await tab.click({ selector: 'a[href="./"]' })
  if (tab.now.buttons.some((name) => /^Show all \d+$/.test(name))) await tab.clickButton('^Show all \\d+$')
}

/** The newest most often, so that both tabs have one document. */
export const anyRecent = oneOf(0, 0, 0, 1, 1, 2, 3)

async function openRecent(tab: Tab, nth: number): Promise<void> {
  if (tab.now.recent.length === 0) await showRecent(tab)
  await tab.click({ selector: '.recent li a', nth })
  await tab.check('a recent document opens', (now) => now.record === undefined && describe(now))
}

export const MOVES: Readonly<Record<string, Action>> = {
  reload: action(() => 5, noArgs, navigate('reload')),
  reloadAtOtherVersion: action(ifButton('Previous version', 3), noArgs, reloadAtOtherVersion),
  back: action(({ canGoBack, kind }) => canGoBack && (kind === 'other' ? 60 : 6), noArgs, navigate('goBack')),
  forward: action(({ canGoForward }) => canGoForward && 10, noArgs, navigate('goForward')),
  followLink: action(
    ({ kind }) => (kind === 'other' ? 30 : 3),
    (random, { api = random.pick(APIS) }) => random.pick(['./', 'decode/', `api/${api}/`, `api/${random.pick(APIS)}/`]),
    (tab, href) => tab.click({ selector: `a[href^="${href}"]` }),
  ),
  showRecent: action(() => 1, noArgs, showRecent),
  openRecent: action(({ recent }) => (recent.length > 0 ? 120 : 4), anyRecent, openRecent),
  compareWith: action(
    ({ kind }) => (kind === 'editor' || kind === 'decode') && 2,
    oneOf('^Another frame', '^The unedited original'),
    (tab, name) => tab.choose('^More actions', '^Compare with', name),
  ),
  openInEditor: action(ifButton('Open in editor', 6), noArgs, openInEditor),
}
