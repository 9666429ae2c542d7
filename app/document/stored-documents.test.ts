import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  createStoredDocuments,
  keyOf,
  RETENTION_MS,
  MAX_TOTAL_BYTES,
  MAX_DOCUMENT_BYTES,
  type StoredInfo,
} from './stored-documents.ts'
import { createMemoryStorage } from '../testing/memory-storage.ts'

const NOW = Date.UTC(2026, 0, 31)
const info = (id: string, part: Partial<StoredInfo> = {}): StoredInfo => ({
  ...{ id, href: 'decode/', title: 'Pasted bytes', about: '', size: 40, changedAt: NOW, kind: 'paste' },
  ...part,
})

/** A storage with documents of one size, the oldest first. An id begins with its kind. */
function fill(ids: readonly string[], size = 40) {
  const storage = createMemoryStorage()
  for (const [i, id] of ids.entries()) {
    const kind = id.split(' ')[0] as StoredInfo['kind']
    storage.held.set(id, { info: info(id, { kind, size, changedAt: NOW - ids.length + i }), content: id })
  }
  return { storage, documents: createStoredDocuments(storage), left: () => [...storage.held.keys()] }
}

const numbered = (kind: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${kind} ${i}`)

describe('stored documents', () => {
  beforeEach(() => vi.useFakeTimers({ now: NOW }))
  afterEach(() => vi.useRealTimers())

  it('are read as they were written, and gone when they are removed', async () => {
    const documents = createStoredDocuments(createMemoryStorage())
    expect(await documents.add(info('a'), { bytes: Uint8Array.of(1, 2) })).toBe('stored')
    expect(await documents.open('a')).toEqual({ info: info('a'), content: { bytes: Uint8Array.of(1, 2) } })
    await documents.remove([info('a')])
    expect(await documents.open('a')).toBeUndefined()
    expect(await documents.list()).toEqual([])
  })

  it('expire after 30 days, also when nobody writes, unless they have edits or a later release’s kind', async () => {
    const { documents, left } = fill(['edited', 'pinned', 'file', 'paste old', 'paste'])
    vi.setSystemTime(NOW - 1 + RETENTION_MS)
    expect((await documents.list()).map(({ id }) => id)).toEqual(['paste', 'pinned', 'edited'])
    expect(left()).toEqual(['edited', 'pinned', 'paste'])
  })

  it('do not expire if another tab has edited them since they were listed', async () => {
    const { storage, documents } = fill(['paste'])
    vi.setSystemTime(NOW + 2 * RETENTION_MS)
    const listed = documents.list()
    await storage.add(info('paste', { kind: 'edited', changedAt: Date.now() }), 'typed')
    expect(await listed).toEqual([])
    expect((await documents.open('paste'))?.content).toBe('typed')
  })

  it('of 1.7.0 get their kind from their URL and content', async () => {
    const { storage, documents, left } = fill([])
    const contents = { exchange: { version: 3 }, fixed: { edited: [{}] }, pasted: { edited: [] }, file: { files: [] } }
    for (const [id, content] of Object.entries(contents)) {
      const { kind: _, ...old } = info(id, id === 'file' ? { href: './?capture=a.pcap' } : {})
      storage.held.set(id, { info: old, content })
    }
    expect((await documents.list()).map(({ kind }) => kind)).toEqual(['edited', 'edited', 'paste', 'file'])
    vi.setSystemTime(NOW + 3 * RETENTION_MS)
    await documents.list()
    expect(left()).toEqual(['exchange', 'fixed'])
  })

  it('stay if they cannot be listed, since a later release may have written them', async () => {
    const { storage, documents, left } = fill(['paste'])
    const { title: _, ...nameless } = info('nameless')
    for (const one of [nameless, info('sized', { size: NaN })]) storage.held.set(one.id, { info: one, content: '' })
    expect(await documents.list()).toHaveLength(1)
    expect(left()).toEqual(['paste', 'nameless', 'sized'])
  })

  it('give way to each record that continues them, and lead to the newest', async () => {
    const { documents, left } = fill(['edited'])
    const key = keyOf((await documents.find('edited'))!)
    for (const [i, id] of ['a', 'b'].entries())
      await documents.add(info(id, { document: 'edited', continues: [key], changedAt: NOW + i }), id)
    expect(left()).toEqual(['a', 'b'])
    for (const name of [key, 'edited', 'b']) expect((await documents.open(name))?.content).toBe('b')
    expect((await documents.open('gone', 'a'))?.content).toBe('a')
  })

  it.each([undefined, []])('stay listed if an older release has overwritten them (%j)', async (continues) => {
    const { storage, documents } = fill([])
    const first = info('first', { kind: 'edited', ...(continues && { continues }) })
    await storage.add(info('first', { kind: 'edited', changedAt: NOW + 1 }), 'typed in the older tab')
    await documents.add(info('second', { document: 'first', continues: [keyOf(first)] }), '')
    expect((await documents.list()).map(({ id }) => id)).toEqual(['first', 'second'])
  })

  it('do not come back when the record that hides them is removed', async () => {
    const { storage, documents, left } = fill([])
    const last = info('last', { continues: ['first'] })
    await storage.add(info('first', { continues: [] }), '')
    await storage.add(last, 'content')
    expect(await documents.remove([last])).toEqual([{ info: last, content: 'content' }])
    expect(left()).toEqual([])
  })

  it('do not give way to their own next record in a full storage', async () => {
    const { storage, documents, left } = fill(['paste'])
    storage.quota = 60
    const continues = [keyOf((await documents.find('paste'))!)]
    expect(await documents.add(info('next', { continues }), '')).toBe('no-room')
    expect(left()).toEqual(['paste'])
  })

  it('without edits are at most 200 MB together: the oldest copy of a file goes first', async () => {
    const size = MAX_TOTAL_BYTES / 4
    const { documents, left } = fill(['edited', 'paste', ...numbered('file', 3)], size)
    await documents.add(info('new', { kind: 'file', size }), '')
    expect(left()).toEqual(['edited', 'paste', 'file 1', 'file 2', 'new'])
  })

  it('keep the last version of a document that has become too large', async () => {
    const { documents } = fill(['paste'])
    expect(await documents.add(info('paste', { size: MAX_DOCUMENT_BYTES + 1 }), 'large')).toBe('too-large')
    expect((await documents.open('paste'))?.content).toBe('paste')
  })

  it.each([
    [40, ['edited', 'paste 0', 'paste 1', 'file 1', 'new']],
    [120, ['edited', 'paste 1', 'new']],
    [160, ['edited', 'new']],
    [161, ['edited', 'paste 0', 'paste 1', 'file 0', 'file 1']],
  ])('give way to %i bytes in a full storage, and leave %j', async (size, expected) => {
    const { storage, documents, left } = fill(['edited', ...numbered('paste', 2), ...numbered('file', 2)])
    storage.quota = 200
    expect(await documents.add(info('new', { size }), '')).toBe(expected.includes('new') ? 'stored' : 'no-room')
    expect(left()).toEqual(expected)
  })

  it.each([1, 3, 500])('all stay, %i of them, however often a file does not fit', async (count) => {
    const { storage, documents, left } = fill(numbered('paste', count))
    storage.quota = 3e6
    for (const id of numbered('file', 4))
      expect(await documents.add(info(id, { kind: 'file', size: 6e6 }), '')).toBe('no-room')
    expect(left()).toHaveLength(count)
  })

  it('do not give way to each keystroke where that has not helped', async () => {
    const { storage, documents, left } = fill(numbered('paste', 8))
    storage.quota = 0
    for (let i = 0; i < 8; i++) expect(await documents.add(info('new'), '')).toBe('no-room')
    expect(left()).toHaveLength(7)
  })

  it('are an empty list if the browser denies the storage, and nothing rejects', async () => {
    const denied = (): Promise<never> => Promise.reject(new DOMException('No', 'SecurityError'))
    const documents = createStoredDocuments({ list: denied, read: denied, add: denied, remove: denied })
    expect(await documents.list()).toEqual([])
    expect(await documents.open('a')).toBeUndefined()
    expect(await documents.add(info('a'), 'content')).toBe('unavailable')
    await expect(documents.remove([info('a')])).resolves.toBeUndefined()
  })
})
