/** The front page: a section for each use, which shows the thing itself: a request, the paste box, the course, a finding, the APIs. */
import { useEffect, useMemo, useState } from 'react'
import {
  encodeFrame,
  formatQuantity,
  frameParts,
  getApi,
  type Layout,
  listApis,
  listReleases,
} from '../../../codec/index.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { PasteBox } from '../../features/paste/paste-box.tsx'
import { RecentDocuments } from '../../features/recent/recent-documents.tsx'
import { apiExampleHref, apiHref, COMPARE_HREF, RELEASES_HREF } from '../../routing/router.ts'
import { groupedApis } from '../../features/apis/grouped-apis.ts'
import { OpenLink } from '../../features/share/open-link.tsx'
import { excerptLines, type Line } from '../../viewer/fields/field-lines.ts'
import { FieldsView } from '../../viewer/fields/fields-view.tsx'
import { SelectedField, useFigure } from '../../viewer/fields/figure.tsx'
import { pageTitle } from '../../text/page-title.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { ProjectLinks } from '../../ui/project-links.tsx'
import { CaptureSection, LearnSection, Section } from './sections.tsx'
import './front-page.css'

const API = 'ApiVersions'
const SPEC = { format: 'size+header+body', side: 'request', apiKey: getApi(API)!.apiKey, version: 3 } as const
const BYTES = encodeFrame({
  ...SPEC,
  header: { correlationId: 1, clientId: 'lab' },
  body: { clientSoftwareName: 'wirescope', clientSoftwareVersion: '1.0' },
})

/** The body has a line of its own, so that it moves down as a whole when the frame no longer fits in one. */
function splitAtBody(layout: Layout): Line[] {
  const body = layout.row('body')
  return excerptLines(layout, frameParts(layout))
    .flatMap((line) => [
      { ...line, rows: line.rows.filter((row) => row < body) },
      { ...line, rows: line.rows.filter((row) => row >= body) },
    ])
    .filter(({ rows }) => rows.length > 0)
}

/** The figure of the front page: the first request of every connection, field by field, and editable. */
function FirstRequest() {
  const { document, layout, isEdited, reset } = useFigure({ bytes: BYTES, spec: SPEC })
  const lines = useMemo(() => splitAtBody(layout), [layout])
  const [selected, onSelect] = useState<string>()
  return (
    <figure className="first-request">
      <h2 className="visually-hidden">A first request</h2>
      <FieldsView
        document={document}
        lines={lines}
        selected={selected}
        onSelect={onSelect}
        label={`${API} request fields`}
      />
      <SelectedField document={document} lines={lines} selected={selected} />
      <figcaption>
        <Phrase as="span">
          A client’s first request: {API} v{SPEC.version}, {formatQuantity(layout.bytes.length, 'byte')}.{' '}
          <b>Change the client id, and watch its length and the size update.</b>
        </Phrase>
        <button type="button" className="figure-reset" aria-disabled={!isEdited} onClick={reset}>
          Reset
        </button>
        <OpenLink request={document.source()} />
      </figcaption>
    </figure>
  )
}

const STARTING_POINTS = [
  { name: 'OffsetDelete', version: 0, why: 'A short request and response with a header, strings and nested arrays.' },
  { name: 'ApiVersions', version: 3, why: 'How a client and a broker negotiate API versions.' },
  { name: 'Produce', version: 9, why: 'See how records are packed into a batch, with offsets and a checksum.' },
  {
    name: 'Fetch',
    version: 11,
    next: 12,
    why: 'From version 12 on, lengths take fewer bytes, and optional fields can be added.',
  },
]

const StartingPoints = () => (
  <p id="begin" className="front-links" tabIndex={-1}>
    <span>Begin with</span>
    {STARTING_POINTS.map(({ name, version, next, why }) => (
      <a
        key={name}
        translate="no"
        href={version === 0 ? apiExampleHref(name) : apiHref(name, `?v=${version}&values=example`)}
        title={why}
      >
        {`${name} v${version}${next ? `, then v${next}` : ''}`}
      </a>
    ))}
  </p>
)

const TOOLS = {
  Reference: 'reference/',
  Exercises: 'exercises/',
  Compare: COMPARE_HREF,
  Tap: 'manual/tap/',
  CLI: 'manual/cli/',
  Library: 'manual/library/',
}

export default function FrontPage() {
  useEffect(() => {
    document.title = pageTitle({ page: 'front' })
    const target = document.getElementById(currentUrl().hash.slice(1))
    target?.scrollIntoView()
    target?.focus()
  }, [])
  const apis = listApis()
  const versions = apis.reduce((sum, api) => sum + api.versions.hi - api.versions.lo + 1, 0)
  return (
    <main id="main" className="front" tabIndex={-1}>
      <h1 tabIndex={-1}>Every byte Kafka sends, and why it is there</h1>
      <p className="front-lead">
        Choose any of {apis.length} APIs at any of {versions} versions, edit a field and watch the bytes change. It all
        happens in this page; nothing is sent anywhere. Wirescope covers{' '}
        <a href={RELEASES_HREF}>Kafka {listReleases().at(-1)!.release} and earlier</a>, and is also a{' '}
        <a href="manual/cli/">CLI</a> and a <a href="manual/library/">JavaScript library</a>.
      </p>
      <FirstRequest />
      <Section
        id="bring"
        title="Decode your own bytes"
        aside={<a href="manual/get-the-bytes/">How to get the bytes</a>}
      >
        <PasteBox />
      </Section>
      <RecentDocuments />
      <LearnSection />
      <CaptureSection />
      <Section id="all-apis" title="All APIs" aside={<StartingPoints />}>
        <div className="front-groups">
          {groupedApis().map((group) => (
            <section key={group.id} aria-labelledby={`group-${group.id}`}>
              <h3 id={`group-${group.id}`}>
                {group.title}
                <span className="front-count">{group.apis.length}</span>
              </h3>
              <ul>
                {group.apis.map((api) => (
                  <li key={api.apiKey}>
                    <a href={apiExampleHref(api.name)} title={api.name}>
                      <span className="front-key">{api.apiKey}</span>
                      <span className="front-name" translate="no">
                        {api.name}
                      </span>
                      <span className="front-version">v{api.versions.hi}</span>
                    </a>
                  </li>
                ))}
              </ul>
            </section>
          ))}
        </div>
      </Section>
      <footer className="front-foot">
        <p id="tools" className="front-links" tabIndex={-1}>
          {Object.entries(TOOLS).map(([title, href]) => (
            <a key={href} href={href}>
              {title}
            </a>
          ))}
          <ProjectLinks />
        </p>
        <small>
          Wirescope is an independent project. Apache Kafka is a trademark of the Apache Software Foundation. The fields
          and versions of messages come from Kafka’s own schemas.
        </small>
      </footer>
    </main>
  )
}
