/** The control that corrects which client printed the error messages. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { CLIENT_LABELS, CLIENTS, type KafkaClient } from '../../../../../codec/index.ts'
import { Choice } from '../../../../features/paste/spec-choice.tsx'

/** Null for the client that the text shows. */
const chosenClientStore = createStore<KafkaClient | null>()(() => null)

export const useChosenClient = (): KafkaClient | null => useStore(chosenClientStore)

/** The choice ends with the answers that it was made for. */
export function useClientChoiceWhile(hasAnswers: boolean): void {
  useEffect(() => (hasAnswers ? () => chosenClientStore.setState(null, true) : undefined), [hasAnswers])
}

export function ClientChoice({ detected }: { readonly detected: KafkaClient | null }) {
  const chosen = useChosenClient()
  return (
    <Choice
      label="Client"
      origin={chosen ? 'chosen' : detected ? 'detected' : ''}
      value={chosen ?? ''}
      onChoose={(value) => chosenClientStore.setState((value || null) as KafkaClient | null, true)}
    >
      <option value="">{chosen ? 'Detect automatically' : detected ? CLIENT_LABELS[detected] : 'Not detected'}</option>
      {CLIENTS.map((client) => (
        <option key={client} value={client}>
          {CLIENT_LABELS[client]}
        </option>
      ))}
    </Choice>
  )
}
