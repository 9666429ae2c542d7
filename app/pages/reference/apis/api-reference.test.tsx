import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { getApi } from '../../../../codec/index.ts'
import { PAGES } from '../../../page-table.tsx'
import { chooseVersion, find, findAll, renderApp, row, textOf } from '../../../testing/render-app.tsx'
import { formatGrammar } from './grammar.ts'

const byId = (id: string): HTMLElement => document.getElementById(id)!
const listOpenVersions = (): string[] => findAll('details[open] summary b').map(textOf)

test('About leads from the editor to the reference, at the version shown', async () => {
  await PAGES.reference.preload?.()
  const user = await renderApp('api/ApiVersions/')
  expect(screen.getByRole('link', { name: 'About' }).getAttribute('href')).toBe('reference/apis/ApiVersions/')
  await chooseVersion(user, 3)
  await user.click(screen.getByRole('link', { name: 'About' }))
  await waitFor(() => expect(document.title).toBe('Kafka ApiVersions API: fields, versions and errors · Wirescope'))
  expect(listOpenVersions()).toContain('v3')
  expect(textOf(byId('v3'))).toContain('Version 3 is flexible')
  expect(textOf(byId('v3'))).toContain('always has header v0')
  expect(textOf(byId('v3'))).toContain('adds ClientSoftwareName, ClientSoftwareVersion')
  expect(textOf(find('.api-properties'))).toMatch(/Added inKafka 0\.10/)
})

test('a field names its versions, release, tag and default, and opens in the editor at a version that has it', async () => {
  const user = await renderApp('reference/apis/Fetch/')
  expect(listOpenVersions()).toEqual(['v18'])
  expect(textOf(byId('request.ClusterId'))).toContain('v12+, since Kafka 2.7 · tag 0 · nullable · default null')
  const marks = (id: string): string[] => findAll('td', byId(id)).slice(1).map(textOf)
  expect(marks('request.RackId').slice(10, 13)).toEqual(['', '●', 'C'])
  // Its schema says 15+, as that of the struct around it does.
  expect(marks('request.ReplicaState.ReplicaId').indexOf('●')).toBe(15)
  await user.click(within(byId('request.Topics.Topic')).getByRole('link', { name: 'v0–12' }))
  await screen.findByRole('button', { name: 'Version: v12' })
  await waitFor(() => expect(row('request', 'body.Topics[0].Topic').getAttribute('aria-selected')).toBe('true'))
})

test('Copy gives the grammar of that version and side', async () => {
  const user = await renderApp('reference/apis/Metadata/#v9')
  await user.click(screen.getByLabelText('Copy the grammar of the v9 response'))
  expect(await navigator.clipboard.readText()).toBe(`${formatGrammar(getApi('Metadata')!, 'response', 9)}\n`)
})

test('settings lead to the fields that they fill', async () => {
  await renderApp('reference/apis/Produce/')
  const links = findAll('tbody a', byId('settings')).map((link) => link.getAttribute('href'))
  expect(links.slice(-2)).toEqual([
    'reference/settings/#compression.type',
    'reference/apis/Produce/#request.TopicData.PartitionData.Records',
  ])
})

test.each(['3', 'metadata', 'MetadataRequest'])('reference/apis/%s/ becomes the URL with the name', async (name) => {
  await renderApp(`reference/apis/${name}/#v4`)
  expect(textOf(find('h1'))).toBe('Metadata')
  expect(location.href).toMatch(/\/reference\/apis\/Metadata\/#v4$/)
})

test('an unknown API is not found', async () => {
  await renderApp('reference/apis/Nothing/')
  expect(textOf(find('main'))).toContain('This section has no page “apis/Nothing”')
})

test('the table of header versions has the key of each API', async () => {
  await renderApp('reference/headers/#apis')
  const rows = findAll('tr', byId('apis')).map((line) => [...line.children].map(({ textContent }) => textContent))
  expect(rows[0]).toEqual(['Key', 'API', 'Request header', 'Response header'])
  expect(rows).toContainEqual(['18', 'ApiVersions', expect.stringMatching(/^v1; v2 from version 3/), 'v0'])
  for (const [key, name] of rows.slice(1)) expect(getApi(Number(key))!.name).toBe(name)
})
