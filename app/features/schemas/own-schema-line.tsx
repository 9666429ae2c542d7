/** Above a frame: the user's file that decides it, and the way back to Kafka's schema. */
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { type Layout, messageOfShape, unique, visibleText } from '../../../codec/index.ts'
import { showSchemaDialog } from '../../document/schema-store.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { isKafkaApi, returnToKafka, returnToUsualFiles, setAside } from './message-commands.ts'
import { hasApi, hasOwnFiles, listUsualFiles } from './message-layers.ts'
import { messageSchemas } from './message-library.ts'
import './own-schema-line.css'

/** Also that of a request inside an Envelope. */
const findOwnSchema = ({ subject, tape }: Layout) =>
  subject.schema?.own
    ? subject.schema
    : tape.shapes.map((shape) => messageOfShape(shape)?.schema).find((one) => one?.own)

/** A capture would be read again, and its other frames may need the file. */
const isCapture = (): boolean => /[?&](?:capture|live|serve)\b/.test(currentUrl().search)

/** A file that the user has not chosen for this document must not make sound bytes look wrong. */
function setAsideIfWrong({ subject: { apiKey = -1 }, problems }: Layout): void {
  const { compiler, kept, isChosen, setAside: keys } = messageSchemas.getState()
  const fitsOnlyKafka = problems.some(({ code }) => code === 'fits-kafka')
  if (
    compiler &&
    fitsOnlyKafka &&
    !isChosen &&
    !isCapture() &&
    !keys.includes(apiKey) &&
    !hasApi(compiler, kept, apiKey)
  )
    setAside(apiKey)
}

export function OwnSchemaLine() {
  const { document } = useShownBytes()
  const layout = useDocument(document, (state) => state.layout)
  const state = useStore(messageSchemas)
  const isEdited = useDocument(document, ({ lastEdit }) => Boolean(lastEdit))
  useEffect(() => {
    if (!isEdited) setAsideIfWrong(layout)
  }, [layout, isEdited])
  const { compiler } = state
  const schema = compiler && findOwnSchema(layout)
  const apiKey = schema?.apiKey ?? layout.subject.apiKey ?? -1
  if (!compiler || (!schema && !state.setAside.includes(apiKey))) return null
  const usual = listUsualFiles(compiler, state).filter((file) => compiler.findSubject(file)?.apiKey === apiKey)
  if (!schema)
    return usual.length === 0 ? null : (
      <div className="own-schema" role="note" aria-label="Schema">
        <Phrase as="p">
          Decoded by Kafka’s schema{state.isChosen ? '' : ', because these bytes fit only that one'}. Not used:{' '}
          <code>{visibleText(unique(usual.map(({ name }) => name)).join(', '))}</code>
        </Phrase>
        <button type="button" onClick={() => returnToUsualFiles(apiKey)}>
          Use my schema
        </button>
      </div>
    )
  const isKept = hasOwnFiles(compiler, state, apiKey)
  return (
    <div className="own-schema" role="note" aria-label="Schema">
      <Phrase as="p">
        {isKept ? 'Decoded by this document’s schema' : 'Decoded by your schema'} <code>{schema.own!.file}</code>
      </Phrase>
      {isKept && usual.length > 0 && (
        <button type="button" onClick={() => returnToUsualFiles(apiKey)}>
          Use my schema
        </button>
      )}
      {isKafkaApi(apiKey) && (
        <button type="button" onClick={() => returnToKafka(apiKey)}>
          Use Kafka’s schema
        </button>
      )}
      <button type="button" aria-haspopup="dialog" onClick={() => showSchemaDialog()}>
        Schemas
      </button>
    </div>
  )
}
