/** The reference page of one API, and the index of all. */
import { Fragment, type ReactNode } from 'react'
import {
  apiHelp,
  capitalise,
  listClientSettings,
  type ApiInfo,
  type Descriptions,
  listOtherErrors,
} from '../../../../codec/index.ts'
import { groupedApis } from '../../../features/apis/grouped-apis.ts'
import { apiHref } from '../../../routing/router.ts'
import { ExplainedIn } from '../../../text/explained-in.tsx'
import { linkKips } from '../../../text/kip-links.tsx'
import { chaptersFor, getUnit } from '../../../text/course.ts'
import { formatFlexibleRange, formatVersionRange } from '../../../text/version-ranges.ts'
import { apiReferenceHref } from '../../../text/reference/articles.ts'
import { ReferenceEntry, Table } from '../entry.tsx'
import { FieldTable } from './field-table.tsx'
import { VersionList } from './version-list.tsx'
import './api-reference.css'

interface ApiProps {
  readonly api: ApiInfo
  readonly descriptions: Descriptions
}

export function ApiIndex({ descriptions }: { readonly descriptions: Descriptions }) {
  return groupedApis().map(({ id, title, apis }) => (
    <ReferenceEntry key={id} page="apis" id={id} title={title}>
      <div className="api-index">
        <Table
          columns={['API', 'Key', 'Versions', 'Purpose']}
          rows={apis.map(({ name, apiKey, versions }) => [
            <a key="api" translate="no" href={apiReferenceHref(name)}>
              {name}
            </a>,
            apiKey,
            formatVersionRange(versions),
            descriptions.api(apiKey).summary,
          ])}
        />
      </div>
    </ReferenceEntry>
  ))
}

export function ApiReference({ api, descriptions }: ApiProps) {
  const { sentBy, errors, logs } = apiHelp(api.apiKey)
  const { about, summary } = descriptions.api(api.apiKey)
  const hasErrors = errors.length + listOtherErrors(api).length > 0
  const hasSettings = listSettings(api).length > 0
  const sections: readonly (readonly [id: string, title: string, content: ReactNode])[] = [
    ['sender', 'Who sends it', <p key="sender">{linkKips(sentBy)}</p>],
    ['request', 'Request fields', <FieldTable key="request" api={api} side="request" descriptions={descriptions} />],
    [
      'response',
      'Response fields',
      <FieldTable key="response" api={api} side="response" descriptions={descriptions} />,
    ],
    ['versions', 'Versions and grammar', <VersionList key="versions" api={api} />],
    ['errors', 'Error codes', hasErrors && <Errors api={api} />],
    ['logs', 'Log messages', logs.length > 0 && <Logs api={api} />],
    ['settings', 'Client settings', hasSettings && <Settings api={api} />],
    ['learn', 'Learn more', <Lessons key="learn" api={api} />],
  ]
  const shown = sections.filter(([, , content]) => content !== false)
  return (
    <div className="prose api-reference">
      <p className="api-summary">{summary}</p>
      <ApiProperties api={api} descriptions={descriptions} />
      <p>
        {linkKips(about)} <ExplainedIn name={api.name} />
      </p>
      <nav className="api-contents" aria-label="On this page">
        <a className="button button-line" href={apiHref(api.name, '?values=example')}>
          Open in editor
        </a>
        {shown.slice(1).map(([id, title]) => (
          <a key={id} href={apiReferenceHref(api.name, id)}>
            {title}
          </a>
        ))}
      </nav>
      {shown.map(([id, title, content]) => (
        <ReferenceEntry key={id} page={`apis/${api.name}`} id={id} title={title}>
          {content}
        </ReferenceEntry>
      ))}
    </div>
  )
}

function ApiProperties({ api, descriptions }: ApiProps) {
  const { since, kip } = descriptions.api(api.apiKey)
  const origin = [since && `Kafka ${since}`, kip && `KIP-${kip}`].filter(Boolean).join(', ')
  const properties = [
    ['API key', String(api.apiKey)],
    ['Versions', formatVersionRange(api.versions)],
    ['Flexible', formatFlexibleRange(api.flexible, api.versions)],
    ['Current brokers', formatVersionRange(api.brokerVersions)],
    ['Added in', origin],
    ['Formerly', api.formerNames.join(', ')],
  ].filter(([, value]) => value !== '')
  return (
    <dl className="api-properties">
      {properties.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{linkKips(value)}</dd>
        </div>
      ))}
    </dl>
  )
}

const linkError = (name: string) => (
  <a key={name} translate="no" href={`reference/errors/#${name}`}>
    {name}
  </a>
)

function Errors({ api }: { readonly api: ApiInfo }) {
  const { errors } = apiHelp(api.apiKey)
  const others = listOtherErrors(api)
  return (
    <>
      {errors.length > 0 && (
        <div className="api-terms">
          <Table
            columns={['Error', 'Code', 'What it means here']}
            rows={errors.map(({ code, name, why }) => [linkError(name), code, linkKips(why)])}
          />
        </div>
      )}
      {others.length > 0 && (
        <p className="reference-links">These errors are also known to occur: {others.map(linkError)}</p>
      )}
    </>
  )
}

function Logs({ api }: { readonly api: ApiInfo }) {
  return apiHelp(api.apiKey).logs.map(({ text, by, why }) => (
    <p key={text} className="api-log">
      <code>{text}</code> {by === 'librdkafka' ? by : capitalise(by)}: {linkKips(why)}
    </p>
  ))
}

/** The client settings that fill a field of the API's body. client.id is left out, because every header has it. */
const listSettings = ({ name }: ApiInfo) =>
  listClientSettings().filter(({ api, path }) => api === name && path.startsWith('body.'))

function Settings({ api }: { readonly api: ApiInfo }) {
  const rows = listSettings(api).map(({ config, path }) => {
    const names = path.replaceAll('[0]', '').split('.').slice(1)
    // The parts of a record batch are in lower case, and have no row of their own here.
    const field = names.filter((name) => /^[A-Z]/.test(name)).join('.')
    return [
      <a key="config" translate="no" href={`reference/settings/#${config}`}>
        {config}
      </a>,
      <a key="field" translate="no" href={apiReferenceHref(api.name, `request.${field}`)}>
        {names.join('.')}
      </a>,
    ]
  })
  return (
    <>
      <p>
        The Java client fills these fields from its configs, and the header’s client_id from{' '}
        <a href="reference/settings/#client.id">client.id</a>.
      </p>
      <div className="api-terms">
        <Table columns={['Setting', 'Field']} rows={rows} />
      </div>
    </>
  )
}

function Lessons({ api }: { readonly api: ApiInfo }) {
  const lesson = getUnit('connection')
  return (
    <p>
      How its bytes work: <a href={lesson.href}>{lesson.name}</a>
      {chaptersFor(api.name).map(({ id, name, href }) => (
        <Fragment key={id}>
          , <a href={href}>{name}</a>
        </Fragment>
      ))}
      .
    </p>
  )
}
