/** Loads what the search box searches: the names at once, and the large parts at the first letter. */
import { useEffect, useMemo, useState } from 'react'
import { rootUrl } from '../../routing/root-url.ts'
import { loadCode, LoadFailure, tryToLoad } from '../../ui/load-code.ts'
import { loadSearchIndex, type SearchIndex } from './search-index.ts'
import { TEXT_INDEX_META } from './text-index-meta.ts'

type TextPart = Pick<SearchIndex, 'text'>

let loadingText: Promise<TextPart> | undefined

/** If loading fails it rejects, and can be called again. A site that was not built has no text to search. */
function loadText(): Promise<TextPart> {
  const file = document.querySelector<HTMLMetaElement>(`meta[name="${TEXT_INDEX_META}"]`)?.content
  if (file === undefined) return Promise.resolve({})
  loadingText ??= tryToLoad(() =>
    Promise.all([import('./search-text.ts'), fetch(new URL(file, rootUrl))])
      .then(async ([{ createTextSearch }, response]) => ({ text: createTextSearch(await response.text()) }))
      .catch(() => Promise.reject(new LoadFailure())),
  ).catch((error: unknown) => {
    loadingText = undefined
    throw error
  })
  return loadingText
}

const loadReaders = (): Promise<Pick<SearchIndex, 'findBytes'>> => tryToLoad(() => import('./search-bytes.ts'))

/** Resolves when the next parts have loaded. The large ones may also have failed. */
export const waitForMore = (index: SearchIndex | null): Promise<unknown> =>
  index ? Promise.allSettled([loadText(), loadReaders()]) : loadSearchIndex()

export interface LoadedIndex {
  /** Until it has loaded, only APIs are found. */
  readonly index: SearchIndex | null
  readonly status: 'loading' | 'complete' | 'without-text'
}

export function useSearchIndex(isTyped: boolean): LoadedIndex {
  const names = usePart(loadSearchIndex, true).part
  const text = usePart(loadText, isTyped)
  const readers = usePart(loadReaders, isTyped)
  return useMemo(() => {
    const index = names ? { ...names, text: text.part?.text, findBytes: readers.part?.findBytes } : null
    const isLoading = !names || !text.isSettled || !readers.isSettled
    return { index, status: isLoading ? 'loading' : text.part ? 'complete' : 'without-text' }
  }, [names, text, readers])
}

interface Loading<T> {
  readonly part?: T
  /** Whether it has loaded or failed. */
  readonly isSettled: boolean
}

/** What fails to load is tried again in the background. */
function usePart<T>(load: () => Promise<T>, isWanted: boolean): Loading<T> {
  const [loading, setLoading] = useState<Loading<T>>({ isSettled: false })
  useEffect(() => {
    if (!isWanted) return
    let isStale = false
    const settle = (part?: T): void => {
      if (!isStale) setLoading({ part, isSettled: true })
    }
    void loadCode(async () => {
      if (isStale) return
      try {
        settle(await load())
      } catch (error) {
        settle()
        throw error
      }
    })
    return () => {
      isStale = true
    }
  }, [load, isWanted])
  return loading
}
