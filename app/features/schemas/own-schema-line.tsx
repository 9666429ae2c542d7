/** Above a frame or a capture: the user's file that decides it, and the way back to Kafka's schema. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { type Layout, messageOfShape, type SchemaFile, unique, visibleText } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { showSchemaDialog } from '../../document/schema-store.ts'
import { useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { hidesValues } from '../../document/source.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { HIDDEN_VALUES_LOSS, isKafkaApi, returnToKafka, returnToUsualFiles, setAside } from './message-commands.ts'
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
  if (!compiler || !fitsOnlyKafka || keys.includes(apiKey)) return
  const isMeantForDocument = isChosen || hasApi(compiler, kept, apiKey)
  if (!isMeantForDocument && !isCapture()) setAside(apiKey)
}

export function OwnSchemaLine({ partner }: { readonly partner: ByteDocument | undefined }) {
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
  if (!compiler) return null
  const isOfApi = (file: SchemaFile): boolean => compiler.findSubject(file)?.apiKey === apiKey
  const usual = listUsualFiles(compiler, state).filter(isOfApi)
  const hasHiddenValues = (): boolean => [document, partner].some((one) => one && hidesValues(one.source()))
  const mineButton = usual.length > 0 && (
    <SwitchButton label="Use my schema" run={() => returnToUsualFiles(apiKey)} mustAsk={hasHiddenValues} />
  )
  if (schema) {
    const isKept = hasOwnFiles(compiler, state, apiKey)
    return (
      <Line lead={`Decoded by ${isKept ? 'this document’s' : 'your'} schema`} names={[schema.own!.file]}>
        {isKept && mineButton}
        <KafkaButton apiKey={apiKey} mustAsk={hasHiddenValues} />
      </Line>
    )
  }
  if (mineButton && state.setAside.includes(apiKey)) {
    const reason = state.isChosen ? '' : ', because a frame here fits only that one'
    return (
      <Line lead={`Decoded by Kafka’s schema${reason}. Not used:`} names={usual.map(({ name }) => name)}>
        {mineButton}
      </Line>
    )
  }
  const off = state.stored.filter((file) => file.isOff && isOfApi(file))
  return off.length > 0 && <Line isOff lead="Switched off:" names={off.map(({ name }) => name)} />
}

export function CaptureSchemaLine({ apis }: { readonly apis: readonly { readonly apiKey: number }[] }) {
  const all = useStore(messageSchemas, ({ compiled }) => compiled?.used) ?? []
  const used = all.filter(({ apiKey }) => apis.some((api) => api.apiKey === apiKey))
  const [apiKey, ...others] = unique(used.map((one) => one.apiKey))
  return (
    apiKey !== undefined && (
      <Line lead="Your schemas for this capture’s APIs:" names={used.map(({ source }) => source.name)}>
        {others.length === 0 && <KafkaButton apiKey={apiKey} />}
      </Line>
    )
  )
}

interface SwitchButtonProps {
  readonly label: string
  readonly run: () => void
  /** Whether another schema would cost the values that version steps have hidden. */
  readonly mustAsk?: (() => boolean) | undefined
}

function SwitchButton({ label, run, mustAsk }: SwitchButtonProps) {
  const [isAsking, setAsking] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const close = (): void => {
    setAsking(false)
    button.current?.focus()
  }
  const confirm = (): void => {
    close()
    run()
  }
  return (
    <>
      <button ref={button} type="button" onClick={() => (mustAsk?.() ? setAsking(true) : run())}>
        {label}
      </button>
      {isAsking && (
        <div className="own-schema-question">
          <p role="alert">{HIDDEN_VALUES_LOSS}</p>
          <button type="button" autoFocus onClick={confirm}>
            Switch anyway
          </button>
          <button type="button" onClick={close}>
            Cancel
          </button>
        </div>
      )}
    </>
  )
}

const KafkaButton = ({ apiKey, mustAsk }: { readonly apiKey: number } & Pick<SwitchButtonProps, 'mustAsk'>) =>
  isKafkaApi(apiKey) && <SwitchButton label="Use Kafka’s schema" run={() => returnToKafka(apiKey)} mustAsk={mustAsk} />

const MAX_NAMES = 3

interface LineProps {
  readonly lead: string
  readonly names: readonly string[]
  /** Such a line is shown only in the Schema view. */
  readonly isOff?: boolean
  readonly children?: ReactNode
}

function Line({ lead, names, isOff, children }: LineProps) {
  return (
    <div className={isOff ? 'own-schema is-off' : 'own-schema'} role="note" aria-label="Schema">
      <Phrase as="p">
        {lead} <code>{visibleText(names.slice(0, MAX_NAMES).join(', '))}</code>
        {names.length > MAX_NAMES && ` and ${names.length - MAX_NAMES} more`}
      </Phrase>
      {children}
      <button type="button" aria-haspopup="dialog" onClick={() => showSchemaDialog()}>
        Schemas
      </button>
    </div>
  )
}
