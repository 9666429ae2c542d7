/** The parts that reference pages are made of. */
import type { ReactNode } from 'react'
import { Prose } from '../../features/article/prose.tsx'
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

interface TextEntriesProps {
  readonly page: string
  readonly sections: readonly { readonly id: string; readonly title: string; readonly texts: readonly string[] }[]
}

/** Sections of paragraphs, written as `Prose` takes them. */
export const TextEntries = ({ page, sections }: TextEntriesProps) =>
  sections.map(({ id, title, texts }) => (
    <ReferenceEntry key={id} page={page} id={id} title={title}>
      {texts.map((text) => (
        <p key={text}>
          <Prose text={text} />
        </p>
      ))}
    </ReferenceEntry>
  ))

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

/** It follows a sentence. */
export const RecordSizeLink = () => (
  <>
    {' '}
    <a href="reference/record-size/">Find the largest value that fits.</a>
  </>
)
