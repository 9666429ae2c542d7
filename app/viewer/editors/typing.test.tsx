/** What typed keys do to a value: which ones it takes, where Tab stops, and what Escape and leaving keep of them. */
import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { describe, expect, test } from 'vitest'
import { encodeFragment } from '../../document/link-fragment.ts'
import { PAGES } from '../../page-table.tsx'
import { openExample } from '../../testing/built-frame.ts'
import { expectHex, expectText, find, hex, pane, renderApp, row } from '../../testing/render-app.tsx'

const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]'

const clickName = (user: UserEvent, path: string) => user.click(find('.row-name', row('request', path)))
const clickValue = (user: UserEvent, path: string) => user.click(find('.row-value', row('request', path)))
const expectVersion = (version: number) => screen.findByLabelText(`Version: v${version}`, { selector: 'button' })
const showSecrets = async (user: UserEvent) => user.click(await screen.findByRole('button', { name: 'Show secrets' }))

describe('the end of the typing', () => {
  // size, header (key 47, version 0, correlation id, client id ""), group "", one topic "" with partition 0
  const request = (id: string): string => `0000001a 002f 0000 ${id} 0000 0000 00000001 0000 00000001 00000000`
  const SMALLEST = request('00000000')
  const ID = 'header.correlationId'
  const expectNoUndo = () =>
    waitFor(() => expect(screen.getByLabelText('Undo', { selector: 'button' })).toHaveProperty('disabled', true))

  test('Escape brings back the value from before the field was entered, and leaves no step to undo', async () => {
    const user = await renderApp('api/OffsetDelete/')
    await clickValue(user, ID)
    await user.keyboard('12')
    await expectHex('request', request('0000000c'))
    await user.keyboard('{Escape}')
    await expectHex('request', SMALLEST)
    await expectNoUndo()

    await user.keyboard('{Enter}12{Enter}{Escape}')
    await expectHex('request', request('0000000c'))
  })

  test.each<[string, (user: UserEvent) => Promise<void>]>([
    ['Escape', (user) => user.keyboard('{Escape}')],
    ['Enter', (user) => user.keyboard('{Enter}')],
    ['Tab', (user) => user.keyboard('{Tab}')],
    ['a click on another row', (user) => user.click(row('request', 'body.Topics'))],
    ['a click beside the tree', (user) => user.click(find('h1'))],
  ])('a number that does not fit leaves the old one in the bytes after %s', async (_, leave) => {
    const user = await renderApp('api/OffsetDelete/')
    await clickValue(user, ID)
    await user.keyboard('99999999999')
    await expectText(() => row('request', ID), 'int32 holds')
    await leave(user)
    await expectHex('request', SMALLEST)
    await expectNoUndo()
  })
})

describe('Tab', () => {
  test('stops at a null value, and "was" is the value before the first key', async () => {
    const frame = await openExample('Produce', 9)
    await frame.user.click(within(frame.row(`${RECORD}.headerCount`)).getByRole('button', { name: 'Add header' }))
    await frame.typeOn(`${RECORD}.headers[1].key`, 'trace{Tab}abc{Enter}')
    await frame.expectValues(`${RECORD}.headers[1].`, { key: 'trace', value: 'abc' })
    await frame.focus('body.Acks')
    await frame.user.keyboard('{Shift>}{Tab}{/Shift}')
    await frame.typeOn('body.TransactionalId', 'tx{Tab}1{Tab}12345')
    await frame.expectValues('body.', { TransactionalId: 'tx', Acks: 1, TimeoutMs: 12_345 })
    await expectText(() => frame.row('body.TimeoutMs'), 'was 30000')
  })

  test('stops at a masked value, and typing replaces it', async () => {
    const frame = await openExample('SaslAuthenticate', 2)
    // The example's own password is not masked.
    await frame.type('body.AuthBytes.password', 'own')
    await frame.focus('body.AuthBytes.authenticationId')
    await frame.typeOn('body.AuthBytes.authenticationId', 'bob{Tab}s3,cret{Enter}')
    await waitFor(() =>
      expect(within(frame.row('body.AuthBytes.password')).getByRole('textbox')).toHaveProperty('value', ''),
    )
    await showSecrets(frame.user)
    await frame.expectValues('body.', { AuthBytes: '\0bob\0s3,cret' })
  })
})

test('a whole SCRAM message is typed into empty bytes, and then has its fields', async () => {
  const user = await renderApp('api/SaslAuthenticate/')
  const empty = hex('request')
  await clickValue(user, 'body.AuthBytes')
  await user.keyboard('n,,n=alice,r=abcdef123{Enter}')
  await expectText(() => row('request', 'body.AuthBytes.username'), '"alice"')
  await expectText(() => row('request', 'body.AuthBytes.nonce'), '"abcdef123"')
  await expectVersion(2)
  await user.keyboard('{Control>}z{/Control}')
  await expectText(() => row('request', 'body.AuthBytes'), '0 bytes')
  await expectHex('request', empty)
})

describe('keys that change no value', () => {
  test('other rows keep their shortcuts, but V waits until Escape has deselected', async () => {
    // With Decode loaded, a V that is taken too early leaves the editor at once.
    await PAGES.paste.preload?.()
    const user = await renderApp('api/Heartbeat/?v=2')
    await clickName(user, 'size')
    await user.keyboard('v.')
    await expectVersion(3)
    await clickName(user, 'body.GroupId')
    await user.keyboard('{Escape}{ArrowDown}')
    await waitFor(() => expect(row('request', 'body.GenerationId').getAttribute('aria-selected')).toBe('true'))
    await user.keyboard('{Escape}v')
    await waitFor(() => expect(location.href).toMatch(/decode\/$/))
  })

  test('in the grid, a full stop steps the version although a value is selected', async () => {
    const user = await renderApp('api/Heartbeat/?v=3&values=example')
    await clickName(user, 'body.GroupId')
    act(() => find('.byte-body', pane('request')).focus())
    await user.keyboard('.')
    await expect.poll(() => location.href).toMatch(/v=4/)
  })

  test('Backspace on a masked value says why it changes nothing', async () => {
    const login = Buffer.from('AAAAJAAkAAAAAAAHAAZjbGllbnQAAAAQAGFsaWNlAHNlY3JldDEyMw==', 'base64')
    const user = await renderApp(`api/SaslAuthenticate/?v=0#${encodeFragment({ request: login })}`)
    await clickName(user, 'body.AuthBytes.password')
    await user.keyboard('{Backspace}')
    await screen.findAllByText(/password is masked/)
    await showSecrets(user)
    expect(hex('request')).toBe(login.toString('hex'))
  })
})
