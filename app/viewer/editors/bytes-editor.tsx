/** Bytes typed as formatted JSON, text, hexadecimal or base64. */
import { useRef, useState } from 'react'
import { type Value, plural } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { Choice, openChoices } from './choice.tsx'
import { DraftField } from './draft-field.tsx'
import { formatJson, isJsonContainer, restoreWhitespace } from './json-text.ts'
import type { Parsed } from './parse-text.ts'
import { PartSteps } from './part-steps.tsx'
import { BYTES_FORMS, bytesOfText, naturalForm, textOfBytes, type BytesForm } from './text-of-bytes.ts'
import { useDraft } from './use-draft.ts'
import { usePart } from './use-part.ts'

interface BytesEditorProps {
  readonly path: string
  readonly label: string
  readonly value: Uint8Array
  /** Whether the empty value stands for null. */
  readonly isNull?: boolean
  readonly isMasked: boolean
}

/** The longest text that fits in the value column beside the format selector. */
const MAX_INLINE_CHARS = 18

/** The input with its choice of format, and the size in bytes. */
export function BytesEditor({ path, label, value, isNull = false, isMasked }: BytesEditorProps) {
  const { document } = useShownBytes()
  const part = usePart(value, (whole) => document.type(path, whole), isMasked)
  const natural = naturalForm(part.value)
  const text = !isMasked && natural === 'text' && part.value.length === value.length ? textOfBytes('text', value) : ''
  const [form, setForm] = useState<BytesForm | 'JSON'>(isJsonContainer(text) ? 'JSON' : natural)
  const forms = form === 'JSON' || isJsonContainer(text) ? (['JSON', ...BYTES_FORMS] as const) : BYTES_FORMS
  const format = (bytes: Value): string => {
    if (!(bytes instanceof Uint8Array)) return ''
    return form === 'JSON' ? formatJson(textOfBytes('text', bytes)) : textOfBytes(form, bytes)
  }
  const parse = (typed: string): Parsed => {
    if (form !== 'JSON') return bytesOfText(form, typed)
    // Otherwise the indentation, which only this view has, would end up in the bytes.
    if (!isJsonContainer(typed) && typed.includes('\n'))
      return { message: 'not valid JSON; switch to text to write it anyway' }
    return bytesOfText('text', restoreWhitespace(text, typed))
  }
  const draft = useDraft({
    path,
    label,
    isMasked,
    shown: format(part.value),
    parse,
    format,
    set: (bytes) => part.set(bytes as Uint8Array),
    setLong: (bytes) => part.set(bytes as Uint8Array).then(() => part.go(part.start)),
  })
  const showAs = (choice: typeof form): void => {
    draft.reset()
    setForm(choice)
  }
  const element = useRef<HTMLSpanElement>(null)
  const chooseForm = (choice: typeof form): void => {
    if (choice !== 'text' || draft.message === undefined) return showAs(choice)
    // What the other format has refused is written as text, and the typing goes on.
    setForm(choice)
    draft.change(draft.text, (typed) => bytesOfText('text', typed))
    element.current?.querySelector('textarea')?.focus()
  }
  const lossy = !isMasked && (form === 'text' || form === 'JSON') && natural === 'hex' && part.value.length > 0
  // "Fill with" or an undo can replace text by bytes that are none.
  const [seenNatural, setSeenNatural] = useState(natural)
  if (seenNatural !== natural) {
    setSeenNatural(natural)
    if (lossy) showAs('hex')
  }
  // The input moves only when it opens or its format changes, never during typing.
  const [opened, setOpened] = useState({ form, isWide: draft.text.length > MAX_INLINE_CHARS })
  if (opened.form !== form) setOpened({ form, isWide: opened.isWide || draft.text.length > MAX_INLINE_CHARS })
  return (
    <span ref={element} className={opened.isWide ? 'editor is-wide' : 'editor'} onKeyDown={openChoices}>
      <DraftField
        long
        isNull={isNull}
        draft={draft}
        label={`${label} as ${form}`}
        fixed={lossy ? 'These bytes are not text: edit them as hex or base64' : undefined}
        note={part.value.length === value.length ? plural(value.length, 'byte') : undefined}
      >
        <Choice
          path={path}
          label="Format"
          value={form}
          options={forms.map((choice) => ({ value: choice, label: choice }))}
          first={false}
          onChoose={chooseForm}
        />
      </DraftField>
      <PartSteps part={part} unit="bytes" />
    </span>
  )
}
