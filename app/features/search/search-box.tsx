/** The search field of the top bar: a plain input until it is first entered, then the combobox takes its place. */
import { useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Icon } from '../../ui/icons.tsx'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { loadCode } from '../../ui/load-code.ts'
import type SearchCombobox from './search-combobox.tsx'
import './search.css'

const load = (what?: string) => loadCode(() => import('./search-combobox.tsx'), what)

/** The placeholder and accessible name of the input. */
const SEARCH_HINT = 'Find an API, error or answer, or paste hex'

interface SearchBoxProps {
  /** The id of the input. The slash key focuses the first search box of the page. */
  readonly id: string
}

/** Text that is typed while the combobox loads is handed over to it. */
export function SearchBox({ id }: SearchBoxProps) {
  // `lazy` and `Suspense` would mount a second input as their fallback, and the focus would be lost.
  const [Combobox, setCombobox] = useState<typeof SearchCombobox>()
  const [text, setText] = useState('')
  const input = useRef<HTMLInputElement>(null)
  const enter = async (): Promise<void> => {
    const loaded = (await load('The search')).default
    // The combobox takes the focus, so it must not appear if the user has left the input meanwhile.
    if (document.activeElement === input.current) flushSync(() => setCombobox(() => loaded))
  }
  // The field may have got text and the focus before hydration.
  useLayoutEffect(() => {
    setText(input.current!.value)
    if (document.activeElement === input.current) void enter()
  }, [])
  return (
    <div className="search" role="search">
      {Combobox ? (
        <Combobox id={id} hint={SEARCH_HINT} startText={text} />
      ) : (
        <div className="search-field">
          <Icon name="search" />
          <input
            ref={input}
            id={id}
            type="text"
            role="combobox"
            aria-expanded="false"
            aria-autocomplete="list"
            aria-label={SEARCH_HINT}
            placeholder={SEARCH_HINT}
            autoComplete="off"
            spellCheck={false}
            value={text}
            onChange={(event) => setText(event.target.value)}
            onFocus={() => void enter()}
            onKeyDown={({ key, nativeEvent }) => {
              if (/^(Enter|Escape|Arrow(Up|Down))$/.test(key)) bufferKeys(enter(), nativeEvent)
            }}
            onPointerEnter={() => void load()}
          />
          <kbd translate="no" aria-hidden="true">
            /
          </kbd>
        </div>
      )}
    </div>
  )
}
