/** The form that adds a tagged field to a struct: one that its schema knows, or any number with bytes. */
import { useEffect, useRef, useState, type SubmitEvent } from 'react'
import type { Layout } from '../../../codec/index.ts'
import { labelType } from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { useEditorHost } from './editor-host.ts'
import { absentTagged } from './absent-tagged.ts'
import { addTagged } from './new-value.ts'
import { parseText } from './parse-text.ts'
import { FormButtons } from './form-buttons.tsx'
import { useFormKeys } from './use-form-keys.ts'
import { bytesOfText } from './text-of-bytes.ts'

interface TagFormProps {
  readonly layout: Layout
  /** The path of the struct; empty for a message without a frame. */
  readonly path: string
  readonly row: number
  readonly onClose: () => void
}

/** Shows a button for each known tagged field that is absent, then inputs for the tag and bytes of an unknown one. */
export function TagForm({ layout, path, row, onClose }: TagFormProps) {
  const host = useEditorHost()
  const absent = absentTagged(layout, row)
  const [number, setNumber] = useState('')
  const [hex, setHex] = useState('')
  const [message, setMessage] = useState<string | null>(null)
  const first = useRef<HTMLDivElement>(null)
  useEffect(() => {
    first.current?.querySelector<HTMLElement>('button, input')?.focus()
  }, [])
  const close = (): void => {
    onClose()
    host.leaveEditor()
  }
  const [isTouched, setTouched] = useState(false)
  const onKeyDown = useFormKeys(isTouched, close)
  const inStruct = (name: string): string => (path === '' ? name : `${path}.${name}`)

  const submit = (event: SubmitEvent): void => {
    event.preventDefault()
    const tag = parseText('uvarint', number)
    if (tag.message !== undefined) {
      setMessage(tag.message)
      return
    }
    const data = bytesOfText('hex', hex)
    if ('message' in data) {
      setMessage(data.message)
      return
    }
    const known = layout.shape(row).struct?.tagged.find((field) => field.tag === tag.value)
    if (known !== undefined) {
      setMessage(`tag ${known.tag} is ${known.name} here`)
      return
    }
    void host.edit({ op: 'addTag', path, tag: Number(tag.value), data: data.value })
    close()
  }

  return (
    <div
      ref={first}
      className="tag-form"
      role="group"
      aria-label="Add a tagged field"
      onClick={(event) => event.stopPropagation()}
      onDoubleClick={(event) => event.stopPropagation()}
      onKeyDown={onKeyDown}
    >
      {absent.map((field) => (
        <button
          key={field.tag}
          type="button"
          className="tag-known"
          translate="no"
          onClick={() => {
            onClose()
            void host.edit(addTagged(inStruct(field.name), field), inStruct(field.name))
            host.leaveEditor()
          }}
        >
          + {field.name}{' '}
          <span>
            {labelType({ type: field.schema.type, nullable: field.nullable })}, tag {field.tag}
          </span>
        </button>
      ))}
      <form onSubmit={submit} onInput={() => setTouched(true)}>
        <label>
          <Phrase>{absent.length > 0 ? 'or tag' : 'Tag'}</Phrase>
          <input
            className="editor-input"
            size={5}
            inputMode="numeric"
            value={number}
            onChange={(event) => setNumber(event.target.value)}
          />
        </label>
        <label>
          hex bytes
          <input
            className="editor-input"
            size={16}
            spellCheck={false}
            value={hex}
            onChange={(event) => setHex(event.target.value)}
          />
        </label>
        <FormButtons onCancel={close} />
      </form>
      {message !== null && (
        <p className="editor-message" role="alert">
          {message}
        </p>
      )}
    </div>
  )
}
