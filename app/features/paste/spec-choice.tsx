/** "Decode as": the user's choice of format, and for a frame also of side, API, version and header version. */
import type { ReactNode } from 'react'
import {
  bareSpec,
  labelOfFormat,
  getApi,
  getMessage,
  headerVersionOf,
  isFramed,
  listApis,
  listFormats,
  type Format,
  type FrameSpec,
  type Side,
  UNRECOGNISED_FORMAT,
  versionsOf,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { defaultVersion } from '../../routing/route-of.ts'

const PARTS: readonly Format[] = ['size+header+body', 'header+body', 'body', 'recordset', 'metadata-record-value']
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

interface SpecChoiceProps {
  readonly document: ByteDocument
  /** How the frame was found to decode, and whether that is certain. */
  readonly found?: { readonly spec: FrameSpec; readonly sure: boolean }
}

/** The selects; each choice is a step that can be undone. */
export function SpecChoice({ document, found }: SpecChoiceProps) {
  const spec = useDocument(document, (state) => state.spec)
  const onChoose = (next: FrameSpec): void => document.replace({ spec: bareSpec(next) })
  const { format, side = 'request', apiKey, version, headerVersion } = spec
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  const framed = isFramed(spec)
  const chooseLayout = (layout: Format): void => {
    if (!isFramed({ format: layout })) onChoose({ format: layout })
    else onChoose({ ...withApi(side, apiKey, version), format: layout })
  }
  const choose = (part: Partial<FrameSpec>): void => onChoose({ format, side, apiKey, version, ...part })
  const originOf = (key: 'format' | 'side' | 'apiKey' | 'version'): string => {
    if (!found) return ''
    if (spec[key] !== found.spec[key]) return 'chosen'
    const isInHeader = side === 'request' && format !== 'body' && (key === 'apiKey' || key === 'version')
    if (isInHeader) return 'from the header'
    return found.sure ? 'detected' : 'a guess'
  }
  return (
    <div className="spec" role="group" aria-label="Decode as">
      <Choice
        label="Decode as"
        origin={originOf('format')}
        value={format}
        onChoose={(value) => chooseLayout(value as Format)}
      >
        {format === UNRECOGNISED_FORMAT && <option value={format}>{labelOfFormat(format)}</option>}
        {PARTS.map((part) => (
          <option key={part} value={part}>
            {labelOfFormat(part)}
          </option>
        ))}
        {GROUPS.map(([id, title]) => (
          <optgroup key={id} label={title}>
            {listFormats()
              .filter(({ group, name }) => group === id && name !== 'metadata-record')
              .map(({ name, label }) => (
                <option key={name} value={valueOf(name, format)}>
                  {label}
                </option>
              ))}
          </optgroup>
        ))}
      </Choice>
      {framed && (
        <>
          <Choice
            label="Side"
            origin={originOf('side')}
            value={side}
            onChoose={(value) => choose({ side: value as Side })}
          >
            <option value="request">Request</option>
            <option value="response">Response</option>
          </Choice>
          <Choice
            label="API"
            origin={originOf('apiKey')}
            value={api ? String(apiKey) : ''}
            onChoose={(value) => onChoose({ ...withApi(side, Number(value), version), format })}
          >
            {!api && <option value="">unknown</option>}
            {listApis().map(({ apiKey: key, name }) => (
              <option key={key} value={key}>
                {name} ({key})
              </option>
            ))}
          </Choice>
          {api && (
            <Choice
              label="Version"
              origin={originOf('version')}
              value={String(version ?? '')}
              onChoose={(value) => choose({ version: Number(value) })}
            >
              {(version === undefined || version < api.versions.lo || version > api.versions.hi) && (
                <option value={String(version ?? '')}>{version ?? 'unknown'}</option>
              )}
              {Array.from({ length: api.versions.hi - api.versions.lo + 1 }, (_, i) => api.versions.lo + i).map(
                (one) => (
                  <option key={one} value={one}>
                    v{one}
                  </option>
                ),
              )}
            </Choice>
          )}
          {format !== 'body' && (
            <Choice
              label="Header"
              origin={found && headerVersion === undefined ? 'from the version' : ''}
              value={String(headerVersion ?? '')}
              onChoose={(value) => choose({ ...(value !== '' && { headerVersion: Number(value) }) })}
            >
              <option value="">
                {api ? `v${String(headerVersionOf(api, side, inRange(api.versions, version)))}` : 'Automatic'}
              </option>
              {versionsOf(getMessage(HEADERS[side]).validVersions).map((one) => (
                <option key={one} value={one}>
                  v{one}
                </option>
              ))}
            </Choice>
          )}
        </>
      )}
    </div>
  )
}

/** The value of a format's option. `value:NAME` and `reading:NAME` are the same format, so the name in use is kept. */
const valueOf = (name: string, now: Format): Format => (now === `value:${name}` ? now : `reading:${name}`)

const inRange = ({ lo, hi }: { readonly lo: number; readonly hi: number }, version = hi): number =>
  Math.min(Math.max(version, lo), hi)

/** A spec for this API, with the version clamped to its range. */
function withApi(side: Side, apiKey = 18, version?: number): Omit<FrameSpec, 'format'> {
  const api = getApi(apiKey)
  if (!api) return { side, apiKey, ...(version !== undefined && { version }) }
  return { side, apiKey, version: version === undefined ? defaultVersion(api) : inRange(api.versions, version) }
}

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
