/** Actions that only look. The walk checks that they change no byte. */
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
} from './action.ts'
import { describe, haveSameFrames, withoutSpaces } from './frames.ts'
import type { PageState } from './probe.ts'
import { need, prepareContext, Tab } from './tab.ts'

const hasKeyboard = ({ focus }: PageState): boolean => focus === 'tree' || focus === 'grid'

/** Keys for reading a page: scroll, search, help, and the version steps. */
const READING_KEYS = ['Space', '/', '?', ',', '.']

async function checkSharedLink(tab: Tab): Promise<void> {
  await tab.clickButton('^Share$')
  const link = await tab.readCopied(() => tab.clickButton('^Copy link$')).finally(() => tab.press('Escape'))
  const stranger = await prepareContext(await tab.page.context().browser()!.newContext())
  const other = await Tab.open(stranger, link)
  await other.check('a shared link has the bytes', (now) => !haveSameFrames(now, tab.now) && describe(now))
  await stranger.close()
}

async function checkUrlInNewTab(tab: Tab): Promise<void> {
  const other = await Tab.open(tab.page.context(), tab.page.url())
  await other.check('the URL has the bytes', (now) => !haveSameFrames(now, tab.now) && describe(now))
  await other.page.close()
}

export const LOOKS: Readonly<Record<string, Action>> = {
  selectRow: action(ifRow(Boolean, 8), anyRow(Boolean), async (tab, row) => {
    await clickRow(tab, row, 'name')
  }),
  selectByte: action(ifFrame(3), anyByte, (tab, byte) => tab.click(byte)),
  selectItem: action(
    ({ itemCount, panes }) => itemCount > 0 && (panes.length > 0 ? 8 : 60),
    (random, { itemCount }) => random.below(itemCount),
    (tab, nth) => tab.click({ selector: 'main [role=listbox]:not(.pane *) [role=option]', nth }),
  ),
  moveByKey: action(
    (now) => hasKeyboard(now) && 6,
    oneOf('ArrowDown', 'ArrowUp', 'ArrowLeft', 'ArrowRight', 'End', 'Tab'),
    (tab, key) => tab.press(key),
  ),
  pressReadingKey: action(
    ifRow(isTypable, 6),
    (random, now) => ({ ...anyRow(isTypable)(random, now), key: random.pick(READING_KEYS) }),
    async (tab, { key, ...row }) => {
      await clickRow(tab, row, 'name')
      need(tab.now.focus === 'tree')
      await tab.press(key)
      if (!hasKeyboard(tab.now)) await tab.press('Escape')
    },
  ),
  openAndAccept: action(ifRow(isTypable, 6), anyRow(isTypable), async (tab, row) => {
    const checkSteady = await clickRow(tab, row, 'name')
    if (tab.now.focus === 'tree') await tab.press('Enter')
    need(tab.now.focus === 'value')
    await tab.press('Enter')
    await checkSteady()
  }),
  copyAndPasteBack: action(ifFrame(4), anyByte, async (tab, byte) => {
    await tab.click(byte)
    await tab.page.mouse.down({ clickCount: 2 })
    await tab.page.mouse.up({ clickCount: 2 })
    need((await tab.settle()).focus === 'grid')
    await tab.readCopied(() => tab.press('ControlOrMeta+c'))
    await tab.press('ControlOrMeta+v')
  }),
  // On Linux, it pastes the text that was last selected, here the query of Find.
  middleClick: action(
    ifRow(isTypable, 4),
    (random, now) => ({
      ...anyRow(isTypable)(random, now),
      selector: random.pick(['[role=tab]', 'h1', '.run', '.row-name']),
    }),
    async (tab, { selector, ...row }) => {
      await tab.choose('^More actions', '^Find')
      await tab.type('41')
      await tab.press('ControlOrMeta+a', 'Escape')
      await clickRow(tab, row, 'name')
      await tab.click({ selector }, { button: 'middle' })
    },
  ),
  find: action(ifFrame(5), oneOf('ORDER', 'ErrorCode', 'LEADER_NOT', 'partition', 'ff', '1'), async (tab, query) => {
    if (hasKeyboard(tab.now) || tab.now.focus === 'value') await tab.press('ControlOrMeta+f')
    else await tab.choose('^More actions', '^Find')
    await tab.type(query)
    for (const key of ['Enter', 'Escape']) await tab.press(key)
  }),
  goTo: action(ifFrame(3), oneOf('12', '4711', '0x1f', '+4'), async (tab, offset) => {
    await tab.choose('^More actions', '^Go to')
    await tab.type(offset)
    await tab.press('Shift+Enter')
    if (tab.now.focus !== 'grid') await tab.press('Escape')
  }),
  showSide: action(
    ({ panes }) => panes.length > 1 && 5,
    oneOf('^Request', '^Response', '^Both'),
    (tab, name) => tab.click({ selector: '[role=tab]', name }),
  ),
  showView: action(ifButton('Fields', 2), oneOf('^Fields$', '^Schema$'), async (tab, name) => {
    await tab.clickButton(name)
    await tab.clickButton('^Grid$')
  }),
  showMore: action(ifFrame(4), oneOf('^Every field', '^Expand all', '^Arrays as tables'), (tab, name) =>
    tab.choose('^More actions', name),
  ),
  resize: action(
    () => 2,
    oneOf([1440, 900], [1366, 650], [900, 900], [1920, 1080]),
    async (tab, [width, height]) => {
      await tab.page.setViewportSize({ width, height })
      await tab.settle()
    },
  ),
  copyHex: action(ifButton('Copy', 2), noArgs, async (tab) => {
    const copied = withoutSpaces(await tab.readCopied(() => tab.choose('^Copy .* as$', '^Hex$')))
    await tab.check('Copy gives the bytes of the grid', ({ panes }) => {
      const { hex } = panes.find(({ isCurrent }) => isCurrent)!
      return hex !== null && hex !== copied && copied
    })
  }),
  share: action(ifFrame(1), noArgs, checkSharedLink),
  openUrlInNewTab: action(({ kind, fragment }) => kind !== 'decode' && fragment !== '' && 1, noArgs, checkUrlInNewTab),
}
