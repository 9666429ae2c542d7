/** The input for a value, with a note on its size or a message on why it does not fit. */
import { useEffect, useId, type AriaAttributes, type ChangeEvent, type ReactNode } from 'react'
import { MASK } from '../../../codec/index.ts'
import { endHover } from '../../document/selection.ts'
import type { FieldDraft } from './use-draft.ts'

interface DraftFieldProps {
  readonly draft: FieldDraft
  readonly label: string
  /** Whether it is a textarea that grows with its text. */
  readonly long?: boolean
  readonly isNull?: boolean
  /** Why it is read-only; undefined if it is editable. */
  readonly fixed?: string | undefined
  /** A note on the value, such as its size. */
  readonly note?: string | undefined
  readonly attributes?: AriaAttributes | undefined
  /** Other controls for the value, between the input and the note. */
  readonly children?: ReactNode
}

/** The characters per line of the textarea, and how many lines it shows before it scrolls. */
const COLUMNS = 64
const MAX_LINES = 8

/** The note's element is always mounted, so that screen readers announce its changes. */
export function DraftField({
  draft,
  label,
  long = false,
  isNull = false,
  fixed,
  note,
  attributes,
  children,
}: DraftFieldProps) {
  const noteId = useId()
  const { attach, text, hidesValue, message, hint, change, onPaste, onBlur, onKeyDown } = draft
  useEffect(() => {
    if (message !== undefined) document.getElementById(noteId)?.parentElement?.scrollIntoView({ block: 'nearest' })
  }, [message, noteId])
  const valueNote = hidesValue ? `${MASK} Typing replaces it.` : note
  const spellsNull = message === undefined && /^null$/i.test(text)
  const onChange = ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>): void => {
    // The inspector returns from the row under a resting pointer to the typed one.
    endHover()
    change(target.value)
  }
  const shared = {
    ...attributes,
    ref: attach,
    'data-editor': '',
    className: spellsNull ? 'editor-input is-quoted' : 'editor-input',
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
    onChange,
    onPaste,
    onBlur,
    onKeyDown,
  }
  return (
    <>
      {long ? (
        <textarea translate="no" {...shared} rows={linesOf(text)} />
      ) : (
        <input {...shared} size={Math.min(Math.max(text.length + 1, 6), 28)} inputMode="text" />
      )}
      {children}
      <span
        id={noteId}
        className={
          message !== undefined ? 'editor-message' : hint === undefined ? 'editor-note' : 'editor-note is-hint'
        }
        role="status"
      >
        {message ?? hint ?? (isNull ? undefined : valueNote)}
      </span>
    </>
  )
}

/** The height of the textarea in lines. */
function linesOf(text: string): number {
  let lines = 0
  for (const line of text.split(/\r\n?|\n/)) {
    lines += Math.max(1, Math.ceil(line.length / COLUMNS))
    if (lines >= MAX_LINES) return MAX_LINES
  }
  return lines
}
