/** Adds several elements to a list: so many empty ones, or those of a JSON array. */
import { useEffect, useRef, useState, type KeyboardEvent, type SubmitEvent } from 'react'
import { rowToKafkaJson, visibleJson } from '../../../codec/index.ts'
import type { FlatTree } from '../tree/flatten.ts'
import { useTreeCommands } from '../tree/tree-commands.ts'
import { FormButtons } from './form-buttons.tsx'
import { addSeveral } from '../tree/tree-edits.ts'

/** More would be a mistake of typing. */
const MOST = 10_000

interface SeveralFormProps {
  readonly flat: FlatTree
  /** The entry that offers to add. */
  readonly entry: number
  readonly open: boolean
}

/** A button, and the form that it opens. */
export function SeveralForm({ flat, entry, open }: SeveralFormProps) {
  const commands = useTreeCommands()
  if (open) return <Form flat={flat} entry={entry} />
  return (
    <button
      type="button"
      tabIndex={-1}
      title="Add several, or a JSON array (Shift+Enter)"
      onMouseDown={commands.keepKeyboard}
      onClick={() => commands.look().openTags(flat.key(entry))}
    >
      several…
    </button>
  )
}

function Form({ flat, entry }: Omit<SeveralFormProps, 'open'>) {
  const commands = useTreeCommands()
  const [count, setCount] = useState('10')
  const [json, setJson] = useState('')
  const [message, setMessage] = useState('')
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => input.current?.select(), [])
  const close = (): void => {
    commands.closeTags()
    commands.leaveEditor()
  }
  const add = (what: number | string): void => {
    addSeveral(commands, flat, entry, what).then(close, (error: unknown) =>
      setMessage(error instanceof Error ? error.message : String(error)),
    )
  }
  const submit = (event: SubmitEvent | KeyboardEvent): void => {
    event.preventDefault()
    const number = Number(count)
    if (json.trim() !== '') add(json)
    else if (Number.isInteger(number) && number > 0 && number <= MOST) add(number)
    else setMessage(`a number from 1 to ${MOST.toLocaleString('en')} is needed`)
  }
  return (
    <form
      className="tag-form"
      aria-label="Add several"
      onSubmit={submit}
      onClick={(event) => event.stopPropagation()}
      onKeyDown={(event) => {
        event.stopPropagation()
        if (event.key === 'Escape') close()
      }}
    >
      <label>
        How many
        <input
          ref={input}
          className="editor-input"
          size={6}
          inputMode="numeric"
          value={count}
          disabled={json.trim() !== ''}
          onChange={(event) => setCount(event.target.value)}
        />
      </label>
      <label>
        or a JSON array
        <textarea
          className="editor-input"
          rows={2}
          cols={32}
          spellCheck={false}
          placeholder={exampleOf(flat, entry)}
          value={json}
          onChange={(event) => setJson(event.target.value)}
          onKeyDown={(event) => {
            if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit(event)
          }}
        />
      </label>
      <FormButtons onCancel={close} />
      {message !== '' && (
        <p className="editor-message" role="alert">
          {message}
        </p>
      )}
    </form>
  )
}

/** What such an array looks like, from the first element that is there. */
function exampleOf(flat: FlatTree, entry: number): string {
  const layout = flat.layoutOf(entry)
  if (flat.shape(entry).role === 'batch') return '[{"key": "a", "value": "b"}]'
  const first = layout.children(flat.row(entry)).find((child) => layout.shape(child).role === 'element')
  const json = first === undefined ? undefined : rowToKafkaJson(layout, first)
  return json === undefined ? '[]' : `[${visibleJson(json).slice(0, 120)}]`
}
