/**
 * The heading of an API's page: its name, summary, a link to its reference, its key figures, and the version stepper.
 */
import { type ApiInfo, formatNumber, namesAt } from '../../../codec/index.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import { apiReferenceHref } from '../../text/reference/api-reference-href.ts'
import { useSummary } from '../../text/use-descriptions.ts'
import { useExchange, useVersion } from './exchange.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { formatFlexibleRange, formatVersionRange } from '../../text/version-ranges.ts'
import { VersionNote, VersionStepper } from './version-stepper.tsx'
import './title-block.css'

/** One line with the API key, the versions, and the sizes of the frames on the page. */
function ApiFigures({ api }: { readonly api: ApiInfo }) {
  const exchange = useExchange()
  const version = useVersion()
  const request = useDocument(exchange.request, ({ bytes }) => bytes.length)
  const response = useDocument(exchange.response, ({ bytes }) => bytes.length)
  const figures: readonly (readonly [name: string, value: string])[] = [
    ['API key', String(api.apiKey)],
    ['Versions', formatVersionRange(api.versions)],
    ['Flexible', formatFlexibleRange(api.flexible, api.versions)],
    ['Headers', `request v${api.requestHeaderVersion(version)}, response v${api.responseHeaderVersion(version)}`],
    ['Sizes', `request ${formatNumber(request)} bytes, response ${formatNumber(response)}`],
  ]
  return (
    <div className="api-figures" role="group" aria-label={`Facts about ${api.name}`}>
      <dl>
        {figures.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd translate="no">{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

export function TitleBlock({ api }: { readonly api: ApiInfo }) {
  const summary = useSummary(api)
  const version = useVersion()
  const { name } = namesAt(api, version)
  return (
    <div className="title">
      <h1 tabIndex={-1} className={name.length > 18 ? 'is-long' : undefined} translate="no">
        <Breakable name={name} />
      </h1>
      <div className="title-summary">
        <p>{name === api.name && summary}</p>{' '}
        {api.group !== 'own' && name === api.name && (
          <a
            className="text-button"
            href={apiReferenceHref(api.name, version === defaultVersion(api) ? undefined : `v${version}`)}
            title={`The reference of ${api.name}`}
          >
            About
          </a>
        )}
      </div>
      <VersionStepper api={api} />
      <div className="title-foot">
        <ApiFigures api={api} />
        <VersionNote api={api} />
      </div>
    </div>
  )
}

/** A CamelCase name that breaks between its words where a line is too short for it. */
function Breakable({ name }: { name: string }) {
  return name.split(/(?<=[a-z])(?=[A-Z])/).map((word, index) => [index > 0 && <wbr key={index} />, word])
}
