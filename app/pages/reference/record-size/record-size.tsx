/** "Will this record fit?": the limits of a client and a broker, and the largest value that passes them. */
import { type ClipboardEvent, type ComponentProps, useId } from 'react'
import {
  API,
  fillProduce,
  type FitQuestion,
  formatNumber,
  judgeFit,
  listSizeLimits,
  measureProduce,
  SIZE_CLIENTS,
  type SizeLimit,
} from '../../../../codec/index.ts'
import { NO_FORMATS } from '../../../document/source.ts'
import { Prose } from '../../../features/article/prose.tsx'
import { CalculatorBox } from '../../../features/calculator/calculator.tsx'
import { useLinkedInput } from '../../../features/calculator/use-linked-input.ts'
import { RECORD_PATH } from '../../../features/search/concepts.ts'
import { apiHref, navigate } from '../../../routing/router.ts'
import { Button } from '../../../ui/button.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { Phrase } from '../../../ui/phrase.tsx'
import { useIsHydrated } from '../../../ui/use-is-hydrated.ts'
import { Choice } from '../choice.tsx'
import { CopyLink } from '../copy-link.tsx'
import { Table } from '../entry.tsx'
import { describeFit, listRemarks } from './describe-fit.ts'
import { keepSizes, PARAMETERS, readQuestion } from './read-question.ts'
import { SizeBar } from './size-bar.tsx'
import { SizeNotes } from './size-notes.tsx'
import { usePastedValue } from './use-pasted-value.ts'
import './record-size.css'

const CLIENT_OPTIONS = SIZE_CLIENTS.map(({ id, name }) => [id, name] as const)
const CODEC_OPTIONS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'].map((codec) => [codec, codec] as const)
const MAX_OPENED_MIB = 4
const MAX_OPENED_PARTS = 10_000

function canOpen({ records, request }: FitQuestion): boolean {
  const { batch } = measureProduce({ ...records, compressedValue: undefined }, request)
  return batch <= MAX_OPENED_MIB * 2 ** 20 && records.count * (1 + records.headers.length) <= MAX_OPENED_PARTS
}

function openInEditor({ records, request }: FitQuestion): void {
  const { version } = request
  const spec = { format: 'size+header+body', side: 'request', apiKey: API.Produce, version } as const
  const bytes = fillProduce(records, request, Date.now())
  const search = `?v=${version}&values=imported&at=${encodeURIComponent(`${RECORD_PATH}.value`)}`
  navigate(apiHref('Produce', search), { request: { bytes, spec, formats: NO_FORMATS } })
}

function RecordSizeCalculator() {
  const [input, setInput] = useLinkedInput(PARAMETERS, keepSizes)
  const { text, isMeasuring, setText, change } = usePastedValue(input, setInput)
  const { client, texts, problems, question } = readQuestion(input)
  const fit = question && judgeFit(question)
  const example = input.value === undefined ? ['This value’s size is an example: enter your own.'] : []
  const id = useId()
  const renderBox = (
    name: string,
    label: string,
    more?: Pick<ComponentProps<'input'>, 'inputMode' | 'placeholder'>,
  ) => (
    <CalculatorBox
      label={label}
      inputMode="numeric"
      aria-invalid={problems.has(name)}
      aria-describedby={problems.has(name) ? `${id}${name}` : undefined}
      value={texts[name]}
      onChange={(typed) => change({ [name]: typed })}
      {...more}
    />
  )
  const describeLimit = ({ name, owner, counts, refusal, isCompressed, default: usual }: SizeLimit) => [
    <div key={name} className="size-setting">
      {renderBox(name, name, { placeholder: formatNumber(usual) })}
      <Phrase as="small">{`Of the ${owner}. Default: ${formatNumber(usual)}`}</Phrase>
      {problems.has(name) && <Phrase as="strong">{problems.get(name)}</Phrase>}
    </div>,
    <Prose key="counts" text={`${isCompressed ? 'After' : 'Before'} compression. ${counts}`} />,
    <Prose key="refusal" text={refusal} />,
  ]
  // A text area turns CR LF into LF, which would lose a byte of each line.
  const pasteWhole = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const { selectionStart, selectionEnd, value } = event.currentTarget
    const pasted = event.clipboardData.getData('text/plain')
    if (selectionEnd - selectionStart < value.length || !pasted.includes('\r')) return
    event.preventDefault()
    setText(pasted)
  }
  return (
    <div className="calculator record-size" role="group" aria-label="Record size calculator">
      <div className="size-boxes">
        <Choice
          label="Client"
          value={texts.client!}
          options={CLIENT_OPTIONS}
          onChange={(chosen) => change({ client: chosen })}
        />
        {renderBox('key', 'Key bytes')}
        {renderBox('value', 'Value bytes')}
        {renderBox('headers', 'Header bytes, name+value', { inputMode: 'text', placeholder: 'such as 11+55, 4+16' })}
        {renderBox('records', 'Records')}
        <label className="size-paste">
          Or paste the value
          <textarea
            className="code-input"
            rows={1}
            wrap="off"
            autoComplete="off"
            spellCheck={false}
            translate="no"
            placeholder="Only its sizes are kept"
            readOnly={!useIsHydrated()}
            value={text}
            onChange={({ target }) => setText(target.value)}
            onPaste={pasteWhole}
          />
        </label>
        <Choice label="Codec" value={texts.codec!} options={CODEC_OPTIONS} onChange={(codec) => change({ codec })} />
      </div>
      <div className="size-result" aria-live="polite" aria-busy={isMeasuring}>
        {[...problems].map(([name, problem]) => (
          <Phrase as="p" key={name} id={`${id}${name}`} className="error-note">
            {problem}
          </Phrase>
        ))}
        {question && fit && (
          <>
            <p className={`size-answer${fit.refusing ? ' is-refused' : ''}`}>
              <Icon name={fit.refusing ? 'error' : 'ok'} />
              <Prose text={describeFit(fit)} />
            </p>
            <p className="size-remarks">
              <Prose
                text={
                  isMeasuring ? 'Compressing…' : [...example, ...listRemarks(question, fit, texts.codec!)].join(' ')
                }
              />
            </p>
          </>
        )}
      </div>
      {question && fit && <SizeBar question={question} fit={fit} />}
      <div className="reference-actions">
        <Button variant="line" disabled={!question || !canOpen(question)} onClick={() => openInEditor(question!)}>
          Open in editor
        </Button>
        <CopyLink page="record-size" input={keepSizes(input)} />
        <span className="reference-note">
          {`The editor gets uncompressed filler bytes: up to ${MAX_OPENED_MIB} MiB, and ${formatNumber(MAX_OPENED_PARTS)} records and headers.`}
        </span>
      </div>
      <h2>Limits</h2>
      <Table
        columns={['Setting, in bytes', 'What it counts', 'Above it']}
        rows={listSizeLimits(client).map(describeLimit)}
      />
      <div className="size-names">
        {renderBox('topic', 'Topic name bytes')}
        {renderBox('clientId', 'Client id bytes')}
        <span className="reference-note">
          Only the limits of a whole request count these two. From Produce v13 on, a topic’s id replaces its name.
        </span>
      </div>
    </div>
  )
}

export const RecordSize = () => (
  <>
    <RecordSizeCalculator />
    <SizeNotes />
  </>
)
