/** The page of a capture: what its list and its overview say, and where an exchange opens. */
import { File as NodeFile } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { act, screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { encodeRecords } from '../../../../codec/index.ts'
import { captureConversation } from '../../../features/conversation/conversation-store.ts'
import { clickButton, clickTab, press } from '../../../testing/controls.ts'
import { expectNone, expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { exchanges, openCapture } from '../../../testing/open-capture.ts'
import { clickAndLoad, fillIn, find, findAll, textOf } from '../../../testing/render-app.tsx'

const CAPTURES = 'codec/testdata/captures'
const SAMPLES = 'public/captures/samples'
const CODECS = `${CAPTURES}/kcat-produce-codecs.pcap.gz`
const SELECTED = '[role=listbox][aria-label=Exchanges] [aria-selected=true]'

/** A recording, decompressed if its path ends with `.gz`. */
function readCapture(path: string): File {
  const bytes = readFileSync(path)
  return new NodeFile([path.endsWith('.gz') ? gunzipSync(bytes) : bytes], 'test.pcap') as File
}

/** Without a height, a list draws only its first few rows. */
function giveListsAHeight(): void {
  const height = vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockImplementation(function (
    this: HTMLElement,
  ) {
    return this.querySelector(':scope > .virtual-rows') ? 600 : 0
  })
  onTestFinished(() => height.mockRestore())
}

function open(from: string | File[], query = ''): Promise<UserEvent> {
  giveListsAHeight()
  return openCapture(typeof from === 'string' ? readCapture(from) : from, query, () => {
    expect(captureConversation.store.getState().state).toMatchObject({ phase: 'done', isFiltering: false })
    find('#capture-panel')
  })
}

async function openList(path: string): Promise<UserEvent> {
  const user = await open(path)
  await clickTab(user, 'Exchanges')
  return user
}

const filter = (user: UserEvent, text: string): Promise<void> =>
  fillIn(user, screen.getByLabelText(/^Filter/, { selector: 'input' }), text)

async function openExchange(user: UserEvent, text: string, index = 0): Promise<void> {
  await waitFor(() => expect(exchanges(text).length).toBeGreaterThan(index))
  await user.click(exchanges(text)[index]!)
}

async function openFirstMatch(user: UserEvent, text: string, api: string): Promise<void> {
  await filter(user, text)
  await expectToContain(() => exchanges()[0]!, api)
  await user.click(exchanges()[0]!)
}

const expectSide = (side: 'Request' | 'Response'): Promise<void> =>
  expectTexts('.pane-tabs [role=tab][aria-selected=true]', new RegExp(`^${side}`))

describe('the list', () => {
  it('finds an aborted transaction by its word, and opens it at its request', async () => {
    const user = await openList(`${CAPTURES}/kafkajs-admin-txn.pcap.gz`)
    await openFirstMatch(user, 'abort', 'EndTxn')
    await expectTexts(exchanges, /abort, epoch 0/)
    await expectSide('Request')
  })

  it('opens an acknowledgement with an error at its response', async () => {
    const user = await openList(`${CAPTURES}/kafkajs-admin-txn.pcap.gz`)
    await openFirstMatch(user, 'DeleteGroups error', 'DeleteGroups')
    await expectSide('Response')
  })

  it('keeps the chosen side for the next exchange, but opens an error at its field', async () => {
    const user = await open(`${SAMPLES}/rebalance.pcap`, 'tab=exchanges&filter=JoinGroup')
    const failed = () => exchanges('MEMBER_ID_REQUIRED')
    const sound = () => exchanges().filter((one) => !failed().includes(one))
    const readHead = () => findAll('.exchange-head').map(textOf)
    const show = async (exchange: HTMLElement | undefined, side: 'Request' | 'Response'): Promise<void> => {
      const before = readHead()
      await user.click(exchange!)
      await waitFor(() => expect(readHead()).not.toEqual(before))
      await expectSide(side)
    }
    await waitFor(() => expect(failed()).not.toEqual([]))
    await show(sound()[0], 'Response')
    await clickTab(user, 'Request')
    await show(sound()[1], 'Request')
    await show(failed()[0], 'Response')
    await show(sound()[0], 'Request')
  })

  it('opens an exchange in the editor, and Back leads to the same place', async () => {
    const user = await openList(`${CAPTURES}/kcat-group-sll.pcap.gz`)
    await openFirstMatch(user, 'OffsetCommit', 'OffsetCommit')
    await clickAndLoad(await screen.findByRole('button', { name: 'Open in editor' }))
    await expectToContain('h1', 'OffsetCommit')
    act(() => history.back())
    await expectToContain(SELECTED, 'OffsetCommit')
  })

  it('leads from the Latency header to the slowest exchange', async () => {
    const user = await open(`${SAMPLES}/broker-killed.pcap.gz`)
    await expectToContain(() => screen.getByRole('tab', { name: /^Exchanges/ }), '408')
    await clickTab(user, 'Exchanges')
    await press(user, await screen.findByRole('button', { name: /Latency/ }), '{Enter}')
    await expectToContain(SELECTED, '12.0 s')
  })

  it('names a codec above the tree, and the user of a login', async () => {
    await openExchange(await openList(CODECS), 'Produce', 1)
    await expectTexts('.frame-report', /^orders-\d, 3 records, gzip, Acks -1$/)
    const user = await openList(`${CAPTURES}/sasl-authenticate.pcap.gz`)
    await openExchange(user, 'SaslAuthenticate')
    await expectToContain('.list-counts', '3 clients · 1 broker')
    await clickTab(user, 'Request')
    await expectTexts('.frame-report', 'user carol')
    await openExchange(await openList(`${CAPTURES}/sasl-raw-tokens.pcap.gz`), 'SASL token')
    await expectTexts('.frame-report', 'user alice')
  })

  it('marks the records of a snapshot, and not those of the segment beside it', async () => {
    const bytes = new Uint8Array(await encodeRecords([{ records: [{ key: null, value: null }] }]))
    const start = '__cluster_metadata-0/00000000000000000000'
    const names = [`${start}-0000000000.checkpoint`, `${start}.log`]
    const user = await open(names.map((name) => new NodeFile([bytes], name) as File))
    await clickTab(user, 'Batches')
    await expectTexts('[role=listbox][aria-label=Batches] [role=option]', /1 snapshot record/, /1 record/)
  })
})

describe('the records', () => {
  it('of a transaction that timed out are told from committed ones', async () => {
    const user = await openList(`${CAPTURES}/transactions/timeout.pcap.gz`)
    await clickTab(user, 'Records')
    const rows = () => findAll('[role=row]').filter((one) => /^Produce.*cust-/.test(textOf(one)))
    await waitFor(() => expect(rows()).not.toEqual([]))
    await user.click(rows()[0]!)
    await expectToContain('.exchange-head', 'Transaction committed')
    await filter(user, 'Produce aborted')
    await expectTexts(rows, ...Array.from({ length: 5 }, () => /cust-1[5-9].*aborted/))
    await user.click(rows()[0]!)
    await expectToContain('.exchange-head', 'Transaction aborted')
  })

  it('are not offered as an empty file by Save or Export', async () => {
    const user = await open(`${SAMPLES}/first-steps.pcap`, 'tab=records&filter=order-1142')
    await clickButton(user, 'Save exchanges')
    await expectToContain('[role=menu]', /No exchanges to save\..* key:order-1142/)
    expect(findAll('[role=menuitem][aria-disabled=true]')).toHaveLength(3)
    await user.keyboard('{Escape}')
    await clickButton(user, 'Export records')
    expect((await screen.findByRole('menuitem', { name: /CSV/ })).getAttribute('aria-disabled')).toBe('true')
  })
})

describe('the overview', () => {
  const SETTINGS = 'ul[aria-label=Settings]'
  const APIS = 'ul[aria-label=APIs]'

  it('has one finding for a hung transaction on a busy cluster, with three brokers as in the CLI', async () => {
    await open('codec/testdata/busy-cluster/hang.pcap.gz')
    await screen.findByRole('heading', { name: '1 finding' })
    await expectTexts('#finding-0 b', 'archiver-1', 'fraud-1')
    await screen.findByRole('tab', { name: 'Brokers 3' })
  })

  it('says that its tables leave out malformed frames, as long as the filter has one', async () => {
    const user = await open(`${CAPTURES}/kcat-group-sll.pcap.gz`)
    const note = /frames are malformed, so the totals can lack/
    await screen.findByText(note)
    await filter(user, 'Fetch')
    await waitFor(() => expect(screen.queryByText(note)).toBeNull())
  })

  it('has the settings and APIs of the only client in its row, in place of Compare', async () => {
    await open(CODECS)
    await expectToContain(SETTINGS, 'acks 0, all')
    await expectToContain(SETTINGS, 'compression.type gzip, lz4, none, snappy, zstd')
    await expectToContain(APIS, 'Produce v7')
    await screen.findByRole('link', { name: /Compare the clients of two captures/ })
    await screen.findByRole('tab', { name: /Upgrade/ })
    expect(screen.queryByRole('tab', { name: /Compare/ })).toBeNull()
  })

  it('unfolds the settings of each of several clients, and has the rest in Compare', async () => {
    const user = await open(`${CAPTURES}/clients/failing-clients.pcap.gz`)
    await screen.findByRole('tab', { name: 'Clients 7' })
    await expectNone(SETTINGS)
    const client = await screen.findByRole('row', { name: /no-key/ })
    await press(user, within(client).getByRole('button', { name: /Settings and activity/ }), '{Enter}')
    await expectToContain(SETTINGS, 'acks')
    await expectNone(APIS)
    await clickTab(user, 'Compare')
    const clients = await screen.findByRole('combobox', { name: 'Client B' })
    expect(within(clients).getAllByRole('option')).toHaveLength(7)
  })

  it('leads from a finding to the step of a story that explains it', async () => {
    await open('public/captures/stories/transaction.pcap.gz')
    const finding = (await screen.findByText(/was fenced by/)).closest('li')!
    await clickAndLoad(within(finding).getByRole('link', { name: 'See it in a story.' }))
    await waitFor(() => expect(location.href).toMatch(/learn\/transaction\/#fenced$/))
    await expectToContain('.story-panel.is-current h2', 'The old producer is fenced')
  })
})
