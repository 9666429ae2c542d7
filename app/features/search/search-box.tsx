/** The search field of the top bar: a plain input until it is first entered, then the combobox takes its place. */
import { useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Icon } from '../../ui/icons.tsx'
import { bufferKeys } from '../../ui/key-buffer.ts'
import { loadCode } from '../../ui/load-code.ts'
import type SearchCombobox from './search-combobox.tsx'
import './search.css'

const load = (what?: string) => loadCode(() => import('./search-combobox.tsx'), what)

/** What the field says before anything is typed. */
const SEARCH_HINT = 'Find an API, field or error, or paste hex'

interface SearchBoxProps {
  /** The first box of the page is the one that the slash key goes to. */
  readonly id: string
}

/** The field. Text that is typed before the combobox is loaded is kept. */
export function SearchBox({ id }: SearchBoxProps) {
  // Not lazy and Suspense: their fallback would be another input, and the focus would be lost on the way.
  const [Combobox, setCombobox] = useState<typeof SearchCombobox>()
  const [text, setText] = useState('')
  const input = useRef<HTMLInputElement>(null)
  const enter = async (): Promise<void> => {
    const loaded = (await load('The search')).default
    // The focus does not return to a field that the user has left meanwhile.
    if (document.activeElement === input.current) flushSync(() => setCombobox(() => loaded))
  }
  // The field may have got the focus before hydration.
  useLayoutEffect(() => {
    if (document.activeElement !== input.current) return
    setText(input.current!.value)
    void enter()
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
          <kbd aria-hidden="true">/</kbd>
        </div>
      )}
    </div>
  )
}
