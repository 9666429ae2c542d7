/** Adds several elements to a list: a number of new ones or of copies, or those of a JSON array. */
import { useEffect, useRef, useState, type KeyboardEvent, type SubmitEvent } from 'react'
import { formatNumber, rowToKafkaJson, visibleJson } from '../../../codec/index.ts'
import { withFieldNames } from '../../text/row-labels.ts'
import { isArray } from './compact-rules.ts'
import { severalOf } from './growth.ts'
import type { FlatTree } from './flat-tree.ts'
import { useTreeCommands } from './tree-commands.ts'
import { FormButtons } from '../editors/form-buttons.tsx'
import { useFormKeys } from '../editors/use-form-keys.ts'

/** A larger count is probably a typo. */
const MAX_COUNT = 10_000

interface SeveralFormProps {
  readonly flat: FlatTree
  /** The entry of the list, or of the record to copy. */
  readonly entry: number
}

/** The form opens below the row of the list. */
export function SeveralForm({ flat, entry }: SeveralFormProps) {
  const commands = useTreeCommands()
  const [count, setCount] = useState('10')
  const [json, setJson] = useState('')
  const [message, setMessage] = useState('')
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    input.current?.select()
    input.current?.form?.scrollIntoView({ block: 'nearest' })
  }, [])
  const close = (): void => {
    commands.closePopup()
    commands.leaveEditor()
  }
  const [isTouched, setTouched] = useState(false)
  const onKeyDown = useFormKeys(isTouched, close)
  const add = (what: number | string): void => {
    commands.addSeveral(entry, what).then(close, (error: unknown) => {
      setMessage(withFieldNames(error instanceof Error ? error.message : String(error), flat.layoutOf(entry)))
    })
  }
  const hasJson = json.trim() !== ''
  const submit = (event: SubmitEvent | KeyboardEvent): void => {
    event.preventDefault()
    const number = Number(count)
    if (hasJson) add(json)
    else if (Number.isInteger(number) && number > 0 && number <= MAX_COUNT) add(number)
    else setMessage(`a number from 1 to ${formatNumber(MAX_COUNT)} is needed`)
  }
  const several = severalOf(flat, entry)
  // An undo can take the list away.
  if (!several) return null
  const example = several.original === undefined ? exampleOf(flat, entry, several.list) : undefined
  return (
    <form
      className="tag-form several-form"
      aria-label={several.label}
      onSubmit={submit}
      onInput={() => setTouched(true)}
      onClick={(event) => event.stopPropagation()}
      onDoubleClick={(event) => event.stopPropagation()}
      onKeyDown={(event) => {
        event.stopPropagation()
        onKeyDown(event)
      }}
    >
      <b>{several.label}</b>
      <label>
        How many
        <input
          ref={input}
          className="editor-input"
          size={6}
          inputMode="numeric"
          disabled={hasJson}
          value={count}
          onChange={(event) => setCount(event.target.value)}
        />
      </label>
      {example !== undefined && (
        <label>
          or a JSON array
          <textarea
            className="editor-input"
            translate="no"
            rows={2}
            cols={32}
            spellCheck={false}
            placeholder={example}
            value={json}
            onChange={(event) => setJson(event.target.value)}
            onKeyDown={(event) => {
              if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit(event)
            }}
          />
        </label>
      )}
      <FormButtons onCancel={close} />
      {message !== '' && (
        <p className="editor-message" role="alert">
          {message}
        </p>
      )}
    </form>
  )
}

/** An example JSON array for the placeholder, made from the list's first element. Batches and messages take no JSON. */
function exampleOf(flat: FlatTree, entry: number, list: string): string | undefined {
  const layout = flat.layoutOf(entry)
  if (!isArray(flat.shape(entry))) return /\.(records|headers)$/.test(list) ? '[{"key": "a", "value": "b"}]' : undefined
  const first = layout.children(flat.row(entry)).find((child) => layout.shape(child).role === 'element')
  const json = first === undefined ? undefined : rowToKafkaJson(layout, first)
  return json === undefined ? '[]' : `[${visibleJson(json).slice(0, 120)}]`
}
