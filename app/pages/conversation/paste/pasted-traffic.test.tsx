/** A paste of several frames, such as a followed stream, in the editor and as a conversation. */
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { click, clickButton, clickTab, press } from '../../../testing/controls.ts'
import { box, expectBytes, fillBox, gridOf, ITEMS, openDecode, paste } from '../../../testing/decode-page.ts'
import { expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { exchanges } from '../../../testing/open-capture.ts'
import { clickAndLoad, find, findAll } from '../../../testing/render-app.tsx'

const REQUEST = '00000012 0012 0000 00000007 0008 64656d6f2d617070'
const RESPONSE = '00000010 00000007 0000 00000001 0012 0000 0004'
const LATER = '0000001a 002f 0000 00000008 0000 0000 00000001 0000 00000001 00000000'

/** As Wireshark prints a followed stream: what the server sent is indented. */
const STREAM = `
===================================================================
Follow: tcp,hex
Filter: tcp.stream eq 0
Node 0: 127.0.0.1:51000
Node 1: 127.0.0.1:9092
00000000  00 00 00 12 00 12 00 00  00 00 00 07 00 08 64 65  ..............de
00000010  6d 6f 2d 61 70 70                                 mo-app
	00000000  00 00 00 10 00 00 00 07  00 00 00 00 00 01 00 12  ................
	00000010  00 00 00 04                                       ....
00000016  00 00 00 1a 00 2f 00 00  00 00 00 08 00 00 00 00  ...../..........
00000026  00 00 00 01 00 00 00 00  00 01 00 00 00 00        ..............
===================================================================
`

it('shows the requests of a followed stream beside their responses', async () => {
  const user = await paste(STREAM)
  await expectTexts('h1', '3 frames')
  await expectTexts(
    ITEMS,
    /ApiVersions request v0.*22 bytes/,
    /ApiVersions response v0.*20 bytes/,
    /OffsetDelete request v0.*30 bytes/,
  )
  await click(user, ITEMS)
  await clickTab(user, 'Both')
  await expectBytes(gridOf('ApiVersions v0 request'), REQUEST)
  await expectBytes(gridOf('ApiVersions v0 response'), RESPONSE)

  await user.click(findAll(ITEMS).at(-1)!)
  await expectBytes(gridOf('OffsetDelete v0 request'), LATER)
  expect(screen.getAllByRole('grid')).toHaveLength(1)
})

it('opens request and response of a stream side by side in the editor, and Back leads to the stream', async () => {
  const user = await paste(STREAM)
  await click(user, ITEMS)
  await clickAndLoad((await screen.findAllByRole('button', { name: 'Open in editor' }))[0]!)
  await expectTexts('h1', 'ApiVersions')
  await clickTab(user, 'Both')
  await expectBytes(gridOf('the request'), REQUEST)
  await expectBytes(gridOf('the response'), RESPONSE)
  await waitFor(() => expect(location.href).toMatch(/api\/ApiVersions\/\?v=0.*#1\./))
  act(() => history.back())
  await waitFor(() => expect(findAll(ITEMS)).toHaveLength(3))
})

it('asks for the text of a conversation that the URL names and this browser lacks', async () => {
  const user = await openDecode('decode/?tab=sequence')
  await screen.findByText(/Paste the text to continue/)
  await fillBox(user, '0000000f0012000000000002000568656c6c6f\n00000010 00000002 0000 00000001 0012 0000 0004')
  await screen.findByRole('tab', { name: /^Sequence/, selected: true })
})

it('takes an edit in the conversation for an edit of the paste', async () => {
  const text = '0000000b 0012 0000 00000007 0001 63\n'.repeat(2)
  const user = await paste(text)
  await clickAndLoad(await screen.findByRole('button', { name: 'Open as a conversation' }))
  await clickTab(user, 'Exchanges')
  await waitFor(() => expect(exchanges('ApiVersions')).toHaveLength(2))
  await user.click(exchanges('ApiVersions').at(-1)!)
  await user.click(find('.row-twist', await screen.findByRole('treeitem', { name: /Size and header/ })))
  await click(user, '.tree [data-path="header.clientId"] .row-value')
  await user.keyboard('de')
  await expectToContain('.exchange-edited', 'Edited.')
  await user.keyboard('{Enter}')
  await clickButton(user, 'Show the text')
  await waitFor(() => expect(box().value).toMatch(/ 63\n0000000c .* 6465\n$/))
  await press(user, box(), '{Control>}z{/Control}')
  await waitFor(() => expect(box().value).toBe(text))
})
