/** An API in words, at all versions: the panel "About" has it, and the HTML of its page for readers without scripts. */
import { Fragment, type ReactNode } from 'react'
import {
  apiHelp,
  describeLifetime,
  formatVersions,
  getMessage,
  type ApiInfo,
  type FieldSchema,
  type MessageSchema,
  type Words,
} from '../../../codec/index.ts'
import { lessonHref, RELEASES_HREF } from '../../shell/router.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { lessonsFor, STORY } from '../../text/lessons.ts'
import { changeSummary } from './change-words.ts'

interface ReferenceProps {
  readonly api: ApiInfo
  /** Null until they have arrived. */
  readonly words: Words | null
  /** More about it, after what it is for. */
  readonly children?: ReactNode
}

/** What the API is for, who sends it, what leads people to it, how its versions differ, and all of its fields. */
export function Reference({ api, words, children }: ReferenceProps) {
  const { name } = api
  const { sentBy, errors, logs } = apiHelp(api.apiKey)
  const { about, summary, since, kip } = words?.api(api.apiKey) ?? {}
  const laterVersions = Array.from({ length: api.versions.hi - api.versions.lo }, (_, i) => api.versions.lo + 1 + i)
  return (
    <>
      <h2>What {name} is for</h2>
      <p>{about ?? summary}</p>
      <p className="reference-since">{linkKips(sinceWords(since, kip))}</p>
      <h2>Who sends it</h2>
      <p>{sentBy}</p>
      {children}
      <h2>Learn how its bytes work</h2>
      <p>
        <a href={lessonHref()}>{STORY.title}</a>
        {lessonsFor(name).map(({ id, title }) => (
          <Fragment key={id}>
            , <a href={lessonHref(id)}>{title}</a>
          </Fragment>
        ))}
      </p>
      {errors.length > 0 && (
        <>
          <h2>Error codes of {name}</h2>
          <Terms
            terms={errors.map(({ code, name, why }) => [
              <>
                <a href={`reference/errors/#${name}`}>
                  <code>{name}</code>
                </a>{' '}
                ({code})
              </>,
              why,
            ])}
          />
        </>
      )}
      {logs.length > 0 && (
        <>
          <h2>Log messages that lead to {name}</h2>
          <Terms terms={logs.map(({ text, by, why }) => [<code key="text">{text}</code>, `${upper(by)}: ${why}`])} />
        </>
      )}
      {laterVersions.length > 0 && (
        <>
          <h2>What each version of {name} changed</h2>
          <Terms terms={laterVersions.map((version) => [`v${String(version)}`, changeSummary(api, version)])} />
        </>
      )}
      <h2>Kafka releases with each version</h2>
      <Terms
        terms={[api.versions.lo, ...laterVersions].map((version) => [
          `v${version}`,
          upper(describeLifetime(api.apiKey, version)),
        ])}
      />
      <p>
        <a href={RELEASES_HREF}>All APIs by release</a>
      </p>
      {[api.request, api.response].map((message) => (
        <Fields key={message} schema={getMessage(message)} words={words} />
      ))}
    </>
  )
}

/** Terms with their explanations. */
export function Terms({ terms }: { readonly terms: readonly (readonly ReactNode[])[] }) {
  return (
    <dl>
      {terms.map(([term, words], i) => (
        <div key={i}>
          <dt>{term}</dt>
          <dd>{words}</dd>
        </div>
      ))}
    </dl>
  )
}

interface FieldsProps {
  readonly schema: MessageSchema
  readonly words: Words | null
}

/** The fields of a message, those of each struct below it. */
function Fields({ schema, words }: FieldsProps) {
  const rows = (fields: readonly FieldSchema[], above: readonly string[]): ReactNode[] =>
    fields.flatMap((field) => {
      const path = [...above, field.name]
      const type = field.type.replaceAll('[]', '')
      const inner = field.fields ?? schema.commonStructs.find(({ name }) => name === type)?.fields ?? []
      return [
        <tr key={path.join('.')}>
          <th scope="row">
            {'\u00a0'.repeat(2 * above.length)}
            {field.name}
          </th>
          <td>{typeWords(field)}</td>
          <td>{formatVersions(field.versions)}</td>
          <td>{words?.field(schema.name, path)}</td>
        </tr>,
        ...rows(inner, path),
      ]
    })
  return (
    <>
      <h2>Fields of {schema.name}</h2>
      {schema.fields.length === 0 ? (
        <p>None at any version.</p>
      ) : (
        <table>
          <thead>
            <tr>
              <th scope="col">Field</th>
              <th scope="col">Type</th>
              <th scope="col">Versions</th>
              <th scope="col">Meaning</th>
            </tr>
          </thead>
          <tbody>{rows(schema.fields, [])}</tbody>
        </table>
      )}
    </>
  )
}

/** `string or null`, `int32, tag 1`. */
function typeWords({ type, tag, nullableVersions }: FieldSchema): string {
  return `${type}${nullableVersions ? ' or null' : ''}${tag === undefined ? '' : `, tag ${String(tag)}`}`
}

const upper = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

function sinceWords(since: string | undefined, kip: number | undefined): string {
  if (since === undefined) return kip === undefined ? '' : `Added by KIP-${String(kip)}`
  return `Since Kafka ${since}${kip === undefined ? '' : ` (KIP-${String(kip)})`}`
}
