/** The controls of Find. They are in the first script and take typing at once; the search loads on first use. */
import { type KeyboardEvent, Suspense, useState } from 'react'
import type { SearchForm } from '../../../codec/index.ts'
import { IconButton } from '../../ui/button.tsx'
import { commandLetter, isComposing } from '../../ui/keys.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import type { BarGrid } from './grid-bar.tsx'
import type { Query } from './use-search.ts'

const FindResult = lazyPart(async () => (await import('./find-result.tsx')).FindResult, 'Find')

const FORMS: readonly (readonly [form: SearchForm, label: string])[] = [
  ['any', 'anything'],
  ['hex', 'hex'],
  ['text', 'text'],
  ['number', 'a number'],
]

export function FindBar({ onClose, ...grid }: BarGrid & { readonly onClose: () => void }) {
  const [query, setQuery] = useState<Query>({ text: '', form: 'any', steps: 0 })
  const { text, form } = query
  const step = (by: number): void => setQuery({ ...query, steps: query.steps + by })
  const stepByKey = (event: KeyboardEvent): void => {
    const isEnterInInput = event.key === 'Enter' && event.target instanceof HTMLInputElement
    const asksForNext = isEnterInInput || event.key === 'F3' || commandLetter(event) === 'g'
    if (!asksForNext || isComposing(event.nativeEvent)) return
    event.preventDefault()
    step(event.shiftKey ? -1 : 1)
  }
  return (
    <div role="search" aria-label="Find in the frame" onKeyDown={stepByKey}>
      <label className="grid-bar-field">
        Find
        <input
          value={text}
          placeholder="name, value or hex"
          spellCheck={false}
          autoComplete="off"
          autoCapitalize="off"
          onChange={(event) => setQuery({ text: event.target.value, form, steps: 0 })}
        />
      </label>
      <label>
        as
        <select value={form} onChange={(event) => setQuery({ text, form: event.target.value as SearchForm, steps: 0 })}>
          {FORMS.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <IconButton icon="close" label="Close the search (Esc)" onClick={onClose} />
      <div className="find-result">
        <Suspense fallback={<span role="status">{text && 'Searching…'}</span>}>
          <FindResult {...grid} query={query} onStep={step} />
        </Suspense>
      </div>
    </div>
  )
}
