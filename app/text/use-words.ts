/** Descriptions, loaded after the first paint for all components. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { loadWords, type ApiInfo, type Words } from '../../codec/index.ts'
import { loadCode } from '../ui/load-code.ts'

const store = createStore<{ readonly words: Words | null }>()(() => ({ words: null }))

/** Loads the descriptions and shares them with every component. */
async function fetchWords(): Promise<Words> {
  const words = await loadWords()
  if (words !== store.getState().words) store.setState({ words })
  return words
}

/** The few descriptions that a prerendered page shows, by the arguments that they were looked up with. */
export type PageWords = Record<string, string | undefined>

let pageWords: Words | null = null

/**
 * Provides them until all descriptions have loaded, so that the first render equals the HTML. The build passes
 * `source`, and `texts` then collects what the page looks up.
 */
export function providePageWords(texts: PageWords | null, source?: Words): void {
  const find = (key: string, text: string | undefined): string | undefined => (texts![key] ??= text)
  pageWords = texts && {
    field: (message, path) => find([message, ...path].join('.'), source?.field(message, path)),
    node: (key) => find(key, source?.node(key)),
    api: (apiKey) => ({ summary: find(String(apiKey), source?.api(apiKey).summary) }),
  }
}

/** What an API is for, in one line. */
export const useSummary = ({ apiKey }: ApiInfo): string | undefined => useWords()?.api(apiKey).summary

/** All descriptions. Until they have loaded: only those of the prerendered page, or null. */
export function useWords(): Words | null {
  useEffect(() => void loadCode(fetchWords), [])
  return useStore(store, ({ words }) => words) ?? pageWords
}
