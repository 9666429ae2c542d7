/** The field in which a value is typed, and the sentence on what it amounts to or why it does not fit. */
import { useEffect, useId, type ReactNode } from 'react'
import type { Draft } from './use-draft.ts'

interface DraftFieldProps {
  readonly draft: Draft
  readonly label: string
  /** Whether it holds text of any length, in as many lines as that takes. */
  readonly long?: boolean
  readonly isNull?: boolean
  /** Why nothing can be typed; undefined where it can. */
  readonly fixed?: string | undefined
  /** What the value amounts to. */
  readonly note?: string | undefined
  /** Other ways to choose the value, between field and sentence. */
  readonly children?: ReactNode
}

/** Characters of a line, and lines before the field scrolls. */
const COLUMNS = 64
const MOST_LINES = 8

/** The sentence is always there, so that readers of screens hear when it changes. */
export function DraftField({ draft, label, long = false, isNull = false, fixed, note, children }: DraftFieldProps) {
  const noteId = useId()
  const { attach, text, message, hint, change, onPaste, onBlur, onKeyDown } = draft
  useEffect(() => {
    if (message !== undefined) document.getElementById(noteId)?.parentElement?.scrollIntoView({ block: 'nearest' })
  }, [message, noteId])
  const shared = {
    ref: attach,
    'data-editor': '',
    className: 'editor-input',
    tabIndex: -1,
    'aria-label': label,
    'aria-invalid': message !== undefined,
    'aria-describedby': noteId,
    readOnly: fixed !== undefined,
    title: fixed,
    placeholder: isNull ? 'null' : undefined,
    autoComplete: 'off',
    autoCapitalize: 'off',
    spellCheck: false,
    value: text,
    onPaste,
    onBlur,
    onKeyDown,
  }
  return (
    <>
      {long ? (
        <textarea {...shared} rows={linesOf(text)} onChange={(event) => change(event.target.value)} />
      ) : (
        <input
          {...shared}
          size={Math.min(Math.max(text.length + 1, 6), 28)}
          inputMode="text"
          onChange={(event) => change(event.target.value)}
        />
      )}
      {children}
      <span
        id={noteId}
        className={
          message !== undefined ? 'editor-message' : hint === undefined ? 'editor-note' : 'editor-note is-hint'
        }
        role="status"
      >
        {message ?? hint ?? (isNull ? undefined : note)}
      </span>
    </>
  )
}

/** Lines that a text takes in the field, as far as it grows. */
function linesOf(text: string): number {
  let lines = 0
  for (const line of text.split(/\r\n?|\n/)) {
    lines += Math.max(1, Math.ceil(line.length / COLUMNS))
    if (lines >= MOST_LINES) return MOST_LINES
  }
  return lines
}
