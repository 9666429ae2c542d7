/** Decode in a tab with its own storage, without a page, for tests of what is stored. */
import { base64Decode, hexEncode, hexText, type Range, utf8Encode } from '../../codec/index.ts'
import type { Paste } from '../features/paste/paste.ts'
import { flushWrites } from '../ui/flush-writes.ts'
import { BrowserTab, listDocuments, spellOut } from './browser-tab.ts'
import { createMemoryStorage } from './memory-storage.ts'

const hasWord = (stored: string, word: string): boolean =>
  [word, hexEncode(utf8Encode(word)), hexText(utf8Encode(word))].some((form) => stored.includes(form))

export async function openDecode() {
  const storage = createMemoryStorage()
  const tab = new BrowserTab(storage)
  await tab.go('decode/')
  const current = (): Paste => tab.model as Paste
  const change = async (input: string, foreign?: Range | 'all'): Promise<void> => {
    const isAll = foreign === 'all'
    current().change({ input, foreign, pasted: isAll ? foreign : undefined, inserted: isAll ? undefined : foreign })
    await current().settled()
    await flushWrites()
  }
  const list = async () => (await tab.session.documents.list()).filter(({ isUnlisted }) => !isUnlisted)
  /** Each listed document in a new tab. */
  const openAll = async (): Promise<Paste[]> => {
    const inTab = Object.entries(sessionStorage) as [string, string][]
    sessionStorage.clear()
    const pastes = await Promise.all((await list()).map((info) => new BrowserTab(storage).openRecent(info)))
    for (const [key, value] of inTab) sessionStorage.setItem(key, value)
    return pastes as Paste[]
  }
  return {
    tab,
    get paste() {
      return current()
    },
    change,
    list,
    openAll,
    insert(added: string, at = current().showText().text.length) {
      const { text } = current().showText()
      return change(text.slice(0, at) + added + text.slice(at), { start: at, end: at + added.length })
    },
    async edit(value: string | number, index = 0, path = 'body.GroupId') {
      await listDocuments(current())[index]!.edit({ op: 'set', path, value })
      await flushWrites()
    },
    isStored: (word: string): boolean => hasWord(spellOut([...storage.held.values()]), word),
    isInTab(word: string): boolean {
      const decode = (_: string, value: { $bytes?: string } | null): unknown =>
        value?.$bytes === undefined ? value : base64Decode(value.$bytes)
      const entries = Object.entries(sessionStorage).map(([, json]) => JSON.parse(json as string, decode) as unknown)
      return hasWord(spellOut(entries), word)
    },
  }
}
