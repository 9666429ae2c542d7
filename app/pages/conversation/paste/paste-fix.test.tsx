/** The mistakes of a pasted frame are named, marked and fixed, also inside a nested format or a tagged field. */
import { screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { click, press, waitForElement } from '../../../testing/controls.ts'
import {
  applyFix,
  CAUSES,
  DIAGNOSIS,
  expectBytes,
  gridOf,
  paste,
  STATUS,
  VERDICT,
} from '../../../testing/decode-page.ts'
import { expectNone, expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import {
  clickAndLoad,
  expectHex,
  find,
  findAll,
  giveGridsSize,
  hex,
  inspector,
  renderApp,
  textOf,
} from '../../../testing/render-app.tsx'

/** An ApiVersions v5 response whose array length lacks the plus one. */
const BROKEN = '00000013 00000001 0000 01 0012 0000 0004 00 00000000 00'
const REPAIRED = '00000013 00000001 0000 02 0012 0000 0004 00 00000000 00'

/** A Metadata v12 request whose size counts itself, and whose header lacks its tag buffer. */
const TWO_MISTAKES = `0000004a
0003 000c 00000007 0006 73686f702d31
03 00000000000000000000000000000000 07 6f7264657273 00
00000000000000000000000000000000 09 7061796d656e7473 00 01 00 00`

const listErrorPaths = () => findAll('.tree .is-error').map(({ dataset }) => dataset['path'])

it('tells two mistakes once each, and numbers them in text, grid and tree', async () => {
  giveGridsSize()
  const user = await paste(TWO_MISTAKES)
  await expectTexts(STATUS, /^Malformed: 2 mistakes\. .*keep waiting/)
  await expectTexts(CAUSES, 'Size counts itself', 'Tag buffer missing in the header')
  expect(textOf(document.body).match(/it counts its own 4 bytes/gi)).toHaveLength(1)
  await expectTexts(`${DIAGNOSIS} .cause-remedy`, 'Write 71, the size after all fixes.', 'Insert a byte 00 at 0x0014.')
  await waitFor(() => expect(findAll('.text-editor [data-mistakes]')).toHaveLength(2))
  await expectTexts('.mark-name.cause', '1size', '21 byte missing')
  await expectTexts('.tree .mistake-number', '1', '2')

  await press(user, within(find(CAUSES)).getByRole('button'), '{Enter}')
  await waitForElement('[data-path="size"][aria-selected=true]')
  await applyFix(user)
  await expectTexts(STATUS, 'Well-formed')
  await user.keyboard('{Control>}z{/Control}')
  await waitFor(() => expect(findAll(CAUSES)).toHaveLength(2))
})

async function makeGzipProduce(): Promise<string> {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await user.selectOptions(await screen.findByLabelText(/^Compression/, { selector: 'select' }), '1')
  await waitFor(() => expect(hex('request')).toContain('1f8b'))
  return hex('request')
}

it('is certain of a wrong length in a Produce, whose batch is decompressed after the fix', async () => {
  // The length of "orders".
  const user = await paste((await makeGzipProduce()).replace('076f7264657273', '096f7264657273'))
  const showView = (name: string) => user.click(within(find('[aria-label=View]')).getByRole('button', { name }))
  await expectTexts(CAUSES, 'Wrong length')
  await expectTexts('h1', 'Produce request v9')
  const note = 'Apply the fix before you decompress these records.'
  await expectToContain('[role=tree]', note)
  await expectToContain('[role=tree]', 'gzip')
  expect(within(find('[role=tree]')).queryAllByRole('combobox')).toEqual([])
  await showView('Fields')
  await expectToContain('[role=grid][aria-label$=fields]', note)
  await showView('Grid')
  await applyFix(user)
  await expectToContain('[role=tree]', 'order-1001')
  expect(textOf(document.body)).not.toContain(note)
})

it('shows a compressed batch as it was meant, with its records', async () => {
  const right = await makeGzipProduce()
  // The size counts itself.
  const user = await paste((right.length / 2).toString(16).padStart(8, '0') + right.slice(8))
  await expectToContain('.meant-note', 'frame as it was meant')
  await click(user, '[data-path$="records[0].key"] .row-name')
  await expectToContain('[role=grid][aria-label$=decompressed]', 'order-1001')
  await expectToContain(inspector, 'Record[0] / key')
})

it('opens a broken frame in the editor with its diagnosis, where it is fixed', async () => {
  const user = await paste(BROKEN)
  await clickAndLoad(await screen.findByRole('button', { name: 'Open in editor' }))
  await expectTexts('h1', 'ApiVersions')
  await expectHex('response', BROKEN)
  await expectTexts(CAUSES, /compact length/i)
  await applyFix(user)
  await expectHex('response', REPAIRED)
  await waitFor(() => expect(location.href).toMatch(/api\/ApiVersions\/\?v=5.*#1\./))
  await click(user, 'button[aria-label=Undo]')
  await expectHex('response', BROKEN)
})

const SYNC_REQUEST =
  '00000030000e0005000000030003617070000862696c6c696e6700000001046d2d310009636f6e73756d65720672616e67650100'
const synced = (size: string, length: string, userData: string): string =>
  `${size} 00000003 00 00000000 0000 09636f6e73756d6572 0672616e6765 ${length} 0000 00000001 00066f7264657273 00000002 00000000 00000001 ${userData} 00`

it('gives an assignment without UserData a row for it, and a fix with all lengths', async () => {
  giveGridsSize()
  const user = await paste(`${SYNC_REQUEST}\n${synced('00000036', '1b', '').replaceAll(' ', '')}`)
  await expectTexts(CAUSES, 'Field missing')
  await expectToContain(VERDICT, 'Malformed ConsumerProtocolAssignment v0.')
  await expectTexts('.mark-name.cause', '4 bytes missing')
  await waitFor(() => expect(listErrorPaths()).toEqual(['body.Assignment.UserData']))

  await applyFix(user)
  await expectBytes(gridOf('SyncGroup v5 response'), synced('0000003a', '1f', 'ffffffff'))
  await expectNone(DIAGNOSIS)
})

const PRODUCE_REQUEST = '000000170000000a0000000300036170700000ffff000075300100'
const produced = (size: string): string =>
  `00000022 00000003 00 01 00000000 01 00 ${size} 02 00000003 0a3132372e302e302e31 00007e93 00 00`

it('names a tagged field with a stale size, and marks its size', async () => {
  const user = await paste(`${PRODUCE_REQUEST}\n${produced('1f').replaceAll(' ', '')}`)
  await expectTexts(CAUSES, 'Wrong size of a tagged field')
  await expectToContain(DIAGNOSIS, 'The tagged field NodeEndpoints has 21 bytes')
  await waitFor(() => expect(listErrorPaths()).toEqual(['body._tags[0].size']))

  await applyFix(user)
  await expectBytes(gridOf('Produce v10 response'), produced('15'))
  await expectNone(DIAGNOSIS)
})
