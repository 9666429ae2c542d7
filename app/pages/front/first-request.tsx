/** The figure of the front page: the first request of every connection, encoded here and taken apart field by field. */
import { decodeFrame, encodeFrame, getApi, hexEncode, type Layout } from '../../../codec/index.ts'
import { OpenLink } from '../../shell/open-link.tsx'
import { StripPicture, useStretches } from '../../viewer/grid/strip-picture.tsx'
import { Legend } from '../../viewer/legend.tsx'

const API = 'ApiVersions'
const VERSION = 3
const SPEC = {
  format: 'size+header+body',
  side: 'request',
  apiKey: getApi(API)?.apiKey ?? 0,
  version: VERSION,
} as const

interface Part {
  readonly row: number
  readonly hex: string
  readonly name: string
  readonly meaning: string
}

function firstRequest(): Layout {
  const { apiKey } = SPEC
  const header = { requestApiKey: apiKey, requestApiVersion: VERSION, correlationId: 1, clientId: 'lab' }
  const body = { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1.0' }
  return decodeFrame(encodeFrame({ side: 'request', apiKey, version: VERSION, header, body }), {
    side: 'request',
    apiKey,
  })
}

/** What each field of the figure is called and means, by its path. */
const MEANINGS: Readonly<Record<string, readonly [name: string, meaning: (value: unknown) => string]>> = {
  size: ['size', (value) => `${String(value)} bytes follow`],
  'header.apiKey': ['api key', () => API],
  'header.apiVersion': ['version', (value) => String(value)],
  'header.correlationId': ['correlation id', (value) => `${String(value)}, echoed back`],
  'header.clientId': ['client id', (value) => `“${String(value)}”`],
  'header._tags': ['tags', () => 'none'],
  'body.ClientSoftwareName': ['software name', (value) => `“${String(value)}”, length as N+1`],
  'body.ClientSoftwareVersion': ['software version', (value) => `“${String(value)}”`],
  'body._tags': ['tags', () => 'none'],
}

function partsOf(layout: Layout): Part[] {
  const parts: Part[] = []
  for (let row = 0; row < layout.rowCount; row++) {
    if (!layout.isLeaf(row)) continue
    const [name, meaning] = MEANINGS[layout.path(row)] ?? [layout.name(row), () => '']
    const bytes = layout.bytes.subarray(layout.start(row), layout.end(row))
    const hex = hexEncode(bytes, ' ')
    parts.push({ row, hex, name, meaning: meaning(layout.value(row)) })
  }
  return parts
}

/** The figure; its parts wrap like words. */
export function FirstRequest() {
  const layout = firstRequest()
  const parts = partsOf(layout)
  const line = useStretches(layout)
  return (
    <figure className="first">
      <div className="region-strip" aria-hidden="true">
        <StripPicture {...line} />
      </div>
      <ol>
        {parts.map(({ row, hex, name, meaning }) => (
          <li key={row} data-region={layout.shape(row).region}>
            <span className="first-name">{name}</span>
            <code>{hex}</code>
            <span className="first-meaning">{meaning}</span>
          </li>
        ))}
      </ol>
      <Legend />
      <figcaption>
        A client’s first request on every connection: {API} at version {VERSION}, {layout.bytes.length} bytes.{' '}
        <OpenLink request={{ bytes: layout.bytes, spec: SPEC }} />
      </figcaption>
    </figure>
  )
}
