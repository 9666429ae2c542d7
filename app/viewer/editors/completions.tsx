/** The list of names that match what is being typed into a value. The focus stays in the input. */
import { useEffect, useId, useRef, useState, type KeyboardEvent, type ReactElement } from 'react'
import type { MeaningChoice } from '../../../codec/index.ts'
import { isComposing } from '../../ui/keys.ts'
import { matchNames } from './named-values.ts'
import type { FieldDraft } from './use-draft.ts'

const MAX_COMPLETIONS = 6

/**
 * Adds completion to a draft. `takesFirst` says that the draft's value is the first match until another is chosen, as
 * for a number; a string stays as it was typed.
 */
export function useCompletions(draft: FieldDraft, choices: readonly MeaningChoice[], takesFirst: boolean) {
  const id = useId()
  const [typed, setTyped] = useState('')
  const matches = typed === '' ? [] : matchNames(choices, typed).slice(0, MAX_COMPLETIONS)
  const textOf = ({ name, value }: MeaningChoice): string => (takesFirst ? name : String(value))
  const chosen = matches.findIndex((match) => textOf(match) === draft.text)
  // An undo or the list of all names can replace the text.
  const isOpen = matches.length > 0 && (draft.text === typed || chosen >= 0)
  const active = chosen < 0 && takesFirst ? 0 : chosen

  const onKeyDown = (event: KeyboardEvent<HTMLInputElement | HTMLTextAreaElement>): void => {
    const isArrow = (event.key === 'ArrowDown' || event.key === 'ArrowUp') && !event.altKey
    if (!isOpen || !isArrow || isComposing(event.nativeEvent)) return draft.onKeyDown(event)
    event.preventDefault()
    const next = event.key === 'ArrowDown' ? (active + 1) % matches.length : active <= 0 ? -1 : active - 1
    draft.change(textOf(matches.at(next)!))
  }
  const completing: FieldDraft = {
    ...draft,
    onKeyDown,
    change(text) {
      setTyped(text)
      draft.change(text)
    },
    onBlur(event) {
      setTyped('')
      draft.onBlur(event)
    },
  }
  const choose = (match: MeaningChoice): void => {
    setTyped('')
    draft.change(String(match.value))
  }
  return {
    draft: completing,
    attributes: choices.length > 0 && {
      'aria-autocomplete': 'list' as const,
      'aria-controls': isOpen ? id : undefined,
      'aria-activedescendant': isOpen && active >= 0 ? `${id}-${active}` : undefined,
    },
    list: isOpen && <Completions id={id} matches={matches} active={active} onChoose={choose} />,
  }
}

interface CompletionsProps {
  readonly id: string
  readonly matches: readonly MeaningChoice[]
  readonly active: number
  readonly onChoose: (match: MeaningChoice) => void
}

/** Pixels between the input and the list, and between the list and the window's edge. */
const GAP = 4

/** The list has a fixed position, so that no scrolling box clips it. It opens upward where there is no room below. */
function Completions({ id, matches, active, onChoose }: CompletionsProps): ReactElement {
  const element = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    const list = element.current!
    const place = (): void => {
      const { left, top, bottom } = list.parentElement!.querySelector('[data-editor]')!.getBoundingClientRect()
      const fitsBelow = bottom + GAP + list.offsetHeight <= (window.visualViewport?.height ?? innerHeight)
      list.style.left = `${Math.max(GAP, Math.min(left, innerWidth - list.offsetWidth - GAP))}px`
      list.style.top = `${fitsBelow ? bottom + GAP : top - GAP - list.offsetHeight}px`
    }
    // The top layer escapes the containers around the tree.
    if ('showPopover' in list && !list.matches(':popover-open')) list.showPopover()
    place()
    document.addEventListener('scroll', place, { capture: true, passive: true })
    return () => document.removeEventListener('scroll', place, { capture: true })
  })
  return (
    <span
      ref={element}
      id={id}
      className="completions"
      popover="manual"
      role="listbox"
      aria-label="Matching names"
      onMouseDown={(event) => event.preventDefault()}
    >
      {matches.map((match, index) => (
        <span
          key={String(match.value)}
          translate="no"
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === active}
          onClick={() => onChoose(match)}
        >
          {match.name} {match.name !== match.value && <small>{String(match.value)}</small>}
        </span>
      ))}
    </span>
  )
}
