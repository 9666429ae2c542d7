/** The figure of the front page: the first request of every connection, field by field, and editable. */
import { useMemo, useState } from 'react'
import { encodeFrame, frameParts, getApi, plural } from '../../../codec/index.ts'
import { OpenLink } from '../../features/share/open-link.tsx'
import { Excerpt, useFigure } from '../../viewer/fields/figure.tsx'
import { Legend } from '../../viewer/legend.tsx'

const API = 'ApiVersions'
const SPEC = { format: 'size+header+body', side: 'request', apiKey: getApi(API)!.apiKey, version: 3 } as const
const BYTES = encodeFrame({
  ...SPEC,
  header: { correlationId: 1, clientId: 'lab' },
  body: { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1.0' },
})

export function FirstRequest() {
  const { document, layout, isEdited, reset } = useFigure({ bytes: BYTES, spec: SPEC })
  const parts = useMemo(() => frameParts(layout), [layout])
  const [selected, onSelect] = useState<string>()
  return (
    <figure className="first">
      <h2 className="visually-hidden">A first request</h2>
      <Excerpt {...{ document, layout, parts, selected, onSelect }} label={`${API} request fields`} />
      <Legend />
      <figcaption>
        A client’s first request: {API} v{SPEC.version}, {plural(layout.bytes.length, 'byte')}.{' '}
        <b>Change the client id, and watch its length and the size follow.</b>{' '}
        <OpenLink request={{ bytes: layout.bytes, spec: SPEC }} />{' '}
        <button type="button" className="figure-reset" aria-disabled={!isEdited} onClick={reset}>
          Reset
        </button>
      </figcaption>
    </figure>
  )
}
