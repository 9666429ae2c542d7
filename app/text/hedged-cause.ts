import type { Diagnostic } from '../../codec/index.ts'

/** A heading, with its doubt. A name at its start, such as CRC or ApiVersions, keeps its capitals. */
export function titleOfCause({ title, hedge }: Pick<Diagnostic, 'title' | 'hedge'>): string {
  const heading = title.replace(/\.$/, '')
  return hedge ? `${hedge} cause: ${heading.replace(/^[A-Z](?=[a-z]+\b)/, (first) => first.toLowerCase())}` : heading
}
