/** What a record of the editor holds, and how those of earlier releases open. */
import { afterEach, describe, expect, it } from 'vitest'
import { encodeFrame, exampleFrame, getApi, type StructValue, utf8Encode } from '../../../codec/index.ts'
import { listLayouts } from '../../document/schema-store.ts'
import { type DocumentSource, NO_FORMATS } from '../../document/source.ts'
import { lacksSecrets } from '../../document/stored-secrets.ts'
import { BrowserTab, spellOut } from '../../testing/browser-tab.ts'
import { createMemoryStorage } from '../../testing/memory-storage.ts'
import { flushWrites } from '../../ui/flush-writes.ts'
import type { EditorExchange } from './exchange.ts'

function requestOf(name: string, version: number, body: StructValue): DocumentSource {
  const spec = { format: 'size+header+body', side: 'request', apiKey: getApi(name)!.apiKey, version } as const
  return { bytes: encodeFrame({ ...spec, header: { clientId: 'mine' }, body }), spec, formats: NO_FORMATS }
}

async function set({ request }: EditorExchange, path: string, value: string | number | Uint8Array): Promise<void> {
  await request.edit({ op: 'set', path, value })
  request.settle()
  await request.flush()
}

function valueAt({ request }: EditorExchange, path: string) {
  const { layout } = request.store.getState()
  return layout.value(layout.row(path))
}

async function createBrowser(href: string, opened?: DocumentSource) {
  const storage = createMemoryStorage()
  const tab = new BrowserTab(storage)
  const exchange = (await tab.go(href)) as EditorExchange
  const start = opened && { version: opened.spec.version!, request: opened }
  if (start) exchange.load({ ...start, filling: 'smallest', opened: start })
  const list = async () => (await flushWrites(), (await tab.session.documents.list()).filter((one) => !one.isUnlisted))
  const openElsewhere = async (index = 0) =>
    (await new BrowserTab(storage).openRecent((await list())[index]!)) as EditorExchange
  const spellStored = async () => (await flushWrites(), spellOut([...storage.held.values()]))
  return { storage, tab, exchange, list, openElsewhere, spellStored }
}

afterEach(flushWrites)

describe('the editor', () => {
  it('stores nothing while samples and versions are browsed', async () => {
    const { exchange, storage } = await createBrowser('api/Fetch/?v=12')
    for (const kind of ['example', 'defaults', 'nulls', 'populated', 'smallest'] as const) {
      exchange.fillBoth(kind)
      for (const version of [4, 13, 12]) {
        exchange.setVersion(version)
        await flushWrites()
      }
    }
    expect(storage.held.size).toBe(0)
  })

  it('stores an opened frame only while a version step hides some of its values', async () => {
    const mine = requestOf('Heartbeat', 4, { groupInstanceId: 'i1' })
    const { exchange, list, openElsewhere } = await createBrowser('api/Heartbeat/?v=4', mine)
    exchange.setVersion(3)
    expect(await list()).toEqual([])
    exchange.setVersion(2)
    const other = await openElsewhere()
    other.setVersion(4)
    expect(other.request.source().bytes).toEqual(mine.bytes)
    expect(await list()).toEqual([])
  })

  it('adds no document for each response that is received', async () => {
    const { exchange, list } = await createBrowser('api/Heartbeat/?v=4')
    await set(exchange, 'body.GroupId', 'shop')
    for (const kind of ['example', 'defaults', 'example'] as const) exchange.fill('response', kind)
    expect(await list()).toMatchObject([{ about: 'request edited' }])
  })

  it('names up to three edited values, also hidden ones, and none that has only moved or is blank', async () => {
    const { exchange, list } = await createBrowser('api/Fetch/?v=11&values=example')
    await set(exchange, 'body.RackId', 'east')
    await exchange.request.edit({ op: 'insert', path: 'body.Topics', index: 0 })
    exchange.setVersion(10)
    await set(exchange, 'body.MaxWaitMs', 750)
    expect((await list())[0]!.values).toEqual(['MaxWaitMs 750', 'RackId "east"'])
    for (const path of ['body.MinBytes', 'body.MaxBytes', 'body.SessionId']) await set(exchange, path, 77)
    expect((await list())[0]!.values).toEqual(['MaxWaitMs 750', 'MinBytes 77', 'MaxBytes 77'])
  })

  it('names the typed key in a compressed batch, and no field that followed an edit', async () => {
    const { exchange, list } = await createBrowser('api/Produce/?v=9&values=example')
    const { request } = exchange
    const findPath = (end: RegExp): string =>
      listLayouts(request.store.getState())
        .flatMap((layout) => Array.from({ length: layout.rowCount }, (_, row) => layout.path(row)))
        .find((path) => end.test(path))!
    await request.edit({ op: 'set', path: findPath(/\]\.attributes$/), value: 1 })
    await request.openSmall()
    await set(exchange, findPath(/\[0\]\.key$/), utf8Encode('mine'))
    await request.edit({ op: 'insert', path: findPath(/\[0\]\.key$/).replace(/\[0\]\.key$/, ''), index: 0 })
    expect((await list())[0]!.values).toEqual(['attributes 1', 'key "mine"'])
  })

  it('names no value that was overwritten in another version, and the words of a malformed frame', async () => {
    const { exchange, list } = await createBrowser('api/Heartbeat/?v=4&values=example')
    await set(exchange, 'body.GroupId', 'first')
    await set(exchange, 'body.GroupInstanceId', 'hidden')
    exchange.setVersion(2)
    await set(exchange, 'body.GroupId', 'second')
    expect((await list())[0]!.values).toEqual(['GroupId "second"', 'GroupInstanceId "hidden"'])
    exchange.reset()
    await set(exchange, 'body.GroupId', 'broken')
    const { bytes, layout } = exchange.request.store.getState()
    exchange.request.write(bytes.with(layout.start(layout.row('body.GroupId')), 0x7f), 'run')
    expect((await list()).map(({ values }) => values)).toContainEqual(['"broken"'])
  })

  it.each([1, 3, 500])('gives a hidden value back to its own row after a reload, with %i others', async (count) => {
    const partitions = Array.from({ length: count + 1 }, (_, partition) => ({
      partition,
      lastFetchedEpoch: 5 + partition,
    }))
    const { exchange, openElsewhere } = await createBrowser(
      'api/Fetch/?v=12',
      requestOf('Fetch', 12, { topics: [{ topic: 't', partitions }] }),
    )
    exchange.setVersion(11)
    await exchange.request.edit({ op: 'remove', path: 'body.Topics[0].Partitions[0]' })
    await set(exchange, 'body.Topics[0].Partitions[0].Partition', 0)
    const other = await openElsewhere()
    other.setVersion(12)
    expect(valueAt(other, 'body.Topics[0].Partitions[0].LastFetchedEpoch')).toBe(6)
  })
})

describe('a secret', () => {
  const CONFIG = 'body.Resources[0].Configs[0]'
  const HREF = 'api/IncrementalAlterConfigs/?v=1'
  const configure = (name: string): DocumentSource =>
    requestOf('IncrementalAlterConfigs', 1, {
      resources: [{ resourceName: '1', configs: [{ name, value: 'hunter2' }] }],
    })

  it('is stored masked, and is missed until it is typed again', async () => {
    const { exchange, list, openElsewhere, spellStored } = await createBrowser('api/SaslAuthenticate/?v=2')
    const login = utf8Encode('\0mia\0hunter2')
    await set(exchange, 'body.AuthBytes', login)
    await set(exchange, 'header.clientId', 'shop')
    expect(await spellStored()).not.toContain('hunter2')
    expect(await list()).toMatchObject([{ isMasked: true }])
    expect(lacksSecrets(exchange.request.store.getState())).toBe(false)
    const other = await openElsewhere()
    other.setVersion(1)
    await set(other, 'header.correlationId', 9)
    const again = await openElsewhere()
    expect([valueAt(again, 'header.clientId'), lacksSecrets(again.request.store.getState())]).toEqual(['shop', true])
    await set(again, 'body.AuthBytes', login)
    expect(lacksSecrets(again.request.store.getState())).toBe(false)
  })

  it('is still missed under a harmless name', async () => {
    const { exchange, openElsewhere } = await createBrowser(HREF, configure('ssl.key.password'))
    await set(exchange, 'header.clientId', 'shop')
    const other = await openElsewhere()
    await set(other, `${CONFIG}.Name`, 'log.dirs')
    expect(lacksSecrets(other.request.store.getState())).toBe(true)
  })

  it.each(['ssl.key.password', 'log.dirs'])('is not stored as the start or in a step, first named %s', async (name) => {
    const { exchange, spellStored } = await createBrowser(HREF, configure(name))
    exchange.setVersion(0)
    await set(exchange, `${CONFIG}.Name`, 'ssl.key.password')
    expect(await spellStored()).not.toContain('hunter2')
    await exchange.request.edit({ op: 'remove', path: CONFIG })
    expect(await spellStored()).toContain('mine')
    expect(await spellStored()).not.toContain('hunter2')
  })

  it('leaves no earlier record if it was typed before its name', async () => {
    const { exchange, spellStored } = await createBrowser(HREF)
    await set(exchange, `${CONFIG}.Value`, 'hunter3')
    expect(await spellStored()).toContain('hunter3')
    await set(exchange, `${CONFIG}.Name`, 'ssl.key.password')
    expect(await spellStored()).not.toContain('hunter3')
  })

  it('is none if its name only passed for a secret’s on the way', async () => {
    const { exchange, openElsewhere } = await createBrowser(HREF, configure('log.dirs'))
    for (const name of ['ssl.key.password', 'log.dir']) await set(exchange, `${CONFIG}.Name`, name)
    const other = await openElsewhere()
    other.reset()
    expect(valueAt(other, `${CONFIG}.Value`)).toBe('hunter2')
  })
})

describe('a record of an earlier release', () => {
  const info = {
    id: 'old',
    href: 'api/Heartbeat/?v=3&values=example',
    title: '',
    about: '',
    size: 9,
    changedAt: 1,
    kind: 'edited',
  } as const

  it('gives the frame of a failed step a document of its own, once', async () => {
    const { storage, list, openElsewhere } = await createBrowser(info.href)
    const broken = requestOf('Heartbeat', 4, { groupId: 'typed' }).bytes.slice(0, -2)
    const to = { bytes: exampleFrame(getApi('Heartbeat')!, 'request', 3), version: 3, failed: true, dropped: [] }
    const basis = { formatVersion: 1, steps: { request: [{ from: { bytes: broken, version: 4 }, to }] } }
    storage.held.set(info.id, { info, content: { version: 3, filling: 'example', basis } })
    for (let i = 0; i < 2; i++) await openElsewhere()
    expect(await list()).toHaveLength(2)
    expect((await openElsewhere(1)).request.source().bytes).toEqual(broken)
  })

  it.each([
    null,
    'text',
    {},
    { version: 9 },
    { version: 3, request: { bytes: [1] } },
    { version: 3, formatVersion: 3 },
  ])('is never continued if it cannot be read: %j', async (content) => {
    const { storage, list, openElsewhere } = await createBrowser(info.href)
    storage.held.set(info.id, { info, content })
    await set(await openElsewhere(), 'body.GroupId', 'typed')
    expect(await list()).toHaveLength(2)
  })
})
