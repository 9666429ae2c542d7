/** "Decode as": the user's choice of format, and for a frame also of side, API, version and header version. */
import { type ReactNode, useState } from 'react'
import {
  labelOfFormat,
  getApi,
  getMessage,
  headerVersionOf,
  isOfMessage,
  isPart,
  listFormats,
  type Format,
  listKnownApis,
  type Side,
  UNRECOGNISED_FORMAT,
  type VersionRange,
  versionsOf,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { translateMode } from '../../text/translate-mode.ts'
import { warn } from '../../ui/messages.ts'
import {
  type ChoiceKey,
  chooseSpec,
  type ChosenSpec,
  type FoundReading,
  isGuessed,
  isInHeader,
  listChoices,
  listPartFormats,
  type SpecChoices,
  withinMessage,
} from './chosen-spec.ts'

const PARTS: readonly Format[] = [
  'size+header+body',
  'header+body',
  'body',
  'recordset',
  'reading:record',
  'metadata-record-value',
]
/** Groups of nested formats, the most often pasted ones first. */
const GROUPS: readonly (readonly [id: string, label: string])[] = [
  ['topics', 'Internal topics'],
  ['groups', 'Consumer and share groups'],
  ['control', 'Control records'],
  ['security', 'Security'],
  ['registry', 'Schema registry'],
  ['telemetry', 'Telemetry'],
  ['files', 'Files'],
  ['plain', 'Plain values'],
]
const HEADERS: Readonly<Record<Side, string>> = { request: 'RequestHeader', response: 'ResponseHeader' }

/** The choices of a document, and a function that changes them. They show at once, while the rest is still searched. */
export function useChoices(document: ByteDocument, found: FoundReading) {
  const spec: ChosenSpec = useDocument(document, (state) => state.spec)
  const [pending, setPending] = useState<SpecChoices>()
  const chosen = pending ?? listChoices(spec, found)
  const choose = (change: SpecChoices): void => {
    // What a link or a fix says of one API means nothing for another.
    const replacesWholeSpec = change.apiKey !== undefined && !('version' in change) && !pending && !spec.chosen
    const next = withinMessage(found, withinApi({ ...(!replacesWholeSpec && chosen), ...change }))
    setPending(next)
    void chooseSpec(document, next, found)
      .catch((error: unknown) => warn(`The bytes could not be decoded this way: ${String(error)}`))
      .finally(() => setPending((last) => (last === next ? undefined : last)))
  }
  return { spec, chosen, choose, isPending: pending !== undefined }
}

/** Drops a chosen version that the chosen API lacks, or that has no API left. */
function withinApi(choices: SpecChoices): SpecChoices {
  const { apiKey = -1, version } = choices
  const api = getApi(apiKey)
  return api && inRange(api.versions, version) === version ? choices : { ...choices, version: undefined }
}

export const ApiOptions = () =>
  listKnownApis().map(({ apiKey, name }) => (
    <option key={apiKey} translate="no" value={apiKey}>
      {name} ({apiKey})
    </option>
  ))

interface SpecChoiceProps {
  readonly document: ByteDocument
  /** Without it, the document's first spec holds until another API is chosen. */
  readonly found?: FoundReading
}

const toNumber = (value: string): number | undefined => (value === '' ? undefined : Number(value))

/** The selects. Each choice fixes only its own part, is a step that can be undone, and can be taken back. */
export function SpecChoice({
  document,
  found = { ...document.original, sure: true, isStated: true },
}: SpecChoiceProps) {
  const { spec, chosen, choose, isPending } = useChoices(document, found)
  const shown = (key: ChoiceKey): string => String(chosen[key] ?? spec[key] ?? '')
  const format = chosen.format ?? spec.format
  const side = chosen.side ?? spec.side
  const api = getApi(chosen.apiKey ?? spec.apiKey ?? -1)
  const version = toNumber(shown('version'))
  const isUnrecognised = spec.format === UNRECOGNISED_FORMAT
  const isGuess = isGuessed(spec, found)
  const mayBeMessage = isOfMessage({ format }) || isUnrecognised || isGuess
  const originOf = (key: ChoiceKey): string => {
    if (found.isStated) return ''
    if (chosen[key] !== undefined) return 'chosen'
    if (key === 'headerVersion') return 'from the version'
    if (spec[key] === undefined || isUnrecognised) return ''
    if (isInHeader({ format, side }, key)) return 'from the header'
    const hintedKey = found.spec.apiKey === undefined ? 'format' : 'apiKey'
    if (key === hintedKey && found.isHinted && spec[key] === found.spec[key]) return 'from the text'
    const isProven = key !== 'version' && spec === found.spec && found.openVersions !== undefined
    return isGuess && !isProven ? 'a guess' : 'detected'
  }
  // An array is one of this API, so it fixes the API too.
  const chooseFormat = (next: Format | undefined): void =>
    choose({ ...(isPart({ format: next }) && { apiKey: api?.apiKey, version: chosen.version }), format: next })
  const emptyOption = (key: ChoiceKey): ReactNode =>
    chosen[key] === undefined ? (
      spec[key] === undefined && <option value="">unknown</option>
    ) : (
      <option value="">Detect automatically</option>
    )
  return (
    <div className="spec" role="group" aria-label="Decode as" aria-busy={isPending}>
      <Choice
        label="Decode as"
        origin={originOf('format')}
        value={format}
        onChoose={(value) => chooseFormat((value || undefined) as Format | undefined)}
      >
        {emptyOption('format')}
        <FormatOptions format={format} arrays={listPartFormats(found, { ...chosen, apiKey: api?.apiKey })} />
      </Choice>
      {mayBeMessage && (
        <>
          <Choice
            label="Side"
            origin={originOf('side')}
            value={shown('side')}
            onChoose={(value) => choose({ side: (value || undefined) as Side | undefined, headerVersion: undefined })}
          >
            {emptyOption('side')}
            <option value="request">Request</option>
            <option value="response">Response</option>
          </Choice>
          <Choice
            label="API"
            origin={originOf('apiKey')}
            value={shown('apiKey')}
            onChoose={(value) => choose({ apiKey: toNumber(value) })}
          >
            {emptyOption('apiKey')}
            {!api && shown('apiKey') !== '' && <option value={shown('apiKey')}>unknown</option>}
            <ApiOptions />
          </Choice>
          {api && (
            <Choice
              label="Version"
              origin={originOf('version')}
              value={shown('version')}
              // A version is one of this API, so it fixes the API too.
              onChoose={(value) => choose({ ...(value !== '' && { apiKey: api.apiKey }), version: toNumber(value) })}
            >
              {emptyOption('version')}
              {version !== undefined && inRange(api.versions, version) !== version && <option>{version}</option>}
              <VersionOptions versions={api.versions} />
            </Choice>
          )}
          {side && format.endsWith('header+body') && (
            <Choice
              label="Header"
              origin={originOf('headerVersion')}
              value={shown('headerVersion')}
              onChoose={(value) => choose({ ...(value !== '' && { side }), headerVersion: toNumber(value) })}
            >
              <option value="">
                {api && chosen.headerVersion === undefined
                  ? `v${String(headerVersionOf(api, side, inRange(api.versions, version)))}`
                  : 'Detect automatically'}
              </option>
              <VersionOptions versions={getMessage(HEADERS[side]).validVersions} />
            </Choice>
          )}
        </>
      )}
    </div>
  )
}

const VersionOptions = ({ versions }: { readonly versions: VersionRange }) =>
  versionsOf(versions).map((one) => <option key={one} value={one}>{`v${one}`}</option>)

function FormatOptions({ format, arrays }: { readonly format: Format; readonly arrays: readonly Format[] }) {
  return (
    <>
      {format === UNRECOGNISED_FORMAT && <option value={format}>{labelOfFormat(format)}</option>}
      {PARTS.map((part) => (
        <option key={part} value={part} translate={translateMode(labelOfFormat(part))}>
          {labelOfFormat(part)}
        </option>
      ))}
      {arrays.length > 0 && (
        <optgroup label="Elements of an array">
          {arrays.map((array) => (
            <option key={array} value={array} translate="no">
              {labelOfFormat(array)}
            </option>
          ))}
        </optgroup>
      )}
      {GROUPS.map(([id, title]) => (
        <optgroup key={id} label={title}>
          {listFormats()
            .filter(({ group, name }) => group === id && name !== 'metadata-record')
            .map(({ name, label }) => (
              <option key={name} value={valueOf(name, format)} translate={translateMode(label)}>
                {label}
              </option>
            ))}
        </optgroup>
      ))}
    </>
  )
}

/** The value of a format's option. `value:NAME` and `reading:NAME` are the same format, so the name in use is kept. */
const valueOf = (name: string, now: Format): Format => (now === `value:${name}` ? now : `reading:${name}`)

const inRange = ({ lo, hi }: { readonly lo: number; readonly hi: number }, version = hi): number =>
  Math.min(Math.max(version, lo), hi)

interface ChoiceProps {
  readonly label: string
  /** Where the value comes from, such as `detected`. */
  readonly origin: string
  readonly value: string
  readonly onChoose: (value: string) => void
  readonly children: ReactNode
}

export function Choice({ label, origin, value, onChoose, children }: ChoiceProps) {
  return (
    <label className="paste-choice">
      <span>{label}</span>
      <select
        aria-label={label}
        aria-description={origin || undefined}
        value={value}
        onChange={(event) => onChoose(event.target.value)}
      >
        {children}
      </select>
      {origin && <small aria-hidden="true">{origin}</small>}
    </label>
  )
}
