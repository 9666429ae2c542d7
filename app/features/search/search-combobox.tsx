/** The search input with its list of matches. Choosing a match navigates to it. */
import { useCombobox } from 'downshift'
import { useLayoutEffect, useMemo, useState, type MouseEvent, type ReactNode } from 'react'
import { visibleText } from '../../../codec/index.ts'
import { Icon } from '../../ui/icons.tsx'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { isPlainClick } from '../../ui/keys.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { translateMode } from '../../text/translate-mode.ts'
import { lookUp } from '../course/look-up.ts'
import { acceptInput } from '../paste/accept-input.ts'
import { openPaste } from '../paste/active-paste.ts'
import { searchAll } from './search-all.ts'
import { KIND_HEADINGS, type SearchMatch } from './search-match.ts'
import { useSearchIndex, waitForMore, type LoadedIndex } from './use-search-index.ts'

interface SearchComboboxProps {
  readonly id: string
  readonly hint: string
  /** The text that was typed before this module had loaded. */
  readonly startText: string
}

/** The ARIA state while the list is empty, even if an entry was highlighted before. */
const NO_LIST = { 'aria-activedescendant': undefined, 'aria-expanded': false } as const

const STATUS_NOTES: Readonly<Record<Exclude<LoadedIndex['status'], 'complete'>, string>> = {
  loading: 'Searching the text…',
  'without-text': 'The site’s text could not be loaded, so only names were searched.',
}

/** A literal can have a name in it, which leads until the readers of bytes have loaded. */
const mayHoldBytes = (text: string): boolean => (text.match(/\d+/g)?.length ?? 0) >= 4

const withoutSpace = (text: string): string => text.replace(/\s+/g, '')

/** Focuses its input on mount, because it replaces the plain input that had the focus. */
export default function SearchCombobox({ id, hint, startText }: SearchComboboxProps) {
  const [text, setText] = useState(startText)
  const isTyped = text.trim() !== ''
  const { index, status } = useSearchIndex(isTyped)
  // The field joins the lines of what is pasted, but a dump or a source file needs them.
  const [pasted, setPasted] = useState('')
  const query = pasted.includes('\n') && withoutSpace(pasted) === withoutSpace(text) ? pasted : text
  const found = useMemo(() => searchAll(query, index), [query, index])
  // The kinds whose whole lists were asked for, until the text changes.
  const [unfolded, setUnfolded] = useState<readonly SearchMatch['kind'][]>([])
  const matches = useMemo(
    () => found.flatMap((match) => (match.rest && unfolded.includes(match.kind) ? match.rest : [match])),
    [found, unfolded],
  )
  const awaitsReaders = !index?.findBytes && status === 'loading' && mayHoldBytes(text)
  const isLedByName = matches[0]?.isBeforeText === true && !awaitsReaders
  const mayChange = status === 'loading' && !isLedByName
  const field = (): HTMLInputElement | null => document.querySelector(`input#${id}`)
  const combobox = useCombobox<SearchMatch>({
    id: `${id}-list`,
    inputId: id,
    items: matches,
    inputValue: text,
    selectedItem: null,
    initialIsOpen: true,
    defaultHighlightedIndex: 0,
    itemToString: (match) => match?.name ?? '',
    stateReducer(state, { type, changes }) {
      const { InputBlur, InputKeyDownEnter } = useCombobox.stateChangeTypes
      // The note that nothing matches stays.
      if (type === InputKeyDownEnter && matches.length === 0) return state
      if (type !== InputBlur && changes.selectedItem?.rest) return { ...state, selectedItem: changes.selectedItem }
      // Leaving the field, by Tab for instance, closes the list and chooses nothing.
      return type === InputBlur
        ? { ...changes, selectedItem: state.selectedItem, inputValue: state.inputValue }
        : changes
    },
    onSelectedItemChange: ({ selectedItem }) => {
      if (!selectedItem) return
      if (selectedItem.rest) return setUnfolded([...unfolded, selectedItem.kind])
      setText('')
      field()?.blur()
      if (selectedItem.input === undefined) lookUp(selectedItem.href)
      else void acceptInput(selectedItem.input, openPaste)
    },
  })
  const needsHighlight = combobox.isOpen && matches.length > 0 && combobox.highlightedIndex < 0
  const { setHighlightedIndex } = combobox
  // Matches can appear later, when the index loads. Highlight the first before the paint, so that Enter chooses it.
  useLayoutEffect(() => {
    if (needsHighlight) setHighlightedIndex(0)
  }, [needsHighlight, setHighlightedIndex])
  useLayoutEffect(() => {
    const input = document.querySelector<HTMLInputElement>(`input#${id}`)
    input?.focus()
    input?.setSelectionRange(startText.length, startText.length)
  }, [id, startText])

  const input = combobox.getInputProps({
    'aria-label': hint,
    // `onInputValueChange` would be too late: the next letter may have been typed by then.
    onChange: (event) => {
      setText(event.currentTarget.value)
      setUnfolded([])
    },
    onPaste: (event) => setPasted(event.clipboardData.getData('text/plain')),
    onFocus: () => combobox.openMenu(),
    onKeyDown: (event) => {
      // A match that the user has moved to is their choice.
      if (event.key === 'Enter' && mayChange && combobox.highlightedIndex <= 0) {
        Object.assign(event.nativeEvent, { preventDownshiftDefault: true })
        bufferKeys(waitForMore(index), event.nativeEvent)
      }
      if (event.key !== 'Escape') return
      setText('')
      combobox.closeMenu()
      field()?.blur()
    },
  })
  return (
    <>
      <div className="search-field">
        <Icon name="search" />
        <input
          {...input}
          {...(matches.length === 0 && NO_LIST)}
          type="text"
          placeholder={hint}
          autoComplete="off"
          spellCheck={false}
        />
        <kbd translate="no" aria-hidden="true">
          /
        </kbd>
      </div>
      <ul
        {...combobox.getMenuProps({ 'aria-label': 'What was found' })}
        // Browsers make scrollable elements tab stops, but this list closes when the field loses the focus.
        tabIndex={-1}
        className="search-list"
        hidden={!combobox.isOpen || matches.length === 0}
      >
        {combobox.isOpen && isTyped && !isLedByName && status !== 'complete' && (
          <li className="search-heading" role="presentation">
            {STATUS_NOTES[status]}
          </li>
        )}
        {combobox.isOpen &&
          matches.map((match, at) => (
            <Item
              key={`${match.kind} ${match.name} ${match.href}`}
              match={match}
              heading={isTyped && match.kind !== matches[at - 1]?.kind ? KIND_HEADINGS[match.kind] : undefined}
              isActive={at === combobox.highlightedIndex}
              option={combobox.getItemProps({ item: match, index: at })}
            />
          ))}
      </ul>
      {combobox.isOpen && matches.length === 0 && (
        <p className="search-list search-none" role="status">
          {status !== 'loading' && (
            <Phrase>
              Nothing matches “{visibleText(text)}”. Try other words, the initials of a name (<b>dtp</b> finds
              DescribeTopicPartitions), a number such as <b>35</b>, or a KIP.{' '}
            </Phrase>
          )}
          {status !== 'complete' && <span>{STATUS_NOTES[status]}</span>}
        </p>
      )}
    </>
  )
}

interface ItemProps {
  readonly match: SearchMatch
  /** Set for the first match of each kind. */
  readonly heading: string | undefined
  readonly isActive: boolean
  readonly option: { readonly onClick?: ((event: MouseEvent) => void) | undefined }
}

function Item({ match, heading, isActive, option }: ItemProps) {
  const { kind, number, name, letters, about, href, input, excerpt, path, rest } = match
  const isLink = input === undefined && rest === undefined
  const onClick = (event: MouseEvent): void => {
    if (isLink && !isPlainClick(event)) return
    event.preventDefault()
    option.onClick?.(event)
  }
  return (
    <>
      {heading !== undefined && (
        <li className="search-heading" role="presentation">
          {heading}
        </li>
      )}
      <li role="presentation">
        <a
          {...option}
          href={isLink ? href : undefined}
          tabIndex={-1}
          onClick={onClick}
          className={`search-item is-${kind}${isActive ? ' is-active' : ''}`}
        >
          <span className="search-key" translate="no">
            {number}
          </span>
          <Phrase as="span" className="search-name" translate={translateMode(name)}>
            {highlight(name, letters)}
          </Phrase>
          {about !== '' && <span className="search-about">{about}</span>}
          {path !== undefined && (
            <span className="search-about search-path" translate="no">
              {path}
            </span>
          )}
          {excerpt && (
            <Phrase as="span" className="search-about search-excerpt">
              {excerpt.map((piece, i) =>
                i % 2 === 0 ? (
                  piece
                ) : (
                  <b key={i} translate={translateMode(piece)}>
                    {piece}
                  </b>
                ),
              )}
            </Phrase>
          )}
        </a>
      </li>
    </>
  )
}

/** Renders the name with the matched letters in bold. */
function highlight(name: string, letters: readonly number[]): ReactNode {
  if (letters.length === 0) return name
  const marked = new Set(letters)
  const runs: { text: string; bold: boolean }[] = []
  Array.from(name).forEach((letter, index) => {
    const last = runs.at(-1)
    if (last?.bold === marked.has(index)) last.text += letter
    else runs.push({ text: letter, bold: marked.has(index) })
  })
  return runs.map((run, index) => (run.bold ? <b key={index}>{run.text}</b> : run.text))
}
