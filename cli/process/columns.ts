/** The layout of the lists in help texts. */

/** A list of terms and their meanings in two columns. */
export function columns(rows: readonly (readonly [term: string, meaning: string])[]): string {
  const width = Math.max(...rows.map(([term]) => term.length))
  return rows
    .map(([term, meaning]) => `  ${term.padEnd(width)}  ${meaning.replaceAll('\n', `\n${' '.repeat(width + 4)}`)}`)
    .join('\n')
}
