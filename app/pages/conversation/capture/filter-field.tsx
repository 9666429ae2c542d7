/** The filter box, with completion of the term at the cursor. */
import { useCombobox } from 'downshift'
import { useEffect, useRef, useState, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'
import { completeFilter, type Completion, type FilterNames, formatCount, visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { focusList } from './conversation-rows.tsx'

export const FILTER_FIELD = 'exchange-filter'

function resultOf({ filter, matches, failures, isFiltering, filtered, hint, log }: ConversationState): string {
  if (filter === '') return ''
  const failed = failures === 0 ? '' : `, ${formatCount(failures, 'failed connection')}`
  const progress = isFiltering ? ` so far, ${(filtered * 100).toFixed(0)}% searched` : ''
  const files = log && log.files > 0 ? `, ${formatCount(log.files, 'other file')}` : ''
  const count = log ? formatCount(log.batches, 'batch', 'batches') + files : formatCount(matches, 'exchange')
  return `${count}${failed}${progress}${hint === undefined ? '' : `. ${hint}`}`
}

export function FilterField({
  state,
  placeholder,
  vocabulary,
}: {
  readonly state: ConversationState
  readonly placeholder?: string
  /** What to complete in place of the terms of traffic, and the values of those terms. */
  readonly vocabulary?: { readonly terms: FilterNames; readonly names: FilterNames } | undefined
}) {
  const conversation = useConversation()
  const text = useConversationState(({ filter }) => filter)
  const [names, setNames] = useState<FilterNames>({})
  /** The caret's position in the text; null unless the user is typing. */
  const [cursor, setCursor] = useState<number | null>(null)
  const items =
    cursor === null ? [] : completeFilter(text.slice(0, cursor), { ...names, ...vocabulary?.names }, vocabulary?.terms)
  const isOpen = items.length > 0
  // A half-typed term often matches nothing. The filter is then applied without it, until the completions close.
  const isHalf = isOpen && items.every((item) => item.text !== text.slice(item.start, cursor!))
  const rest = isHalf ? text.slice(0, items[0]!.start) + text.slice(cursor!) : text
  const findsNothing =
    state.filter === text && !state.isFiltering && (state.matches === 0 || state.problem !== undefined)
  const isHeld = useRef(false)
  useEffect(() => {
    if (isHalf ? findsNothing : isHeld.current) conversation.filter(text, rest)
    isHeld.current = isHalf && (isHeld.current || findsNothing)
  }, [conversation, isHalf, findsNothing, text, rest])
  const accept = ({ start, text: term }: Completion): void => {
    const end = start + term.length
    flushSync(() => {
      conversation.filter(text.slice(0, start) + term + text.slice(cursor!))
      setCursor(/[:=]$/.test(term) ? end : null)
    })
    document.querySelector<HTMLInputElement>(`#${FILTER_FIELD}`)?.setSelectionRange(end, end)
  }
  const { getInputProps, getMenuProps, getItemProps, highlightedIndex } = useCombobox({
    items,
    isOpen,
    inputId: FILTER_FIELD,
    inputValue: text,
    selectedItem: null,
    itemToString: (item) => item?.text ?? '',
  })
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event
    const chosen = items[highlightedIndex]
    if (chosen && (key === 'Enter' || key === 'Tab')) {
      event.preventDefault()
      accept(chosen)
    }
    // Downshift moves and resets the highlight.
    if (isOpen && (key === 'ArrowDown' || key === 'ArrowUp' || (key === 'Enter' && chosen))) return
    Object.assign(event.nativeEvent, { preventDownshiftDefault: true })
    if (key === 'Escape' && isOpen) setCursor(null)
    else if (key === 'Escape' && text !== '') conversation.filter('')
    else if (key === 'Enter' || key === 'ArrowDown') {
      flushSync(() => {
        setCursor(null)
        conversation.showList()
      })
      focusList()
    } else return
    event.preventDefault()
  }
  return (
    <div className="list-filter">
      <input
        {...getInputProps({
          'aria-label': state.log ? 'Filter batches' : 'Filter exchanges',
          onKeyDown,
          onChange: ({ currentTarget }) => {
            conversation.filter(currentTarget.value)
            setCursor(currentTarget.selectionStart)
          },
          // It rejects only when the conversation has ended.
          onFocus: () => void conversation.names().then(setNames, () => undefined),
          onBlur: () => setCursor(null),
        })}
        type="search"
        role={undefined}
        aria-expanded={undefined}
        aria-describedby="filter-result"
        aria-keyshortcuts="f"
        aria-invalid={state.problem !== undefined}
        placeholder={placeholder ?? 'Filter by API, client, topic or any field'}
        spellCheck={false}
      />
      <kbd translate="no" aria-hidden="true">
        F
      </kbd>
      <ul {...getMenuProps({ 'aria-label': 'Completions' })} className="filter-completions" hidden={!isOpen}>
        {items.map((item, index) => (
          <li
            key={item.text}
            {...getItemProps({ item, index, onClick: () => accept(item) })}
            aria-selected={index === highlightedIndex}
          >
            <code>{visibleText(item.text)}</code> <span>{item.kind}</span>
          </li>
        ))}
      </ul>
      <span id="filter-result" className={state.problem === undefined ? '' : 'is-bad'} aria-live="polite">
        {state.problem ?? resultOf(state)}
      </span>
    </div>
  )
}
