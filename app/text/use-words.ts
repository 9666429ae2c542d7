/** Descriptions, loaded after the first paint for all components. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { loadWords, type ApiInfo, type Words } from '../../codec/index.ts'
import { loadCode } from '../ui/load-code.ts'

const store = createStore<{ readonly words: Words | null }>()(() => ({ words: null }))

/** Loads the words; from then on every component has them. */
async function fetchWords(): Promise<Words> {
  const words = await loadWords()
  if (words !== store.getState().words) store.setState({ words })
  return words
}

const summaries = new Map<number, string>()

/** Gives the line about an API that its own page carries, which is shown until the words have arrived. */
export const provideSummary = ({ apiKey }: ApiInfo, text: string): void => void summaries.set(apiKey, text)

/** What an API is for, in one line. */
export const useSummary = ({ apiKey }: ApiInfo): string | undefined =>
  useWords()?.api(apiKey).summary ?? summaries.get(apiKey)

/** The words, or null until they have arrived. */
export function useWords(): Words | null {
  useEffect(() => void loadCode(fetchWords), [])
  return useStore(store, ({ words }) => words)
}
