/** Users' schema files as plain data: reading them from JSON, and saying which were bad or skipped. */
import { formatQuantity } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import {
  MAX_SCHEMA_FILES,
  type SchemaFile,
  type SchemaProblem,
  type Schemas,
  type SchemaSources,
} from '../values/types.ts'

const isListOf = (list: unknown, isValid: (item: Record<string, unknown>) => boolean): boolean =>
  Array.isArray(list) && list.length <= 2 * MAX_SCHEMA_FILES && list.every(isValid)

const areStrings = (...values: unknown[]): boolean => values.every((value) => typeof value === 'string')

/** Files and bindings as one JSON object, whose other members stay. Undefined for any other text. */
export function parseSchemaSources(json: string): Required<Pick<SchemaSources, 'files' | 'bindings'>> | undefined {
  try {
    const { files, bindings = [], ...others } = JSON.parse(json) as SchemaSources
    const isValid =
      isListOf(files, ({ name, text, skipReason = '' }) => areStrings(name, text, skipReason)) &&
      isListOf(bindings, ({ target, file, message = '' }) => areStrings(target, file, message))
    return isValid ? { ...others, files, bindings } : undefined
  } catch {
    return undefined
  }
}

/** `order.avsc, line 3: "fields" is missing.` */
export const formatSchemaProblem = ({ file, line, message }: SchemaProblem): string =>
  visibleText(`${file}${line === undefined ? '' : `, line ${line}`}: ${message}`)

const MAX_NAMED = 5

/** One line for each problem, but only one for all files that were skipped for the same reason. */
export function formatSchemaProblems(problems: readonly SchemaProblem[]): string[] {
  const skipped = [...new Set(problems.flatMap(({ skipReason }) => skipReason ?? []))].map((reason) => {
    const files = problems.filter(({ skipReason }) => skipReason === reason).map(({ file }) => file)
    const more = files.length > MAX_NAMED ? ` and ${files.length - MAX_NAMED} more` : ''
    const count = formatQuantity(files.length, 'file')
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
