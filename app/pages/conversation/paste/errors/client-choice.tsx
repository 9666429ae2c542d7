/** The user's correction of which client printed the error messages. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { KafkaClient } from '../../../../../codec/index.ts'

/** Null for the client that the text shows. */
export const chosenClientStore = createStore<KafkaClient | null>()(() => null)

export const useChosenClient = (): KafkaClient | null => useStore(chosenClientStore)

/** The choice ends with the answers that it was made for. */
export function useClientChoiceWhile(hasAnswers: boolean): void {
  useEffect(() => (hasAnswers ? () => chosenClientStore.setState(null, true) : undefined), [hasAnswers])
}
