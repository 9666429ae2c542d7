/** The figure of the front page: the first request of every connection, field by field, and editable. */
import { encodeFrame, frameParts, getApi, plural } from '../../../codec/index.ts'
import { OpenLink } from '../../shell/open-link.tsx'
import { FigureEditor, useFigure } from '../../viewer/figure/figure-editor.tsx'
import { FieldBytes } from '../../viewer/figure/figure-fields.tsx'
import { StripPicture, useStretches } from '../../viewer/grid/strip-picture.tsx'
import { Legend } from '../../viewer/legend.tsx'

const API = 'ApiVersions'
const SPEC = { format: 'size+header+body', side: 'request', apiKey: getApi(API)!.apiKey, version: 3 } as const
const BYTES = encodeFrame({
  ...SPEC,
  header: { correlationId: 1, clientId: 'lab' },
  body: { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1.0' },
})

/** By path. Fields without a meaning have an editor. */
const LABELS: Readonly<Record<string, readonly [name: string, meaning?: (value: number) => string]>> = {
  size: ['size', (value) => `${value} bytes follow`],
  'header.apiKey': ['api key', () => API],
  'header.apiVersion': ['version', String],
  'header.correlationId': ['correlation id'],
  'header.clientId': ['client id'],
  'header._tags': ['tags', () => 'none'],
  'body.ClientSoftwareName': ['software name'],
  'body.ClientSoftwareVersion': ['software version'],
  'body._tags': ['tags', () => 'none'],
}

/** The figure; its parts wrap like words. */
export function FirstRequest() {
  const { document, layout, isEdited, reset } = useFigure({ bytes: BYTES, spec: SPEC })
  const line = useStretches(layout)
  return (
    <figure className="first">
      <div className="region-strip" aria-hidden="true">
        <StripPicture {...line} />
      </div>
      <ol className="fields">
        {frameParts(layout).map((part) => {
          const { path, region, row } = part
          const [name, meaning] = LABELS[path]!
          return (
            <li key={path} data-region={region}>
              <span className="first-name">{name}</span>
              <FieldBytes layout={layout} part={part} secrets={[]} />
              {meaning ? (
                <span className="first-meaning">{meaning(Number(layout.value(row)))}</span>
              ) : (
                <FigureEditor document={document} path={path} label={name} />
              )}
            </li>
          )
        })}
      </ol>
      <Legend />
      <figcaption>
        A client’s first request: {API} v{SPEC.version}, {plural(layout.bytes.length, 'byte')}.{' '}
        <b>Type a client id, and watch its length and the size change.</b>{' '}
        <OpenLink request={{ bytes: layout.bytes, spec: SPEC }} />{' '}
        <button type="button" className="figure-reset" aria-disabled={!isEdited} onClick={reset}>
          Reset
        </button>
      </figcaption>
    </figure>
  )
}
