/** The fields of a request or response: what each means, and which versions and releases have it. */
import {
  describeLifetime,
  getMessage,
  type ApiInfo,
  type FieldSchema,
  type MessageSchema,
  type Side,
  type Descriptions,
} from '../../../../codec/index.ts'
import { defaultVersion } from '../../../routing/route-of.ts'
import { exampleHref } from '../../../features/search/concepts.ts'
import { linkKips } from '../../../text/kip-links.tsx'
import { apiReferenceHref } from '../../../text/reference/articles.ts'
import { describeRelease } from '../../../text/version-marks.ts'
import { fieldHistory, type FieldSpan } from '../../../viewer/inspector/field-history.ts'

const MARKS: Readonly<Record<FieldSpan['kind'], string>> = { absent: '', plain: '●', flexible: 'C', tagged: 'T' }

interface FieldRow {
  readonly field: FieldSchema
  /** The names of the enclosing fields, then its own. */
  readonly names: readonly string[]
  /** The path of the field's first occurrence in the editor. */
  readonly path: string
  /** The field's encoding, for each version that has the field and all its enclosing structs. */
  readonly spans: ReadonlyMap<number, FieldSpan>
}

function listRows(schema: MessageSchema, fields: readonly FieldSchema[], parent?: FieldRow): FieldRow[] {
  return fields.flatMap((field) => {
    const spans = new Map<number, FieldSpan>()
    for (const span of fieldHistory(field, schema))
      for (let version = span.from; version <= span.to; version++)
        if (span.kind !== 'absent' && (parent?.spans.has(version) ?? true)) spans.set(version, span)
    // A struct that two fields share can have fields that are never sent in one of them.
    if (spans.size === 0) return []
    const above = parent ? `${parent.path}${parent.field.type.startsWith('[]') ? '[0]' : ''}` : 'body'
    const row = { field, names: [...(parent?.names ?? []), field.name], path: `${above}.${field.name}`, spans }
    const inner = field.fields ?? schema.commonStructs.find(({ name }) => name === field.type.replace('[]', ''))?.fields
    return [row, ...listRows(schema, inner ?? [], row)]
  })
}

/** Formats consecutive versions: `v7+`, `v0–12` or `v3`. */
function formatSpan({ versions: all }: ApiInfo, versions: readonly number[]): string {
  const [first, last] = [versions[0]!, versions.at(-1)!]
  return last === all.hi ? `v${first}+` : first === last ? `v${first}` : `v${first}–${last}`
}

/** The release that introduced a field, its tag, where it is nullable, and its default. */
function listTraits(api: ApiInfo, { field, spans }: FieldRow): string[] {
  const versions = [...spans.keys()]
  const nullable = versions.filter((version) => spans.get(version)!.description.includes('nullable'))
  const isReleased = describeLifetime(api.apiKey, versions[0]!).startsWith('since')
  const release = describeRelease(api, versions[0]!).replace(/, (removed|back) .*/, '')
  return [
    isReleased ? `since ${release}` : release.replace(/^(?!Kafka)./, (first) => first.toLowerCase()),
    field.tag !== undefined && `tag ${field.tag}`,
    nullable.length > 0 &&
      (nullable.length < versions.length ? `nullable in ${formatSpan(api, nullable)}` : 'nullable'),
    field.default !== undefined && field.default !== '' && `default ${field.default}`,
  ].filter((trait) => trait !== false)
}

interface FieldTableProps {
  readonly api: ApiInfo
  readonly side: Side
  readonly descriptions: Descriptions
}

export function FieldTable({ api, side, descriptions }: FieldTableProps) {
  const schema = getMessage(api[side])
  if (schema.fields.length === 0) return <p>This message has no fields in any version.</p>
  const { lo, hi } = api.versions
  const versions = Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)
  return (
    <>
      <p className="reference-note api-fields-legend">
        Each column is a version. ● means that the field is sent, C that it has a compact length, and T that it is a
        tagged field.
      </p>
      <table className="api-fields" aria-label={`${schema.name} by version`}>
        <thead>
          <tr>
            <th scope="col">Field</th>
            <th scope="col">Meaning</th>
            {versions.map((version) => (
              <th key={version} scope="col">
                {version}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {listRows(schema, schema.fields).map((row) => {
            const { field, names, path, spans } = row
            const id = [side, ...names].join('.')
            const own = [...spans.keys()]
            const version = spans.has(defaultVersion(api)) ? defaultVersion(api) : own.at(-1)!
            return (
              <tr key={id} id={id} tabIndex={-1} data-depth={names.length - 1}>
                <th scope="row">
                  <a translate="no" href={apiReferenceHref(api.name, id)}>
                    {field.name}
                  </a>{' '}
                  <small translate="no">{field.type}</small>
                </th>
                <td>
                  {linkKips(descriptions.field(schema.name, names))}{' '}
                  <small>
                    <a
                      href={exampleHref({ api: api.name, version, side, path })}
                      title={`Open v${version} in the editor`}
                    >
                      {formatSpan(api, own)}
                    </a>
                    {`, ${listTraits(api, row).join(' · ')}`}
                  </small>
                </td>
                {versions.map((column) => (
                  <td key={column} translate="no" title={spans.get(column)?.description}>
                    {MARKS[spans.get(column)?.kind ?? 'absent']}
                  </td>
                ))}
              </tr>
            )
          })}
        </tbody>
      </table>
    </>
  )
}
