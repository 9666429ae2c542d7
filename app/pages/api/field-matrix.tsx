/** The fields of a message against its versions. */
import type { ReactElement } from 'react'
import type { FieldSchema, MessageSchema } from '../../../codec/index.ts'
import { fieldHistory, type FieldSpan } from '../../viewer/readout/field-history.ts'

const MARKS: Readonly<Record<FieldSpan['look'], string>> = { absent: '', plain: '●', flexible: 'C', tagged: 'T' }

interface FieldMatrixProps {
  readonly schema: MessageSchema
  readonly current: number
}

export function FieldMatrix({ schema, current }: FieldMatrixProps) {
  const { lo = 0, hi = -1 } = schema.validVersions ?? {}
  const versions = Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)
  const look = (version: number): string | undefined => (version === current ? 'is-current' : undefined)

  // A field is sent only in those versions that have the struct around it.
  const rows = (fields: readonly FieldSchema[], above: readonly string[], within: readonly number[]): ReactElement[] =>
    fields.flatMap((field) => {
      const history = fieldHistory(field, schema).filter((span) => span.look !== 'absent')
      const spanAt = (version: number): FieldSpan | undefined =>
        history.find(({ from, to }) => from <= version && version <= to && within.includes(version))
      const path = [...above, field.name]
      const inner =
        field.fields ?? schema.commonStructs.find(({ name }) => name === field.type.replace('[]', ''))?.fields
      return [
        <tr key={path.join('.')}>
          <th scope="row">{'\u00a0'.repeat(2 * above.length) + field.name}</th>
          {versions.map((version) => (
            <td key={version} className={look(version)} title={spanAt(version)?.words}>
              {MARKS[spanAt(version)?.look ?? 'absent']}
            </td>
          ))}
        </tr>,
        ...rows(inner ?? [], path, versions.filter(spanAt)),
      ]
    })

  return (
    <div className="field-matrix" role="group" aria-label={`${schema.name} by version`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">{schema.name}</th>
            {versions.map((version) => (
              <th key={version} scope="col" className={look(version)}>
                {version}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{rows(schema.fields, [], versions)}</tbody>
      </table>
    </div>
  )
}
