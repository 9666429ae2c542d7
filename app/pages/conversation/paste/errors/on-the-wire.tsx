/** An excerpt of an example response, with an error code in the field that carries it. */
import { useMemo } from 'react'
import {
  decodeAs,
  type ErrorPlace,
  exampleFrame,
  getApi,
  isIdentifyingField,
  type Layout,
  spliceEdit,
} from '../../../../../codec/index.ts'
import { Phrase } from '../../../../ui/phrase.tsx'
import { OpenLink } from '../../../../features/share/open-link.tsx'
import { drawFields } from '../../../../features/thumbnail/draw-fields.ts'
import { DrawingView } from '../../../../features/thumbnail/thumbnail.tsx'

export function OnTheWire({ place, code }: { readonly place: ErrorPlace; readonly code: number }) {
  const { api, path, isFromText } = place
  const { request, response, layout } = useMemo(() => makeExample(place, code), [place, code])
  const errorRow = layout.row(path)
  const fields = drawFields(layout, [
    ...listIdentifyingRows(layout, errorRow).map((row) => ({ path: layout.path(row) })),
    { path, look: 'marked' },
  ]).map((field, i) => ({
    ...field,
    // The size comes before the first field.
    isAfterGap: i === 0 || field.isAfterGap,
    value: field.look === 'marked' ? String(code) : field.value,
  }))
  const list = /(\w+)\[0\]\.\w+$/.exec(path)?.[1]
  return (
    <section>
      <h3>
        On the wire <small>an example, not your bytes</small>
      </h3>
      <OpenLink request={request} response={response} side="response" path={path} />
      <Phrase as="p" className="error-place">
        {isFromText ? `The ${api} response` : `For example, the ${api} response`} has an error code{' '}
        {list === undefined ? 'for the whole request' : `for each element of ${list}`}.
      </Phrase>
      <div className="error-fields">
        <DrawingView drawing={{ kind: 'fields', lines: [{ fields }] }} />
      </div>
    </section>
  )
}

function makeExample({ api: name, version, path }: ErrorPlace, code: number) {
  const api = getApi(name)!
  const frameOf = (side: 'request' | 'response') => ({
    bytes: exampleFrame(api, side, version, side === 'response' ? path : ''),
    spec: { format: 'size+header+body', side, apiKey: api.apiKey, version } as const,
  })
  const [request, { bytes: sound, spec }] = [frameOf('request'), frameOf('response')]
  const bytes = spliceEdit(decodeAs(sound, spec), { op: 'set', path, value: code })
  return { request, response: { bytes, spec }, layout: decodeAs(bytes, spec) }
}

/** The fields before an error code that say what it is about, or else the response's correlation id. */
function listIdentifyingRows(layout: Layout, errorRow: number): number[] {
  const rows = layout
    .lineage(errorRow)
    .filter((row) => layout.path(row).endsWith(']'))
    .flatMap((row) => layout.children(row).find((child) => isIdentifyingField(layout.name(child))) ?? [])
    .filter((row) => row < errorRow)
    .sort((a, b) => a - b)
  return rows.length > 0 ? rows : [layout.row('header.correlationId')]
}
