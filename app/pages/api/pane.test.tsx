import { act, screen, waitFor, within } from '@testing-library/react'
import { renderToString } from 'react-dom/server'
import { beforeAll, describe, expect, it, vi } from 'vitest'
import { listApis, smallestFrame } from '../../../codec/index.ts'
import { isCommonApi, sweep } from '../../../codec/testdata/levels.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { selectionStore } from '../../document/selection.ts'
import {
  choose,
  clickAndLoad,
  grid,
  hex,
  pane,
  paths,
  renderApp,
  row,
  type,
  shownExchange,
} from '../../testing/render-app.tsx'
import { flushWrites } from '../../ui/flush-writes.ts'
import { MenuContent } from '../../ui/menu.tsx'
import { useVerdicts } from '../../viewer/diagnosis/use-verdicts.ts'
import { ByteWriter } from '../../viewer/grid/byte-writer.ts'
import { FramePane } from '../../features/pane/frame-pane.tsx'
import { PaneView } from '../../features/pane/pane-view.ts'

const PRODUCE = 'api/Produce/?v=13&values=example'
/** An ApiVersions request, and a response with a tag buffer in its header. */
const MISTAKE =
  '?paste#hex=0000001b0012000300000007000673686f702d31000573686f7004312e3000%20000000140000000700000002001200000004000000000000'

const button = (name: string | RegExp): HTMLElement => screen.getByRole('button', { name })
const tab = (name: string): HTMLElement => screen.getByRole('tab', { name })
const openTab = (): string => screen.getByRole('tab', { selected: true }).textContent.trim()
const verdict = (): HTMLElement => screen.getByRole('group', { name: 'Verdict' })
const expectVerdict = (text: string): Promise<void> => waitFor(() => expect(verdict().textContent).toContain(text))
const hasEveryField = (): boolean => paths('request').includes('header.correlationId')
const select = (side: string, path: string): void => act(() => selectionStore.getState().select(side, path, 'link'))

/** Types a byte of the request, as the grid does. */
function overwrite(offset: number, byte: number): void {
  const { request } = shownExchange()
  act(() => void new ByteWriter(request).put(offset, offset + 1, Uint8Array.of(byte)))
}

async function query(): Promise<string> {
  await act(() => flushWrites())
  return location.search
}

beforeAll(() => MenuContent.preload())

/** What a phone shows in place of the sentence. */
const shortTitle = () => verdict().querySelector<HTMLElement>('.verdict-short')?.dataset['text']

const SIDES = ['request', 'response'] as const

describe('the first HTML of a frame pane', () => {
  it('has all bytes and rows, and nothing that was measured, at the first and the last version of an API', () => {
    for (const api of sweep(listApis(), { landing: isCommonApi }))
      for (const [side, version] of SIDES.flatMap((one) =>
        [api.versions.lo, api.versions.hi].map((v) => [one, v] as const),
      )) {
        const spec = { format: 'size+header+body', side, apiKey: api.apiKey, version } as const
        const document = createByteDocument({ id: side, bytes: smallestFrame(api, side, version), spec })
        const frames = [{ shown: { document, title: side }, name: side }]
        const view = new PaneView({}, true)
        const Pane = () => <FramePane frames={useVerdicts(frames)} view={view} />
        const html = renderToString(<Pane />)
        expect(html, api.name).not.toContain('style=')
        expect(html).toContain('role="grid"')
        expect(html.match(/class="run /g)?.length, api.name).toBeGreaterThan(2)
        expect(html.match(/data-path=/g)?.length, api.name).toBeGreaterThan(1)
      }
  })
})

describe('tab and tree', () => {
  it.each([
    ['api/OffsetDelete/', 1440, 'Both', true],
    ['api/OffsetDelete/', 1439, 'Request', true],
    ['api/OffsetDelete/?side=response', 1440, 'Response', true],
    ['api/OffsetDelete/?tree=compact', 1440, 'Both', false],
    ['api/OffsetDelete/?values=example', 1440, 'Both', true],
    ['api/OffsetDelete/?values=imported', 1440, 'Request', false],
    ['api/Metadata/?v=0', 1440, 'Request', false],
    ['api/ListOffsets/', 1440, 'Request', false],
    ['api/ListOffsets/?values=example', 1440, 'Request', false],
    ['api/ListOffsets/?values=example&tab=both&tree=every', 1440, 'Both', true],
    [PRODUCE, 1440, 'Request', false],
    [`${PRODUCE}&tab=both&tree=every`, 1100, 'Both', true],
    [`${PRODUCE}&tab=both`, 800, 'Request', false],
  ])('%s at %i px opens in %s', async (url, width, name, isEveryField) => {
    await renderApp(url, { width, height: 1100 })
    expect([openTab(), hasEveryField()]).toEqual([name, isEveryField])
    expect(localStorage.getItem('wirescope.tab') ?? localStorage.getItem('wirescope.tree')).toBeNull()
  })

  it.each([
    ['', 1366, 650, [true, false, true]],
    ['', 1440, 1099, [true, false, true]],
    ['', 1440, 1100, [true, true, true]],
    ['&tree=every', 1366, 650, [true, true, true]],
    ['&tree=compact', 1440, 1100, [false, false, false]],
  ])('of a small API%s at %ix%i have every field in Request, Both, Request: %j', async (tree, width, height, every) => {
    const user = await renderApp(`api/DeleteTopics/?v=4${tree}`, { width, height })
    const seen = []
    for (const name of ['Request', 'Both', 'Request']) {
      await user.click(tab(name))
      seen.push(pane('request').querySelector('.is-every-field') !== null)
      expect(/&tree=\w+/.exec(await query())?.[0] ?? '').toBe(tree)
    }
    expect(seen).toEqual(every)
  })

  it('of a small API have every field in a low Both once that is chosen', async () => {
    const user = await renderApp('api/DeleteTopics/?v=4&tab=both', { width: 1366, height: 650 })
    await choose(user, button('More actions'), 'Every field')
    expect([openTab(), hasEveryField()]).toEqual(['Both', true])
    expect(await query()).toContain('&tree=every')
  })

  it('stay during an edit, and the URL keeps them', async () => {
    const user = await renderApp('api/OffsetDelete/', { width: 1440, height: 1100 })
    await type(user, 'request', 'body.GroupId', 'g'.repeat(40))
    await waitFor(() => expect(hex('request')).toHaveLength(2 * 70))
    expect([openTab(), hasEveryField()]).toEqual(['Both', true])
    expect(await query()).toMatch(/&tab=both$/)
  })

  it('stay when the values or the version change', async () => {
    const user = await renderApp('api/Heartbeat/', { width: 1440, height: 1099 })
    for (const values of ['Example', 'Nulls', 'Smallest']) {
      await choose(user, button(/^Values/), values)
      await user.keyboard(',')
      expect([openTab(), pane('request').querySelector('.is-every-field') !== null], values).toEqual(['Request', true])
    }
  })

  it('show the schema beside a tree that stays editable, and mark the selected field', async () => {
    const user = await renderApp(`${PRODUCE}&view=schema`)
    const marked = () => pane('request').querySelector('.schema-line[aria-current] b')?.textContent
    await type(user, 'request', 'body.TimeoutMs', '5')
    expect(marked()).toBe('"TimeoutMs"')
    select('request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key')
    expect(marked()).toBe('"Records"')
    for (const path of ['size', 'header.clientId']) {
      select('request', path)
      expect(marked()).toBeUndefined()
    }
    const shown = JSON.parse(
      pane('request')
        .querySelector('.schema-lines')!
        .textContent.replace(/not in v\d+/g, ''),
    ) as object
    await user.click(screen.getAllByRole('button', { name: 'Copy schema' })[0]!)
    expect(JSON.parse(await navigator.clipboard.readText())).toEqual(shown)
    expect(await query()).toContain('&view=schema')
  })

  it('follow the visitor’s choice on the next page', async () => {
    const user = await renderApp(PRODUCE)
    await user.click(tab('Both'))
    await choose(user, button('More actions'), 'Every field')
    await renderApp('api/Fetch/?values=example')
    expect([openTab(), hasEveryField()]).toEqual(['Both', true])
  })

  it('follow stored choices, also against the overview of a small API', async () => {
    localStorage.setItem('wirescope.tab', 'one')
    localStorage.setItem('wirescope.tree', 'compact')
    await renderApp('api/OffsetDelete/')
    expect([openTab(), hasEveryField()]).toEqual(['Request', false])
  })

  it('are Both with the compact tree for a pasted pair', async () => {
    await renderApp(MISTAKE)
    await expectVerdict('Response is malformed: 1 mistake.')
    expect(tab('Both').getAttribute('aria-selected')).toBe('true')
    expect(document.querySelector('.is-every-field')).toBeNull()
  })

  it('switch with M, and Escape returns only to the Both that M left', async () => {
    const user = await renderApp(PRODUCE)
    const seen = []
    for (const key of ['{Escape}', 'm', 'm', '{Escape}']) {
      await user.keyboard(key)
      seen.push(openTab())
    }
    expect(seen).toEqual(['Request', 'Both', 'Request', 'Both'])
  })

  it('open the Fields view by URL', async () => {
    const user = await renderApp(`${PRODUCE}&view=fields`)
    expect(pane('request').querySelector('.tree')).toBeNull()
    await user.click(button('Grid'))
    expect(row('request', 'body.Acks')).toBeDefined()
    expect(await query()).not.toContain('view=')
  })
})

describe('the bar', () => {
  it('acts on the side that has the selection', async () => {
    const user = await renderApp('api/OffsetDelete/')
    const [request, response] = [hex('request'), hex('response')]
    select('response', 'body.ErrorCode')
    act(() => grid('request').focus())
    await choose(user, button(/^Values/), 'Fill only this side')
    act(() => screen.getByRole('menuitem', { name: 'Example' }).focus())
    await user.keyboard('{Enter}')
    expect(hex('request')).toBe(request)
    expect(hex('response')).not.toBe(response)
    expect(button('Values: smallest edited')).toBeDefined()
    await choose(user, button(/^Values/), 'Reset my edits')
    expect(hex('response')).toBe(response)
  })

  it('has Send in its menu without a broker', async () => {
    const user = await renderApp(PRODUCE)
    expect(screen.queryByRole('button', { name: 'Send' })).toBeNull()
    await choose(user, button('More actions'), 'Send…')
    expect((await screen.findByRole('dialog')).textContent).toContain('wirescope serve --broker localhost:9092 --open')
  })

  it('has the values and Fields under “…” on a phone', async () => {
    const user = await renderApp(PRODUCE, { width: 390, height: 844 })
    const before = hex('request')
    await choose(user, button('More actions'), 'Values', 'Smallest')
    expect(hex('request').length).toBeLessThan(before.length)
    await choose(user, button('More actions'), 'Fields')
    expect(pane('request').querySelector('.tree')).toBeNull()
  })
})

describe('the verdict', () => {
  it('names a wrong CRC, marks the hidden tab, and corrects it', async () => {
    const user = await renderApp(PRODUCE)
    const before = hex('request')
    await expectVerdict('Well-formed')
    overwrite(0x45, 0x11)
    await expectVerdict('Malformed: 1 mistake. Brokers reject this with CORRUPT_MESSAGE.')
    await act(() => vi.dynamicImportSettled())
    const cause = await screen.findByRole('button', { name: /^You typed 11 over .. at 0x0045$/ })
    expect(cause.closest('li')!.textContent).toMatch(/That is in .*\.crc\./)
    await user.click(tab('Response'))
    await expectVerdict('Well-formed')
    expect(tab('Request').dataset['mark']).toBe('error')
    await user.click(tab('Request'))
    await user.click(button('Apply fix'))
    await expectVerdict('Well-formed')
    expect(hex('request')).toBe(before)
  })

  it('names a broken rule with its field and reaction, and fixes it', async () => {
    const user = await renderApp(PRODUCE)
    const before = hex('request')
    const { request } = shownExchange()
    await act(() => request.edit({ op: 'set', path: 'body.Acks', value: 2 }))
    await expectVerdict('Acks must be -1, 0 or 1. Brokers reject this with INVALID_REQUIRED_ACKS.')
    expect(verdict().dataset['level']).toBe('warning')
    expect(shortTitle()).toBe('Rejected')
    expect(row('request', 'body.Acks').textContent).toContain('Acks must be -1, 0 or 1.')
    expect(pane('request').querySelector('.remarks')).toBeNull()
    await user.click(button('Apply fix'))
    await expectVerdict('Well-formed')
    expect(hex('request')).toBe(before)
  })

  it('puts a rule that an edit broke before the placeholders of the smallest instance', async () => {
    await renderApp('api/Fetch/?v=12')
    const { request } = shownExchange()
    await act(() => request.edit({ op: 'set', path: 'body.IsolationLevel', value: 2 }))
    await expectVerdict('IsolationLevel must be 0 or 1.')
  })

  it('folds a second broken rule below the tree', async () => {
    const user = await renderApp(PRODUCE)
    const { request } = shownExchange()
    await act(() => request.edit({ op: 'set', path: 'body.Acks', value: 2 }))
    await act(() => request.edit({ op: 'set', path: 'body.TopicData[0].PartitionData[0].Index', value: -1 }))
    await clickAndLoad(await screen.findByText('1 more remark'))
    await user.click(within(await screen.findByRole('region', { name: 'Diagnosis' })).getByRole('button'))
    expect(row('request', 'body.TopicData[0].PartitionData[0].Index').getAttribute('aria-selected')).toBe('true')
  })

  it('has a warning and its fix in the pane on a phone', async () => {
    const user = await renderApp(PRODUCE, { width: 390, height: 844 })
    const { request } = shownExchange()
    await act(() => request.edit({ op: 'set', path: 'body.Acks', value: 2 }))
    await act(() => vi.dynamicImportSettled())
    const panel = await screen.findByRole('region', { name: 'Diagnosis' })
    expect(panel.textContent).toMatch(/^Acks must be -1, 0 or 1 Brokers reject this with INVALID_REQUIRED_ACKS\./)
    await user.click(within(panel).getByRole('button', { name: 'Apply fix' }))
    await expectVerdict('Well-formed')
  })

  it.each([
    ['api/JoinGroup/', 'A broker would reject the empty GroupId.', 'Well-formed'],
    ['api/Fetch/?v=13', 'A broker would reject the all-zero TopicId.', 'Well-formed'],
    ['api/DeleteTopics/?v=4', 'A broker would reject the empty TopicNames[0].', 'Well-formed'],
    ['api/DescribeCluster/', 'A broker would reject EndpointType 0.', 'Well-formed'],
    ['api/Fetch/?v=0&values=example', 'Fetch v0 was removed. Kafka 4.0 and later close the connection.', 'Removed'],
  ])('is calm about %s', async (url, note, short) => {
    await renderApp(url)
    await expectVerdict(note)
    expect(shortTitle()).toBe(short)
    expect(verdict().dataset['level']).toBe('ok')
    expect(screen.queryByRole('button', { name: 'Apply fix' })).toBeNull()
  })

  it('says on request why brokers reject the placeholders', async () => {
    await renderApp('api/JoinGroup/')
    await clickAndLoad(screen.getByText('Why brokers reject it'))
    expect((await screen.findByRole('region', { name: 'Diagnosis' })).textContent).toContain(
      'The group id must not be empty.',
    )
  })

  it('fixes a length that was typed over', async () => {
    const user = await renderApp('api/OffsetDelete/')
    const before = hex('request')
    overwrite(0x0e, 0x7f)
    await user.click(await screen.findByRole('button', { name: 'Apply fix' }))
    await expectVerdict('Well-formed')
    expect(hex('request')).toBe(before)
    expect(shownExchange().request.store.getState().changed).toEqual([{ start: 0x0e, end: 0x0f }])
    expect(row('request', 'body.GroupId').className).toContain('is-changed')
  })

  it('names the byte that was typed, whatever else would explain the frame', async () => {
    const user = await renderApp('api/Metadata/?v=12&values=example')
    const before = hex('request')
    overwrite(0x26, 0x09)
    await expectVerdict('Malformed: 1 mistake.')
    await act(() => vi.dynamicImportSettled())
    const cause = await screen.findByRole('button', { name: 'You typed 09 over 07 at 0x0026' })
    expect(cause.closest('li')!.textContent).toContain('That is the length of Topics[0].Name.')
    await user.click(within(verdict()).getByRole('button', { name: 'Apply fix' }))
    await expectVerdict('Well-formed')
    expect(hex('request')).toBe(before)
  })

  it('shows the cause above the tree of a paste, until the fix', async () => {
    const user = await renderApp(MISTAKE)
    await expectVerdict('Response is malformed: 1 mistake.')
    const causes = await within(pane('response')).findByRole('region', { name: 'Diagnosis' })
    expect(causes.textContent.match(/Remove.*?0x0008/g)).toEqual(['Remove the byte 00 at 0x0008'])
    await user.click(within(verdict()).getByRole('button', { name: 'Apply fix' }))
    await expectVerdict('Well-formed')
    expect(screen.queryByRole('region', { name: 'Diagnosis' })).toBeNull()
  })
})
