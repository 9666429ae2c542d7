/** Descriptions, loaded after the first paint for all components. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { loadDescriptions, type ApiInfo, type Descriptions } from '../../codec/index.ts'
import { loadCode } from '../ui/load-code.ts'

const store = createStore<{ readonly descriptions: Descriptions | null }>()(() => ({ descriptions: null }))

/** Loads the descriptions and shares them with every component. */
async function fetchDescriptions(): Promise<Descriptions> {
  const descriptions = await loadDescriptions()
  if (descriptions !== store.getState().descriptions) store.setState({ descriptions })
  return descriptions
}

/** The few descriptions that a prerendered page shows, by the arguments that they were looked up with. */
export type PageDescriptions = Record<string, string | undefined>

let pageDescriptions: Descriptions | null = null

/**
 * Provides the page's descriptions until all descriptions have loaded, so that the first render equals the HTML. The
 * build passes `source`, and `texts` then collects what the page looks up.
 */
export function providePageDescriptions(texts: PageDescriptions | null, source?: Descriptions): void {
  const find = (key: string, text: string | undefined): string | undefined => (texts![key] ??= text)
  pageDescriptions = texts && {
    field: (message, path) => find([message, ...path].join('.'), source?.field(message, path)),
    node: (key) => find(key, source?.node(key)),
    api: (apiKey) => ({ summary: find(String(apiKey), source?.api(apiKey).summary) }),
  }
}

/** What an API is for, in one line. */
export const useSummary = ({ apiKey }: ApiInfo): string | undefined => useDescriptions()?.api(apiKey).summary

/** All descriptions. Until they have loaded: only those of the prerendered page, or null. */
export function useDescriptions(): Descriptions | null {
  useEffect(() => void loadCode(fetchDescriptions), [])
  return useStore(store, ({ descriptions }) => descriptions) ?? pageDescriptions
}
