/** After a key or a menu item that starts a value, the next keys go into that value. */
import { screen, waitFor, within } from '@testing-library/react'
import { describe, expect, test } from 'vitest'
import { encodeFrame, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { encodeFragment } from '../../document/link-fragment.ts'
import { expectValue, find, hex, pick, renderApp, row, rowMenu, type } from '../../testing/render-app.tsx'

const FETCH = 'api/Fetch/?values=example&side=response'
const RECORDS = 'body.Responses[0].Partitions[0].Records'

const input = () => document.activeElement as HTMLInputElement
const expectInput = (path: string) =>
  waitFor(() => expect(input().closest('[data-editor]')?.closest('[data-path]')?.getAttribute('data-path')).toBe(path))

test.each([
  ['Produce', 'body.TransactionalId'],
  ['JoinGroup', 'body.Reason'],
  ['Produce', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key'],
])('Enter on a null focuses its input, and Escape restores the null: %s %s', async (api, path) => {
  const user = await renderApp(`api/${api}/?values=example`)
  await user.click(find('.row-name', row('request', path)))
  await user.keyboard('{Delete}')
  await waitFor(() => expect(within(row('request', path)).getByPlaceholderText('null')).toBeDefined())
  const withNull = hex('request')
  await user.keyboard('{Enter}')
  await expectInput(path)
  await user.keyboard('tx,1')
  await waitFor(() => expect(hex('request')).toContain(hexEncode(utf8Encode('tx,1'))))
  await user.keyboard('{Escape}')
  await waitFor(() => expect(hex('request')).toBe(withNull))
})

test('the name and value of a SASL extension take every key', async () => {
  const user = await renderApp('api/SaslAuthenticate/?values=example')
  await rowMenu(user, 'request', 'body.AuthBytes', 'Fill with', 'OAUTHBEARER with an extension')
  await user.click(await waitFor(() => find('.row-value', row('request', 'body.AuthBytes.attribute[1]'))))
  await expectInput('body.AuthBytes.attribute[1]')
  await user.keyboard('{Control>}a{/Control}logicalCluster={Tab}')
  await expectInput('body.AuthBytes.extension[0]')
  await user.keyboard('{Control>}a{/Control}lkc-9,x{Enter}')
  await waitFor(() => expect(hex('request')).toContain(hexEncode(utf8Encode('\x01logicalCluster=lkc-9,x\x01\x01'))))
})

describe('new content opens at its first input', () => {
  test('a batch', async () => {
    const user = await renderApp(FETCH)
    await rowMenu(user, 'response', RECORDS, 'Add batch')
    await expectInput(`${RECORDS}.batch[1].records[0].key`)
  })

  test('a batch after a compressed one', async () => {
    const user = await renderApp(FETCH)
    await user.selectOptions(within(row('response', `${RECORDS}.batch[0]`)).getByRole('combobox'), 'gzip')
    await waitFor(() => row('response', `${RECORDS}.batch[0].compressedRecords`))
    await rowMenu(user, 'response', RECORDS, 'Add batch')
    await expectInput(`${RECORDS}.batch[1].records[0].key`)
  })

  test('a record after a marker, in a data batch of its own', async () => {
    const user = await renderApp(FETCH)
    await rowMenu(user, 'response', RECORDS, 'Add abort marker')
    await expectInput(`${RECORDS}.batch[1].records[0].key.Type`)
    await rowMenu(user, 'response', RECORDS, 'Add record')
    await expectInput(`${RECORDS}.batch[2].records[0].key`)
  })

  test('a nested format', async () => {
    const user = await renderApp('api/SaslAuthenticate/')
    await rowMenu(user, 'request', 'body.AuthBytes', 'Fill with')
    await pick(user, 'SCRAM client-first')
    await waitFor(() => expect(input().matches('[data-path^="body.AuthBytes."] [data-editor]')).toBe(true))
  })
})

describe.each(['tree', 'Fields view'])('a masked value in the %s', (view) => {
  const PASSWORD = 'body.AuthBytes.password'

  test.each([7, 5000])('of %i bytes is replaced by typing, and never shown', async (length) => {
    const body = { authBytes: utf8Encode(`\0alice\0${'hunter2'.padEnd(length, 'x')}`) }
    const request = encodeFrame({ side: 'request', apiKey: 36, version: 2, body })
    const user = await renderApp(`api/SaslAuthenticate/?v=2#${encodeFragment({ request })}`)
    if (view !== 'tree') await user.click(await screen.findByRole('button', { name: 'Fields' }))
    const name = `[data-path="body.AuthBytes.authenticationId"] ${view === 'tree' ? '.row-value' : '.field-box'}`
    await user.click(await waitFor(() => find(name)))
    await user.keyboard('bob{Tab}')
    await expectInput(PASSWORD)
    expect(input().value).toBe('')
    await user.keyboard('s3,cret')
    expect(input().value).toBe('s3,cret')
    await user.keyboard('{Enter}{Enter}')
    await expectInput(PASSWORD)
    expect(input().value).toBe('')
    expect(document.body.innerHTML).not.toMatch(/hunter2|s3,cret/)
    await user.click(screen.getByRole('button', { name: 'Show secrets' }))
    const shown = find(`[data-path="${PASSWORD}"]${view === 'tree' ? ' [data-editor]' : ' .field-box'}`)
    const text = () => (view === 'tree' ? (shown as HTMLInputElement).value : shown.textContent)
    await waitFor(() => expect(text()).toMatch(/^"?s3,cret"?$/))
  })
})

test('the message about dropped values describes the last value, and leaves with an undo', async () => {
  const user = await renderApp('api/JoinGroup/?values=example')
  const metadata = 'body.Protocols[0].Metadata'
  const message = () => screen.queryAllByText(/^The new content cannot carry/)[0]?.textContent
  await type(user, 'request', `${metadata}.version`, '3')
  await waitFor(() => row('request', `${metadata}.RackId`))
  await type(user, 'request', `${metadata}.RackId`, 'east')
  await type(user, 'request', `${metadata}.version`, '1')
  await waitFor(() => expect(message()).toContain('RackId'))
  await user.keyboard('3')
  await expectValue('request', `${metadata}.version`, 'int16 13')
  expect(message()).toBeUndefined()
  await user.keyboard('{Backspace}{Backspace}0')
  await waitFor(() => expect(message()).toContain('RackId'))
  await user.keyboard('{Control>}z{/Control}')
  await waitFor(() => expect(message()).toBeUndefined())
})
