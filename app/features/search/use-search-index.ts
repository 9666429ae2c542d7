/** Loads what the search box searches: the names at once, and the site's text at the first letter, because it is large. */
import { useEffect, useMemo, useState } from 'react'
import { rootUrl } from '../../routing/root-url.ts'
import { loadCode, LoadFailure, tryToLoad } from '../../ui/load-code.ts'
import { loadSearchIndex, type SearchIndex } from './search-index.ts'
import { TEXT_INDEX_META } from './text-index-meta.ts'

type TextPart = Pick<SearchIndex, 'text'> & { readonly hasFailed?: boolean }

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

/** Resolves when the next part has loaded. The text may also have failed. */
export const waitForMore = (index: SearchIndex | null): Promise<unknown> =>
  index ? Promise.allSettled([loadText()]) : loadSearchIndex()

export interface LoadedIndex {
  /** Until it has loaded, only APIs are found. */
  readonly index: SearchIndex | null
  readonly status: 'loading' | 'complete' | 'without-text'
}

/** What fails to load is tried again in the background. */
export function useSearchIndex(isTyped: boolean): LoadedIndex {
  const [names, setNames] = useState<SearchIndex>()
  const [part, setPart] = useState<TextPart>()
  useEffect(() => {
    let isUnmounted = false
    void loadCode(loadSearchIndex).then((loaded) => isUnmounted || setNames(loaded))
    return () => {
      isUnmounted = true
    }
  }, [])
  useEffect(() => {
    if (!isTyped) return
    let isStale = false
    const show = (loaded: TextPart): void => {
      if (!isStale) setPart(loaded)
    }
    void loadCode(async () => {
      if (isStale) return
      try {
        show(await loadText())
      } catch (error) {
        show({ hasFailed: true })
        throw error
      }
    })
    return () => {
      isStale = true
    }
  }, [isTyped])
  return useMemo(() => {
    const index = names ? { ...names, text: part?.text } : null
    return { index, status: !names || !part ? 'loading' : part.hasFailed ? 'without-text' : 'complete' }
  }, [names, part])
}
