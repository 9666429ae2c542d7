/** The versions of an API, newest first. Each unfolds to the grammar of its request and response. */
import {
  capitalise,
  getMessage,
  headerReason,
  rulesParagraph,
  SIDES,
  type ApiInfo,
  type Side,
} from '../../../../codec/index.ts'
import { defaultVersion } from '../../../routing/route-of.ts'
import { apiHref, RELEASES_HREF } from '../../../routing/router.ts'
import { changeSummary } from '../../../text/version-changes.ts'
import { linkKips } from '../../../text/kip-links.tsx'
import { apiReferenceHref } from '../../../text/reference/articles.ts'
import { versionNote } from '../../../text/reference/version-notes.ts'
import { describeRelease, describeVersion, groupVersions } from '../../../text/version-marks.ts'
import { Button } from '../../../ui/button.tsx'
import { copyAndSay } from '../../../ui/copy-text.ts'
import { formatGrammar } from './grammar.ts'

export function VersionList({ api }: { readonly api: ApiInfo }) {
  return (
    <>
      <p>
        Each grammar lists a frame’s fields in the order in which they are sent, with their{' '}
        <a href="reference/types/">wire types</a>. Indented lines are the fields of a struct, or those that a{' '}
        <a href="reference/types/#TAG_BUFFER">tag buffer</a> may hold. See also{' '}
        <a href={RELEASES_HREF}>all APIs by release</a>.
      </p>
      <div className="api-versions">
        {groupVersions(api)
          .flatMap(({ versions }) => versions)
          .map((version) => (
            <Version key={version} api={api} version={version} />
          ))}
      </div>
    </>
  )
}

interface VersionProps {
  readonly api: ApiInfo
  readonly version: number
}

function Version({ api, version }: VersionProps) {
  const { text } = describeVersion(api, version)
  return (
    <details open={version === defaultVersion(api)}>
      <summary>
        <b>v{version}</b>{' '}
        <span className={version === api.versions.lo ? 'reference-note' : undefined}>{capitalise(text)}</span>{' '}
        <span className="reference-note">{describeRelease(api, version)}</span>
      </summary>
      {/* The anchor is inside, so that a browser without scripts unfolds the version that a link names. */}
      <div id={`v${version}`} className="api-version" tabIndex={-1}>
        {version > api.versions.lo && (
          <p>
            {linkKips(versionNote(api, version))} {changeSummary(api, version)}
          </p>
        )}
        <p className="reference-note">
          {rulesParagraph(getMessage(api.request), version)}{' '}
          <a href={apiReferenceHref(api.name, `v${version}`)}>Link to v{version}</a>
        </p>
        <div className="api-grammars">
          {SIDES.map((side) => (
            <Grammar key={side} api={api} version={version} side={side} />
          ))}
        </div>
      </div>
    </details>
  )
}

function Grammar({ api, version, side }: VersionProps & { readonly side: Side }) {
  const grammar = formatGrammar(api, side, version)
  const name = `the v${version} ${side}`
  return (
    <div className="api-grammar">
      <div>
        <b>{capitalise(side)}</b>
        <a href={apiHref(api.name, `?v=${version}&values=example&side=${side}`)} aria-label={`Open in editor: ${name}`}>
          Open in editor
        </a>
        <Button
          aria-label={`Copy the grammar of ${name}`}
          onClick={() => void copyAndSay('The grammar', `${grammar}\n`)}
        >
          Copy
        </Button>
      </div>
      <pre translate="no" tabIndex={0}>
        {grammar}
      </pre>
      <p className="reference-note">{linkKips(headerReason({ side, apiKey: api.apiKey, version })?.text)}</p>
    </div>
  )
}
