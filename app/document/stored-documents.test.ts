import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  createStoredDocuments,
  RETENTION_MS,
  MAX_TOTAL_BYTES,
  MAX_DOCUMENT_BYTES,
  applyRetention,
  type StoredInfo,
} from './stored-documents.ts'
import { createMemoryStorage } from '../testing/memory-storage.ts'

const NOW = Date.UTC(2026, 0, 31)
const info = (id: string, part: Partial<StoredInfo> = {}): StoredInfo => ({
  ...{ id, href: 'api/Fetch/?v=12', title: 'Fetch v12', about: 'request edited', size: 40, changedAt: NOW },
  ...part,
})

describe('retention', () => {
  it('is the newest first, and nothing that is older than 30 days', () => {
    const found = [
      info('old', { changedAt: NOW - RETENTION_MS - 1 }),
      info('month', { changedAt: NOW - RETENTION_MS }),
      info('today'),
    ]
    const { retained, dropped } = applyRetention(found, NOW)
    expect(retained.map(({ id }) => id)).toEqual(['today', 'month'])
    expect(dropped).toEqual(['old'])
  })

  it('is at most 200 MB in all: the oldest go first', () => {
    const found = [1, 2, 3].map((age) =>
      info(`${age} hours`, { size: MAX_TOTAL_BYTES / 2, changedAt: NOW - age * 3_600_000 }),
    )
    expect(applyRetention(found, NOW).dropped).toEqual(['3 hours'])
  })

  it('is nothing that cannot be listed', () => {
    const { title: _, ...nameless } = info('nameless')
    expect(applyRetention([nameless, info('sized', { size: NaN }), info('good')], NOW).dropped).toEqual([
      'nameless',
      'sized',
    ])
  })
})

describe('stored documents', () => {
  beforeEach(() => vi.useFakeTimers({ now: NOW }))
  afterEach(() => vi.useRealTimers())

  it('are read as they were written, and gone when they are removed', async () => {
    const documents = createStoredDocuments(createMemoryStorage())
    expect(await documents.write(info('a'), { bytes: Uint8Array.of(1, 2) })).toBe(true)
    expect(await documents.read('a')).toEqual({ info: info('a'), content: { bytes: Uint8Array.of(1, 2) } })
    await documents.remove(['a'])
    expect(await documents.read('a')).toBeUndefined()
    expect(await documents.list()).toEqual([])
  })

  it('leave the storage when they are too old, also when nobody writes', async () => {
    const storage = createMemoryStorage()
    const documents = createStoredDocuments(storage)
    await documents.write(info('a'), 'content')
    vi.setSystemTime(NOW + RETENTION_MS + 1)
    expect(await documents.read('a')).toBeUndefined()
    expect(await storage.list()).toEqual([])
  })

  it('do not hold an older state of a document that has become too large', async () => {
    const documents = createStoredDocuments(createMemoryStorage())
    await documents.write(info('a'), 'small')
    expect(await documents.write(info('a', { size: MAX_DOCUMENT_BYTES + 1 }), 'large')).toBe(false)
    expect(await documents.read('a')).toBeUndefined()
  })

  it('make room by removing the older half where the browser has none left', async () => {
    const storage = createMemoryStorage()
    const documents = createStoredDocuments(storage)
    for (const [age, id] of ['newest', 'new', 'old', 'oldest'].entries())
      await documents.write(info(id, { changedAt: NOW - age }), id)
    storage.maxDocuments = 4
    expect(await documents.write(info('more', { changedAt: NOW + 1 }), 'more')).toBe(true)
    expect((await documents.list()).map(({ id }) => id)).toEqual(['more', 'newest', 'new'])
  })

  it('are an empty list if the browser denies the storage, and nothing rejects', async () => {
    const denied = (): Promise<never> => Promise.reject(new DOMException('No', 'SecurityError'))
    const documents = createStoredDocuments({ list: denied, read: denied, write: denied, remove: denied })
    expect(await documents.list()).toEqual([])
    expect(await documents.read('a')).toBeUndefined()
    expect(await documents.write(info('a'), 'content')).toBe(false)
    await expect(documents.remove(['a'])).resolves.toBeUndefined()
  })
})
