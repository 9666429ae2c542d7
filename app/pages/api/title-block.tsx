/** The head of an API's page: its name, what it is for, a link to its reference, its facts, and the version stepper. */
import { useEffect } from 'react'
import type { ApiInfo } from '../../../codec/index.ts'
import { listedValues } from '../../features/apis/api-groups.tsx'
import { defaultVersion } from '../../routing/route-of.ts'
import { apiReferenceHref } from '../../text/reference/articles.ts'
import { useSummary } from '../../text/use-words.ts'
import { useExchangeState, useVersion } from './exchange.ts'
import { Facts } from './facts.tsx'
import { VersionNote, VersionStepper } from './version-stepper.tsx'
import './title-block.css'

/** Two lines. */
export function TitleBlock({ api }: { readonly api: ApiInfo }) {
  const summary = useSummary(api)
  const version = useVersion()
  const filling = useExchangeState((state) => state.filling)
  useEffect(() => listedValues.setState({ filling }), [filling])
  return (
    <div className="title">
      <h1 tabIndex={-1} className={api.name.length > 18 ? 'is-long' : undefined}>
        <Breakable name={api.name} />
      </h1>
      <div className="title-summary">
        <p>{summary}</p>{' '}
        <a
          className="text-button"
          href={apiReferenceHref(api.name, version === defaultVersion(api) ? undefined : `v${version}`)}
          title={`The reference of ${api.name}`}
        >
          About
        </a>
      </div>
      <VersionStepper api={api} />
      <div className="title-foot">
        <Facts api={api} />
        <VersionNote api={api} />
      </div>
    </div>
  )
}

/** A CamelCase name that breaks between its words where a line is too short for it. */
function Breakable({ name }: { name: string }) {
  return name.split(/(?<=[a-z])(?=[A-Z])/).map((word, index) => [index > 0 && <wbr key={index} />, word])
}
