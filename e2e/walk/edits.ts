/** Actions that may change the document. The walk checks that each is one undo step. */
import { getApi } from '#sources'
import { END_OF_TEXT } from '../support/caret-keys.ts'
import {
  action,
  type Action,
  anyByte,
  anyRow,
  clickRow,
  ifButton,
  ifFrame,
  ifRow,
  isTypable,
  noArgs,
  oneOf,
  partOf,
  type Random,
  type RowRef,
} from './action.ts'
import { decodePane, describe, differsFrom, findValue, mayShow } from './frames.ts'
import { NUMBERS, type PasteName, PASTES, WORDS } from './inputs.ts'
import type { PageState, RowState } from './probe.ts'
import { need, type Tab } from './tab.ts'
import { chooseMarker } from './typed-values.ts'

export interface Typing extends RowRef {
  readonly text: string
  /** What is clicked first. */
  readonly part: 'name' | 'value'
  readonly end: 'Enter' | 'Tab' | 'Escape'
}

const INTEGER = /^-?\d+$/
/** These are too small for a marker. */
const SHORT_INTEGER_PATH = /(ErrorCode|Acks|apiKey|Version|Level|Type|Factor)$/i

function chooseText(random: Random, path: string, value: string): string {
  const isMarked = random.below(4) > 0
  if (!INTEGER.test(value)) return random.pick(WORDS) + (isMarked ? chooseMarker(random) : '')
  return isMarked && !SHORT_INTEGER_PATH.test(path) ? chooseMarker(random) : random.pick(NUMBERS)
}

function chooseTyping(random: Random, now: PageState): Typing {
  const row = anyRow(isTypable)(random, now)
  const { value = '' } = now.panes[row.pane]!.rows.find(({ path }) => path === row.path)!
  const text = chooseText(random, row.path, value)
  return { ...row, text, part: random.pick(['name', 'value']), end: random.pick(['Enter', 'Enter', 'Tab', 'Escape']) }
}

async function typeValue(tab: Tab, { text, part, end, ...row }: Typing): Promise<void> {
  const readValue = async (state: PageState) => findValue(await decodePane(state, state.panes[row.pane]!), row.path)
  const checkSteady = await clickRow(tab, row, part)
  const before = tab.now
  need(before.focus === 'value' || before.focus === 'tree')
  const old = await readValue(before)
  // A click into an input that was open already only places the caret.
  if (before.focus === 'value') await tab.page.keyboard.press('ControlOrMeta+a')
  await tab.type(text)
  await checkSteady()
  const isRefused = tab.now.refusal !== ''
  await tab.press(isRefused ? 'Escape' : end)
  if (isRefused || end === 'Escape') {
    // The first Escape closes a list of completions.
    if (tab.now.focus === 'value') await tab.press('Escape')
    return tab.check('Escape takes back what was typed', differsFrom(before))
  }
  if (end === 'Enter') await checkSteady()
  if (typeof old !== 'string' && (old === undefined || !INTEGER.test(text))) return
  await tab.check('a typed value arrives in the bytes', async (now) => {
    const value = await readValue(now)
    return value !== undefined && String(value) !== text && `${row.path} is ${value}`
  })
}

async function typeInFields(tab: Tab, { pane, path, text, end }: Typing): Promise<void> {
  await tab.clickButton('^Fields$')
  try {
    await tab.click({ pane, selector: `.field[data-path="${path}"] .field-box` })
    need(tab.now.focus === 'value')
    await tab.type(text)
    await tab.press(tab.now.refusal === '' ? end : 'Escape')
  } finally {
    await tab.clickButton('^Grid$')
  }
}

async function checkPasted(tab: Tab, name: PasteName): Promise<void> {
  await tab.check('a pasted frame is shown', (now) => {
    const awaitsOtherFrame = now.kind === 'compare' && now.panes.length === 0
    const isConversation = now.kind === 'other'
    return !awaitsOtherFrame && !isConversation && !mayShow(now, PASTES[name].hex) && describe(now)
  })
}

function checkVersion(tab: Tab, version: number): Promise<void> {
  const isWrong = (now: PageState): boolean => now.version !== `v${version}` && !now.isStepRefused
  return tab.check('a version step arrives, or is refused', (now) => isWrong(now) && describe(now))
}

const stepVersion = (name: string, by: number, weight: number): Action =>
  action(ifButton(name, weight), noArgs, async (tab) => {
    const version = Number(tab.now.version?.slice(1))
    await tab.clickButton(`^${name}`)
    await checkVersion(tab, version + by)
  })

const anyPaste = (random: Random): PasteName => random.pick(Object.keys(PASTES) as PasteName[])
const canAdd = (row: RowState): boolean => row.canAdd
const hasMenu = ({ path }: RowState): boolean => /(\]|Id|s)$/.test(path)
/** Most often once there is something to lose. */
const weighInEditor = ({ kind, record }: PageState): number | false => kind === 'editor' && (record ? 10 : 4)
const TEXT_BOX = 'main textarea:not(.editor-input)'

const button = (name: string, weight: number): Action =>
  action(ifButton(name, weight), noArgs, (tab) => tab.clickButton(`^${name}`))

export const EDITS: Readonly<Record<string, Action>> = {
  typeValue: action(ifRow(isTypable, 26), chooseTyping, typeValue),
  typeInFields: action(ifRow(isTypable, 4), chooseTyping, typeInFields),
  typeHex: action(
    ifFrame(6),
    (random, now) => ({ byte: anyByte(random, now), keys: random.pick(['0 1', '4 1', 'f f', '0 0 0 2', 'Delete']) }),
    async (tab, { byte, keys }) => {
      await tab.click(byte)
      await tab.press(...keys.split(' '))
    },
  ),
  add: action(ifRow(canAdd, 7), anyRow(canAdd), async (tab, row) => {
    await clickRow(tab, row, 'add')
  }),
  useRowMenu: action(
    ifRow(hasMenu, 7),
    (random, now) => ({ ...anyRow(hasMenu)(random, now), nth: random.below(4) }),
    async (tab, { nth, ...row }) => {
      await tab.click(partOf(row, 'name'), { button: 'right' })
      await tab.click({ selector: '[role^=menuitem]', name: '^(Set to|Duplicate|Move|Remove)', nth })
    },
  ),
  pressRowKey: action(
    ({ focus }) => focus === 'tree' && 6,
    oneOf('Delete', 'ControlOrMeta+d', 'Alt+ArrowUp'),
    (tab, key) => tab.press(key),
  ),
  compress: action(
    ({ hasCodecs }) => hasCodecs && 10,
    (random) => random.below(5),
    async (tab, nth) => {
      // A list that the browser draws takes no input from Playwright's mouse.
      const list = tab.page.getByRole('combobox', { name: /^Compression of/ }).first()
      await list.focus()
      await list.selectOption({ index: nth % (await list.locator('option').count()) })
      await tab.settle()
    },
  ),
  applyFix: button('Apply fix', 16),
  updateText: button('Update text', 10),
  swap: button('Swap', 10),
  startAgain: button('New', 2),
  previousVersion: stepVersion('Previous version', -1, 6),
  nextVersion: stepVersion('Next version', 1, 4),
  chooseVersion: action(
    weighInEditor,
    (random, { api }) => random.below(getApi(api!)!.versions.hi + 1),
    async (tab, version) => {
      await tab.choose('^Version:', `^v${version}\\b`)
      await checkVersion(tab, version)
    },
  ),
  chooseValues: action(weighInEditor, oneOf('^Smallest', '^Example', '^Error', '^Nulls', '^Reset'), (tab, name) =>
    tab.choose('^Values', name),
  ),
  paste: action(
    ({ kind, panes, focus }) => {
      const isInField = ['value', 'combobox', 'input', 'select'].includes(focus)
      if (isInField || kind === 'compare') return false
      return kind !== 'decode' ? 2 : panes.length > 0 ? 8 : 80
    },
    anyPaste,
    async (tab, name) => {
      await tab.paste(PASTES[name].text)
      await checkPasted(tab, name)
    },
  ),
  replaceText: action(
    ({ kind, panes }) => (kind === 'decode' ? 4 : kind === 'compare' && (panes.length > 0 ? 10 : 120)),
    (random) => ({ name: anyPaste(random), nth: random.below(2) }),
    async (tab, { name, nth }) => {
      if (tab.now.kind === 'compare' && !(await tab.page.locator('.compare-inputs').isVisible()))
        await tab.clickButton('^Inputs')
      await tab.click({ selector: TEXT_BOX, nth })
      await tab.page.keyboard.press('ControlOrMeta+a')
      await tab.paste(PASTES[name].text)
      await checkPasted(tab, name)
    },
  ),
  typeText: action(
    ({ text }) => Boolean(text) && 5,
    oneOf('0 0', 'Backspace', 'Backspace Backspace', 'Backspace 1', 'Enter'),
    async (tab, keys) => {
      await tab.click({ selector: TEXT_BOX })
      await tab.press(END_OF_TEXT)
      const typeKey = (text: string, key: string): string =>
        key === 'Backspace' ? text.slice(0, -1) : text + key.replace('Enter', '\n')
      const expected = keys.split(' ').reduce(typeKey, tab.now.text ?? '')
      await tab.press(...keys.split(' '))
      await tab.check('typed text arrives', ({ text }) => text !== expected && text)
    },
  ),
}
