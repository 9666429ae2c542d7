import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { flushWrites } from '../ui/flush-writes.ts'
import { createAutosave, type DocumentSnapshot, type SaveResult } from './autosave.ts'
import { createStoredDocuments, type StoredDocuments } from './stored-documents.ts'
import { createMemoryStorage } from '../testing/memory-storage.ts'

const draftOf = (content: string): DocumentSnapshot => ({
  href: 'api/Fetch/',
  title: 'Fetch v12',
  about: '',
  size: 1,
  kind: 'edited',
  content,
})

/** Tabs of one browser: documents and locks are the same for all. */
function createBrowser() {
  const documents = createStoredDocuments(createMemoryStorage())
  const claimed = new Set<string>()
  const written: SaveResult[] = []
  let copies = 0
  const openTab = (id: string, readAt?: number) => {
    const own = new Set<string>()
    let text = ''
    const changed = createAutosave(id, {
      documents,
      ...(readAt !== undefined && { readAt }),
      claim: (wanted) => {
        if (claimed.has(wanted)) return Promise.resolve(false)
        claimed.add(wanted)
        own.add(wanted)
        return Promise.resolve(true)
      },
      draft: () => (text === '' ? null : text === 'secret' ? text : draftOf(text)),
      rename: () => `copy ${++copies}`,
      onWritten: (result) => written.push(result),
    })
    return {
      write: (next: string) => {
        text = next
        changed()
      },
      close: () => own.forEach((id) => claimed.delete(id)),
    }
  }
  return { documents, openTab, written }
}

const contentOf = async (documents: StoredDocuments, id: string) => (await documents.read(id))?.content

describe('autosave', () => {
  beforeEach(() => vi.useFakeTimers())
  afterEach(() => vi.useRealTimers())

  it('writes a document after a rest, and at once at flushWrites', async () => {
    const { documents, openTab } = createBrowser()
    const tab = openTab('a')
    tab.write('one')
    await vi.runAllTimersAsync()
    expect(await contentOf(documents, 'a')).toBe('one')
    tab.write('two')
    await flushWrites()
    expect(await contentOf(documents, 'a')).toBe('two')
  })

  it('leaves a stored document whose secret it recognises, but removes what it wrote itself', async () => {
    const { documents, openTab, written } = createBrowser()
    const changedAt = Date.now()
    await documents.write({ ...draftOf(''), id: 'a', changedAt }, 'of an earlier release')
    const tab = openTab('a', changedAt)
    const storedAfter = async (text: string) => {
      tab.write(text)
      await flushWrites()
      return contentOf(documents, 'a')
    }
    expect(await storedAfter('secret')).toBe('of an earlier release')
    expect(await storedAfter('sec')).toBe('sec')
    expect(await storedAfter('secret')).toBeUndefined()
    expect(written).toEqual(['skipped', 'stored', 'removed'])
  })

  it('removes a document that has nothing to keep any more', async () => {
    const { documents, openTab, written } = createBrowser()
    const tab = openTab('a')
    tab.write('secret soon')
    await flushWrites()
    tab.write('')
    await flushWrites()
    expect(await documents.list()).toEqual([])
    expect(written).toEqual(['stored', 'skipped'])
  })

  it('says that a document is stored only when the storage has its last change', async () => {
    const { openTab, written } = createBrowser()
    const tab = openTab('a')
    tab.write('one')
    const isStored = flushWrites()
    tab.write('two')
    const isAlsoStored = flushWrites()
    tab.write('three')
    await Promise.all([isStored, isAlsoStored])
    expect(written).toEqual([])
    await flushWrites()
    expect(written).toEqual(['stored'])
  })

  it('writes a copy while another tab has the document', async () => {
    const { documents, openTab } = createBrowser()
    openTab('a').write('first tab')
    await flushWrites()
    const { changedAt } = (await documents.list())[0]!
    openTab('a', changedAt).write('second tab')
    await flushWrites()
    expect(await contentOf(documents, 'a')).toBe('first tab')
    expect(await contentOf(documents, 'copy 1')).toBe('second tab')
  })

  it('writes a copy when another tab has changed the document since, and was closed', async () => {
    const { documents, openTab } = createBrowser()
    const first = openTab('a')
    first.write('as both tabs showed it')
    await flushWrites()
    const { changedAt } = (await documents.list())[0]!
    vi.advanceTimersByTime(1)
    first.write('changed in the first tab')
    await flushWrites()
    first.close()
    openTab('a', changedAt).write('changed in the second tab')
    await flushWrites()
    expect(await contentOf(documents, 'a')).toBe('changed in the first tab')
    expect(await contentOf(documents, 'copy 1')).toBe('changed in the second tab')
  })

  it('goes on writing a document that was loaded again', async () => {
    const { documents, openTab } = createBrowser()
    const before = openTab('a')
    before.write('one')
    await flushWrites()
    before.close()
    openTab('a', (await documents.list())[0]!.changedAt).write('two')
    await flushWrites()
    expect(await documents.list()).toHaveLength(1)
    expect(await contentOf(documents, 'a')).toBe('two')
  })
})
