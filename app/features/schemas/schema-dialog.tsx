/** The dialog in which schemas are added, chosen for an id or a topic, and removed. */
import { useEffect, useEffectEvent, useId, useRef, useState } from 'react'
import { useStore } from 'zustand'
import {
  formatSchemaProblem,
  formatSchemaProblems,
  isSchemaFileName,
  KIND_NAMES,
  type Schemas,
  visibleText,
} from '../../../codec/index.ts'
import { schemaStore } from '../../document/schema-store.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { Dialog } from '../../ui/dialog.tsx'
import { FileButton } from '../../ui/file-button.tsx'
import { chooseSchema, isOfFile, originOf, removeFiles } from './schema-library.ts'
import { addSchemaFiles } from './accept-schema-files.ts'
import { addPastedSchema } from './accept-schemas.ts'
import { MessageFiles } from './message-files.tsx'
import { messageSchemas } from './message-library.ts'
import './schema-dialog.css'

export function SchemaDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title="Schemas" onClose={onClose}>
      <div className="schemas">
        <p>
          Drop <code>.avsc</code> or <code>.proto</code> files, a registry’s JSON response, schemas of requests and
          responses in Kafka’s JSON format, or a folder anywhere on the page. They stay in this browser, and no registry
          is called.
        </p>
        <AddForm />
        <MessageFiles onLeave={onClose} />
        <Choices />
        <Files />
      </div>
    </Dialog>
  )
}

function AddForm() {
  const [text, setText] = useState('')
  const [error, setError] = useState<string>()
  const errorId = useId()
  const add = async (added: string): Promise<void> => {
    const refusal = added.trim() === '' ? 'Paste a schema first.' : await addPastedSchema(added)
    setError(refusal)
    if (refusal !== undefined) setText((now) => now || added)
    else setText((now) => (now === added ? '' : now))
  }
  // The page takes no paste while a dialog is open, and this one can ask for a further schema.
  const onPaste = useEffectEvent(({ target, clipboardData }: ClipboardEvent) => {
    if (!(target instanceof HTMLTextAreaElement)) void add(clipboardData?.getData('text/plain') ?? '')
  })
  useEffect(() => {
    const listening = new AbortController()
    document.addEventListener('paste', (event) => onPaste(event), { signal: listening.signal })
    return () => listening.abort()
  }, [])
  return (
    <>
      <textarea
        translate="no"
        aria-label="Schema text"
        aria-invalid={error !== undefined}
        aria-describedby={errorId}
        placeholder="Or paste a schema here"
        rows={text === '' ? 2 : 8}
        spellCheck={false}
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <p id={errorId} className="is-error" role="alert">
        {error}
      </p>
      <div className="schemas-buttons">
        <FileButton variant="line" label="Schema files" onFiles={(files) => void addSchemaFiles(files)}>
          Choose files
        </FileButton>
        <FileButton
          variant="line"
          label="Schema folder"
          isFolder
          onFiles={(files) => void addSchemaFiles(files.filter(({ name }) => isSchemaFileName(name)))}
        >
          Choose folder
        </FileButton>
        <Button variant={text === '' ? 'line' : 'solid'} onClick={() => void add(text)}>
          Add pasted schema
        </Button>
      </div>
    </>
  )
}

function describeTarget(target: string): string {
  const [, kind, name = ''] = /^(\w+):(.*)$/s.exec(target) ?? []
  if (kind === 'id') return visibleText(`Schema id ${name}`)
  return visibleText(`${kind === 'key' ? 'Keys' : 'Values'} ${name === '' ? 'without a topic' : `of ${name}`}`)
}

/**
 * The schemas that can be chosen for a target. A schema id's prefix names its Protobuf message, so only for a topic is
 * one chosen.
 */
const listOptions = ({ all }: Schemas, target: string): { file: string; message?: string }[] =>
  all.flatMap(({ kind, file, select }) =>
    kind === 'protobuf' && !target.startsWith('id:')
      ? select({}).map(({ name }) => ({ file, message: name }))
      : [{ file }],
  )

function Choices() {
  const { sources, schemas, targets } = useStore(schemaStore)
  // A choice that the user removes keeps its row, so that the focus is not lost.
  const [earlier] = useState(() => sources.bindings.map(({ target }) => target))
  const all = [...new Set([...targets, ...earlier])]
  if (all.length === 0) return null
  return (
    <section>
      <h3>Choices</h3>
      {all.map((target) => {
        const options = listOptions(schemas, target)
        const chosen = sources.bindings.findLast((binding) => binding.target === target)
        const index = options.findIndex(
          ({ file, message }) => file === chosen?.file && (message === undefined || message === chosen.message),
        )
        const bound = chosen ? undefined : (schemas.bound.get(target) ?? schemas.bound.get(`${target}@*`))
        const files = bound ? [bound, ...(bound.rivals ?? [])].map(({ file }) => file) : []
        const automatic = files.join(' or ') || 'the first schema that fits'
        return (
          <label key={target} className="schemas-choice">
            <span>{describeTarget(target)}</span>
            <select value={index} onChange={(event) => void chooseSchema(target, options[Number(event.target.value)])}>
              <option value={-1}>
                {options.length === 0 ? 'No schema yet' : visibleText(`Automatic: ${automatic}`)}
              </option>
              {options.map(({ file, message }, i) => (
                <option key={i} translate="no" value={i}>
                  {visibleText(message === undefined ? file : `${message} (${file})`)}
                </option>
              ))}
            </select>
          </label>
        )
      })}
    </section>
  )
}

function Files() {
  const { sources, schemas } = useStore(schemaStore)
  const title = useRef<HTMLHeadingElement>(null)
  const names = sources.files.filter(({ skipReason }) => skipReason === undefined).map(({ name }) => name)
  const errors = schemas.problems.filter(({ severity }) => severity === 'error')
  const hasMessages = useStore(messageSchemas, ({ stored, ofCli, kept }) => [stored, ofCli, kept].flat().length > 0)
  if (hasMessages && sources.files.length === 0) return null
  const remove = (removed: readonly string[]): void => {
    title.current?.focus()
    void removeFiles(removed)
  }
  return (
    <section>
      <header>
        <h3 ref={title} tabIndex={-1}>
          {hasMessages ? 'Keys and values' : names.length === 0 ? 'No files yet' : 'Files'}
        </h3>
        {names.length > 1 && <Button onClick={() => remove(sources.files.map(({ name }) => name))}>Remove all</Button>}
      </header>
      {errors.map((problem, i) => (
        <p key={i} className="is-error">
          {formatSchemaProblem(problem)}
        </p>
      ))}
      {formatSchemaProblems(schemas.problems.filter((problem) => !errors.includes(problem))).map((note, i) => (
        <p key={i}>{note}</p>
      ))}
      <ul>
        {names.map((name) => {
          const kind = schemas.all.find(({ file }) => isOfFile(file, name))?.kind
          const origin = originOf(name)
          return (
            <li key={name}>
              <code>{visibleText(name)}</code>
              <span>{[kind && KIND_NAMES[kind], origin && `from the ${origin}`].filter(Boolean).join(', ')}</span>
              <IconButton icon="close" label={`Remove ${visibleText(name)}`} onClick={() => remove([name])} />
            </li>
          )
        })}
      </ul>
    </section>
  )
}
