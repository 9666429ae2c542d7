/** The protocol reference. */
import type { ComponentType, ReactNode } from 'react'
import { getApi, listApis } from '../../../codec/index.ts'
import { Article, ArticleIndex } from '../../features/article/article.tsx'
import { RELEASES_HREF, type Visit } from '../../routing/router.ts'
import { loadIndex, type SearchIndex } from '../../features/search/search-index.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { REFERENCE, type ArticleInfo } from '../../text/reference/articles.ts'
import { GLOSSARY, termId } from '../../text/reference/glossary.ts'
import { WIRE_TYPES, type WireType } from '../../text/reference/wire-types.ts'
import './reference-page.css'
import { ApiIndex, ApiReference } from './apis/api-reference.tsx'
import { Calculator } from '../../features/calculator/calculator.tsx'
import { ReferenceEntry } from './entry.tsx'
import { ErrorCodes } from './error-codes.tsx'
import { AllFields } from './fields/all-fields.tsx'
import { KipList } from './kip-list.tsx'
import { Partitioner } from './partitioner.tsx'
import { RecordSize } from './record-size/record-size.tsx'
import { Settings } from './settings.tsx'
import { Headers, RecordBatch } from './structures.tsx'

const CONTENTS: Readonly<Record<(typeof REFERENCE)[number]['id'], ComponentType<SearchIndex>>> = {
  '': Overview,
  apis: ApiIndex,
  fields: AllFields,
  types: WireTypes,
  headers: Headers,
  'record-batch': RecordBatch,
  'record-size': RecordSize,
  partitioner: Partitioner,
  errors: ErrorCodes,
  settings: Settings,
  kips: KipList,
  glossary: Glossary,
}

/** The pages below `reference/apis/`. */
export const API_ARTICLES: readonly ArticleInfo[] = listApis().map(({ name, apiKey }) => ({
  id: `apis/${name}`,
  title: name,
  about: `Kafka's ${name} API (key ${apiKey}): its fields by version and release, its errors, and the grammar of each version.`,
}))

/** The descriptions load first, so that the first render matches the prerendered HTML. */
export async function loadReferencePage(): Promise<ComponentType<{ readonly visit: Visit }>> {
  const index = await loadIndex()
  return ({ visit }) => (
    <Article<ArticleInfo> visit={visit} section="reference" articles={REFERENCE} subpages={API_ARTICLES}>
      {({ id, title, about }) => {
        if (id.startsWith('apis/')) return <ApiReference api={getApi(title)!} descriptions={index.descriptions} />
        const Content = CONTENTS[id as keyof typeof CONTENTS]
        return (
          <div className="prose">
            <p>{about}</p>
            <Content {...index} />
          </div>
        )
      }}
    </Article>
  )
}

function Overview() {
  return (
    <>
      <ArticleIndex section="reference" articles={REFERENCE} />
      <p>
        See also the <a href={RELEASES_HREF}>API versions of each Kafka release</a>.
      </p>
    </>
  )
}

function WireTypes() {
  return (
    <>
      <p className="reference-links" translate="no">
        {WIRE_TYPES.map(({ name }) => (
          <a key={name} href={`reference/types/#${name}`}>
            {name}
          </a>
        ))}
      </p>
      <ReferenceEntry page="types" id="big-endian" title="Byte order">
        <p>
          Fixed-width numbers are big-endian: the most significant byte comes first, so 258 as an INT16 is{' '}
          <code>01 02</code>. Signed integers use two’s complement, so -1 is <code>ff ff</code>.
        </p>
      </ReferenceEntry>
      {WIRE_TYPES.map((wire) => (
        <WireTypeEntry key={wire.name} wire={wire} />
      ))}
    </>
  )
}

function WireTypeEntry({ wire }: { readonly wire: WireType }) {
  const renderEntry = (calculator?: ReactNode, fragment?: string) => (
    <ReferenceEntry page="types" id={wire.name} fragment={fragment}>
      <p>
        {linkKips(wire.about)} {wire.isCompact && <a href="reference/types/#compact-length">Why plus one?</a>}{' '}
        {wire.name.endsWith('RECORDS') && <a href="reference/record-batch/">Record batch format</a>}
      </p>
      {calculator}
    </ReferenceEntry>
  )
  return wire.type === undefined ? renderEntry() : <Calculator wire={wire} renderAround={renderEntry} />
}

function Glossary() {
  return Object.entries(GLOSSARY).map(([term, about]) => (
    <ReferenceEntry key={term} page="glossary" id={termId(term)} title={term}>
      <p>{linkKips(about)}</p>
    </ReferenceEntry>
  ))
}
