/** Bytes typed as formatted JSON, text, hexadecimal or base64, or in the notation of their type, such as a decimal. */
import { useRef, useState } from 'react'
import { formatQuantity, type NodeShape, type Value } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { Choice, openChoices } from './choice.tsx'
import { DraftField } from './draft-field.tsx'
import { formatJson, isJsonContainer, restoreWhitespace, STARTS_AS_JSON } from './json-text.ts'
import type { Parsed } from './parse-text.ts'
import { PartSteps } from './part-steps.tsx'
import { BYTES_FORMS, bytesOfText, naturalForm, textOfBytes, type BytesForm } from './text-of-bytes.ts'
import { useDraft } from './use-draft.ts'
import { usePart } from './use-part.ts'

interface BytesEditorProps {
  readonly shape: NodeShape
  readonly path: string
  readonly label: string
  readonly value: Uint8Array
  /** Whether the empty value stands for null. */
  readonly isNull?: boolean
  readonly isMasked: boolean
}

type Form = BytesForm | 'JSON' | 'notation'

/** Text is not among them: as text, the digits of a decimal are another number. */
const NOTATION_FORMS: readonly Form[] = ['notation', 'hex', 'base64']

/** `0x0, 0xca`. A single literal can be meant as text, as an address is. */
const HEX_LIST = /^0x[\da-f]{1,2}(?:[\s,]+0x[\da-f]{1,2})+[\s,]*$/i

/** The longest text that fits in the value column beside the format selector. */
const MAX_INLINE_CHARS = 18

/** The input with its choice of format, and the size in bytes. */
export function BytesEditor({ shape, path, label, value, isNull = false, isMasked }: BytesEditorProps) {
  const { document } = useShownBytes()
  const { notation, meaning } = shape
  const part = usePart(value, (whole) => document.type(path, whole), isMasked || notation !== undefined)
  const natural = naturalForm(part.value)
  const text = !isMasked && natural === 'text' && part.value.length === value.length ? textOfBytes('text', value) : ''
  const plainForm = isJsonContainer(text) ? 'JSON' : natural
  const [form, setForm] = useState<Form>(notation ? 'notation' : plainForm)
  const plainForms = form === 'JSON' || plainForm === 'JSON' ? (['JSON', ...BYTES_FORMS] as const) : BYTES_FORMS
  const forms = notation ? NOTATION_FORMS : plainForms
  const nameForm = (choice: Form): string => (choice === 'notation' ? notation!.name : choice)
  const format = (bytes: Value): string => {
    if (!(bytes instanceof Uint8Array)) return ''
    if (form === 'notation') return meaning!(bytes) ?? ''
    return form === 'JSON' ? formatJson(textOfBytes('text', bytes)) : textOfBytes(form, bytes)
  }
  const parse = (typed: string): Parsed => {
    if (form === 'notation') return notation!.parse(typed)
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
  const showAs = (choice: Form): void => {
    draft.reset()
    setForm(choice)
  }
  const element = useRef<HTMLSpanElement>(null)
  const [firstText] = useState(draft.text)
  const chooseForm = (choice: Form): void => {
    const isRefusedText = choice === 'text' && draft.message !== undefined
    const isTypedHex = choice === 'hex' && form === 'text' && !HEX_LIST.test(firstText) && HEX_LIST.test(draft.text)
    if (!isRefusedText && !isTypedHex) return showAs(choice)
    // It was typed before its format was chosen. It is written in that format, and the typing goes on.
    setForm(choice)
    draft.change(draft.text, (typed) => bytesOfText(choice, typed))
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
  if (form === 'JSON' && text.trim() !== '' && !STARTS_AS_JSON.test(text)) {
    setForm('text')
    setOpened({ ...opened, form: 'text' })
  } else if (opened.form !== form) setOpened({ form, isWide: opened.isWide || draft.text.length > MAX_INLINE_CHARS })
  return (
    <span ref={element} className={opened.isWide ? 'editor is-wide' : 'editor'} onKeyDown={openChoices}>
      <DraftField
        long
        isNull={isNull}
        draft={draft}
        label={`${label} as ${nameForm(form)}`}
        fixed={lossy ? 'These bytes are not text: edit them as hex or base64' : undefined}
        note={part.value.length === value.length ? formatQuantity(value.length, 'byte') : undefined}
      >
        <Choice
          path={path}
          label="Format"
          value={form}
          options={forms.map((choice) => ({ value: choice, label: nameForm(choice) }))}
          first={false}
          onChoose={chooseForm}
        />
      </DraftField>
      <PartSteps part={part} unit="bytes" />
    </span>
  )
}
