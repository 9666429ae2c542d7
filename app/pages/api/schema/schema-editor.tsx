/** The Schema view as a text box. Apply makes its text the schema of the message. */
import { type KeyboardEvent, useId, useRef, useState } from 'react'
import { namesAt, type SchemaProblem, type Side, SIDES, sumOf, visibleText } from '../../../../codec/index.ts'
import { selectionStore } from '../../../document/selection.ts'
import { hidesValues } from '../../../document/source.ts'
import {
  type Discard,
  type EditResult,
  findDiscard,
  HIDDEN_VALUES_LOSS,
  tryEdit,
} from '../../../features/schemas/message-commands.ts'
import { Button } from '../../../ui/button.tsx'
import { say } from '../../../ui/messages.ts'
import { type EditorExchange, useExchange } from '../exchange.ts'
import { closeDraft, writeDraft } from './schema-drafts.ts'
import { messageSchemas } from '../../../features/schemas/message-library.ts'

interface SchemaEditorProps {
  readonly side: Side
  readonly text: string
  /** The schema that is in use. */
  readonly original: string
  /** Whether the user has just opened the box. */
  readonly hasFocus: boolean
}

interface Question {
  readonly text: string
  readonly label: string
  readonly run: () => void
}

/** What a change of the schema would cost, as a sentence. Undefined if nothing. */
function describeLoss(exchange: EditorExchange): string | undefined {
  if (SIDES.some((side) => hidesValues(exchange[side].source()))) return HIDDEN_VALUES_LOSS
  const { canUndo, canRedo } = exchange.history.store.getState()
  return canRedo || (canUndo && exchange.hasEdits()) ? 'Your edited bytes stay, but Undo will start anew.' : undefined
}

function describeDiscard({ edit, earlier, hasVersion }: Discard, exchange: EditorExchange, hasTyped: boolean): string {
  const version = exchange.version()
  const next = earlier ? visibleText(earlier.name) : 'Kafka’s schema'
  const typing = hasTyped ? ', and what you have typed since' : ''
  const deleted = `This deletes your applied edit, ${visibleText(edit.name)}${typing}. Then ${next} decides again.`
  if (hasVersion(version)) return [deleted, describeLoss(exchange)].filter(Boolean).join(' ')
  const frames = exchange.hasEdits() ? ', so your edited frames will stay only in Recent documents' : ''
  return `${deleted} It has no v${version}${frames}.`
}

const NO_NEW_LAYOUT = 'Names of fields, descriptions, defaults and left-out tags are no part of a layout.'

export function SchemaEditor({ side, text, original, hasFocus }: SchemaEditorProps) {
  const exchange = useExchange()
  const { apiKey, [side]: message } = exchange.api
  const box = useRef<HTMLTextAreaElement>(null)
  const noteId = useId()
  const [note, setNote] = useState<{ readonly text: string; readonly isError: boolean }>()
  const [question, setQuestion] = useState<Question>()
  const ask = (label: string, run: () => void, loss = describeLoss(exchange)): void => {
    setNote(undefined)
    if (loss === undefined) run()
    else setQuestion({ text: loss, label, run })
  }

  const showError = ({ line, message: cause }: SchemaProblem): void => {
    setNote({ text: line === undefined ? cause : `Line ${line}: ${cause}`, isError: true })
    const area = box.current!
    if (line === undefined) return area.focus()
    const lines = text.split('\n')
    const start = sumOf(lines.slice(0, line - 1), ({ length }) => length + 1)
    // Browsers scroll to the caret when the box gets the focus, but not to a selection.
    area.blur()
    area.setSelectionRange(start, start)
    area.focus()
    area.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0), 'backward')
  }
  const finish = ({ apply, versions, hasNewLayout, warnings }: Exclude<EditResult, { error: unknown }>): void => {
    const isElsewhere = versions.length > 0 && !versions.includes(exchange.version())
    const wasUntouched = !exchange.hasEdits()
    closeDraft(message)
    // The selected field may be gone.
    selectionStore.getState().clear()
    apply!()
    exchange.followCatalog()
    if (isElsewhere && wasUntouched) exchange.setVersion(versions.at(-1)!)
    const where =
      versions.length === 0
        ? `${message} has Kafka’s layouts again`
        : `Applied to ${messageSchemas.getState().compiler!.formatVersionList(versions)}`
    const report = hasNewLayout
      ? `${where}.`
      : `${where}, but the edit changes no layout, so the bytes stay as they are.`
    say([report, ...warnings].join(' '))
  }
  const apply = async (): Promise<void> => {
    setQuestion(undefined)
    const result = await tryEdit({ apiKey, side }, text)
    if ('error' in result) showError(result.error)
    else if (result.apply && text !== original) ask('Apply anyway', () => finish(result))
    else setNote({ text: `This changes no layout, so nothing was applied. ${NO_NEW_LAYOUT}`, isError: false })
  }
  const discard = findDiscard({ apiKey, side })
  const askToDiscard = (found: Discard): void => {
    const run = (): void => {
      closeDraft(message)
      found.run()
    }
    ask('Discard', run, describeDiscard(found, exchange, text !== original))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    event.stopPropagation()
    void apply()
  }
  const cancelQuestion = (): void => {
    setQuestion(undefined)
    box.current!.focus()
  }

  return (
    <>
      <textarea
        ref={box}
        className="schema-text"
        translate="no"
        aria-label={`Schema of ${namesAt(exchange.api, exchange.version())[side]}`}
        aria-invalid={note?.isError === true}
        aria-describedby={noteId}
        autoFocus={hasFocus}
        spellCheck={false}
        autoCapitalize="off"
        wrap="off"
        value={text}
        onChange={(event) => {
          setQuestion(undefined)
          writeDraft(message, event.target.value)
        }}
        onKeyDown={onKeyDown}
      />
      <p id={noteId} role="alert" className={note?.isError ? 'schema-result is-error' : 'schema-result'}>
        {question?.text ?? note?.text}
      </p>
      {question ? (
        <div key="question" className="schema-buttons">
          <Button variant="solid" autoFocus onClick={question.run}>
            {question.label}
          </Button>
          <Button variant="line" onClick={cancelQuestion}>
            Keep editing
          </Button>
        </div>
      ) : (
        <div key="commands" className="schema-buttons">
          <Button variant="solid" onClick={() => void apply()}>
            Apply
          </Button>
          <Button variant="line" onClick={() => closeDraft(message)}>
            Cancel
          </Button>
          {discard && (
            <Button variant="line" className="schema-discard" onClick={() => askToDiscard(discard)}>
              Discard edit
            </Button>
          )}
        </div>
      )}
    </>
  )
}
