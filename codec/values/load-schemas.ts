/** The entry to users' schemas. Parsers and readers are loaded when the first schema is. */
import { visibleText } from '../bytes/visible-text.ts'
import { NO_SCHEMAS, type SchemaProblem, type Schemas, type SchemaSources } from './types.ts'

/** Never rejects because of the files: see `problems`. */
export const loadSchemas = async (sources: SchemaSources): Promise<Schemas> =>
  sources.files.length === 0 ? NO_SCHEMAS : (await import('./schemas/compile.ts')).compileSchemas(sources)

/** `order.avsc, line 3: "fields" is missing.` */
export const formatSchemaProblem = ({ file, line, message }: SchemaProblem): string =>
  visibleText(`${file}${line === undefined ? '' : `, line ${line}`}: ${message}`)

/** Whether a file in a folder of schemas is read. */
export const isSchemaFileName = (name: string): boolean => /\.(?:avsc|proto|json)(?:\.gz|\.zst)?$/i.test(name)

/** Whether pasted text is a schema or a registry's response, even a broken one, and not bytes or a JSON value. */
export function looksLikeSchema(text: string): boolean {
  const head = text.slice(0, 1 << 14)
  if (!/^\s*[[{]/.test(head))
    return /^[ \t]*(?:(?:syntax|edition)\s*=\s*["'](?:proto|20)|message\s+\w+\s*\{)/m.test(head)
  return (
    (/"type"\s*:\s*"(?:record|enum|fixed)"/.test(head) && /"(?:name|fields)"\s*:/.test(head)) ||
    /"(?:schema|SchemaDefinition)"\s*:\s*"(?:[[{]|\\["n]|syntax|edition)|"schemaType"\s*:|"\$schema"\s*:\s*"[^"]*json-schema/.test(
      head,
    )
  )
}
