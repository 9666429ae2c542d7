/** The parts that reference pages are made of. */
import type { ReactNode } from 'react'
import { translateMode } from '../../text/translate-mode.ts'

interface ReferenceEntryProps {
  readonly page: string
  readonly id: string
  readonly title?: string
  /** What the heading links to, if the entry has more to keep than its id. */
  readonly fragment?: string
  readonly children: ReactNode
}

/** A section whose heading links to its own URL. */
export function ReferenceEntry({ page, id, title = id, fragment, children }: ReferenceEntryProps) {
  return (
    <section id={id} className="reference-entry" tabIndex={-1}>
      <h2>
        <a href={`reference/${page}/${fragment || `#${id}`}`} translate={translateMode(title)}>
          {title}
        </a>
      </h2>
      {children}
    </section>
  )
}

export function Table({
  columns,
  rows,
}: {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly ReactNode[])[]
}) {
  return (
    <div className="prose-table" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells, i) => (
            <tr key={i}>
              {cells.map((cell, k) => (
                <td key={k}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
