/** The named values of a field: their order, and those that match what is typed. */
import { useEffect } from 'react'
import { createStore, useStore } from 'zustand'
import { leadsContent, listVersionChoices, meaningsOf, type Layout, type MeaningChoice } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import type * as ApiErrors from './api-errors.ts'

const store = createStore<{ readonly loaded?: typeof ApiErrors }>(() => ({}))

/** `what` is as for `loadCode`. */
export async function loadApiErrors(what?: string): Promise<typeof ApiErrors> {
  const loaded = await loadCode(() => import('./api-errors.ts'), what)
  if (!store.getState().loaded) store.setState({ loaded })
  return loaded
}

const findVersions = (layout: Layout, row: number): readonly MeaningChoice[] | undefined =>
  leadsContent(layout, row) ? listVersionChoices(layout, row) : undefined

/** Whether the row's editor offers a list of named values. */
export const hasNamedValues = (layout: Layout, row: number): boolean =>
  (findVersions(layout, row) ?? meaningsOf(layout, row)?.values ?? []).length > 1

/** The named values of a row. Error codes begin with NONE and the errors of the frame's API. */
export function useNamedValues(layout: Layout, row: number): readonly MeaningChoice[] {
  const { table, values = [] } = (row >= 0 && meaningsOf(layout, row)) || {}
  const { schema } = layout.subject
  const apiKey = table === 'errors' && schema?.type === 'response' ? schema.apiKey : undefined
  useEffect(() => void (apiKey !== undefined && loadApiErrors()), [apiKey])
  const loaded = useStore(store, (state) => state.loaded)
  if (apiKey === undefined || !loaded) return (row >= 0 && findVersions(layout, row)) || values
  const codes = [0, ...loaded.apiHelp(apiKey).errors.map(({ code }) => code)]
  const first = [...new Set(codes)].flatMap((code) => values.filter(({ value }) => value === code))
  return [...first, ...values.filter((choice) => !first.includes(choice))]
}

const plain = (name: string): string =>
  name
    .trim()
    .toLowerCase()
    .replaceAll(/[\s_.-]+/g, ' ')

/**
 * The choices with a word that begins with the text, in any case and with any separators. The whole name comes first,
 * and the others keep their order. A text that does not begin with a letter matches only a whole name.
 */
export function matchNames(choices: readonly MeaningChoice[], text: string): MeaningChoice[] {
  const typed = plain(text)
  const whole = choices.find(({ name }) => name === text) ?? choices.find(({ name }) => plain(name) === typed)
  const isPartial = (choice: MeaningChoice): boolean =>
    choice !== whole && ` ${plain(choice.name)}`.includes(` ${typed}`)
  return [...(whole ? [whole] : []), ...(/^\s*_*\p{L}/u.test(text) ? choices.filter(isPartial) : [])]
}
