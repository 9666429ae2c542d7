/** The entry to users' schemas. Parsers and readers are loaded when the first schema is. */
import { visibleText } from '../bytes/visible-text.ts'
import { NO_SCHEMAS, type SchemaFile, type SchemaProblem, type Schemas, type SchemaSources } from './types.ts'

/** Never rejects because of the files: see `problems`. */
export const loadSchemas = async (sources: SchemaSources): Promise<Schemas> =>
  sources.files.length === 0 ? NO_SCHEMAS : (await import('./schemas/compile.ts')).compileSchemas(sources)

/** `order.avsc, line 3: "fields" is missing.` */
export const formatSchemaProblem = ({ file, line, message }: SchemaProblem): string =>
  visibleText(`${file}${line === undefined ? '' : `, line ${line}`}: ${message}`)

const MAX_NAMED = 5

/** One line for each problem, but only one for all files that were skipped for the same reason. */
export function formatSchemaProblems(problems: readonly SchemaProblem[]): string[] {
  const skipped = [...new Set(problems.flatMap(({ skipReason }) => skipReason ?? []))].map((reason) => {
    const files = problems.filter(({ skipReason }) => skipReason === reason).map(({ file }) => file)
    const more = files.length > MAX_NAMED ? ` and ${files.length - MAX_NAMED} more` : ''
    const count = `${files.length} ${files.length === 1 ? 'file' : 'files'}`
    return visibleText(`Skipped ${count} (${reason}): ${files.slice(0, MAX_NAMED).join(', ')}${more}.`)
  })
  return [...problems.filter(({ skipReason }) => skipReason === undefined).map(formatSchemaProblem), ...skipped]
}

/** For `measureCoverage`. */
export const countSkippedFiles = ({ problems }: Schemas): { 'schema-file': number } => ({
  'schema-file': problems.filter(({ skipReason }) => skipReason !== undefined).length,
})

/** The files without the content of those that were skipped, which may be large or private. */
export function emptySkipped(files: readonly SchemaFile[], { problems }: Schemas): SchemaFile[] {
  const reasons = new Map(problems.map(({ file, skipReason }) => [file, skipReason]))
  return files.map((file) => {
    const skipReason = reasons.get(file.name)
    return skipReason === undefined ? file : { name: file.name, text: '', isInFolder: true, skipReason }
  })
}

/** Whether a file in a folder of schemas is read. */
export const isSchemaFileName = (name: string): boolean => /\.(?:avsc|avdl|proto|json)(?:\.gz|\.zst)?$/i.test(name)

/** Whether pasted text is a schema or a registry's response, even a broken one, and not bytes or a JSON value. */
export function looksLikeSchema(text: string): boolean {
  // Also in a Markdown fence, as a JSON string, or with typographic quotes.
  const given = text
    .slice(0, 1 << 14)
    .replace(/^\s*(?:```|~~~).*/, '')
    .replace(/[“”]/g, '"')
  const head = /^\s*"/.test(given) ? given.replace(/^\s*"|\\(?=")/g, '') : given
  if (!/^\s*[[{]/.test(head))
    return /^[ \t]*(?:(?:syntax|edition)\s*=\s*["'](?:proto|20)|(?:message|protocol)\s+\w+\s*\{)/m.test(head)
  return (
    (/"type"\s*:\s*"(?:record|enum|fixed)"/.test(head) && /"(?:name|fields)"\s*:/.test(head)) ||
    /"(?:schema|SchemaDefinition)"\s*:\s*"(?:[[{]|\\["n]|syntax|edition)|"schemaType"\s*:|"\$schema"\s*:\s*"[^"]*json-schema/.test(
      head,
    )
  )
}
