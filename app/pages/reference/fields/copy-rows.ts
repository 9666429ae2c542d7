/** The rows of the table of fields as JSON, CSV and Markdown. docs/site.md describes them. */
import { CONTENT_KINDS, type FieldContent } from '../../../../codec/index.ts'
import { type FieldRow, nameRelease } from './field-rows.ts'

export const COLUMNS = ['Message', 'Path', 'Type', 'Versions', 'First release', 'Holds']

/** What follows the kind's label. */
export const qualifyContent = ({ condition, isUnmarked }: FieldContent): string =>
  condition === undefined ? (isUnmarked ? ', without entityType' : '') : ` ${condition}`

const listCells = ({ message, path, field, versions, release, contents }: FieldRow): string[] => [
  ...[message, path, field.type, versions, nameRelease(release)],
  contents.map((content) => `${CONTENT_KINDS[content.kind]}${qualifyContent(content)}`).join('. '),
]

const toJson = ({ message, path, field, versions, release, contents }: FieldRow) => ({
  message,
  apiKey: field.api.apiKey,
  side: field.side,
  path,
  type: field.type,
  versions,
  firstRelease: release === Infinity ? null : nameRelease(release),
  entityType: field.schema.entityType ?? null,
  holds: contents.map(({ kind, condition = null }) => ({ kind, condition })),
})

const toCsvLine = (cells: readonly string[]): string =>
  `${cells.map((cell) => (/[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join()}\r\n`

const toMarkdownLine = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replace(/[*|]/g, '\\$&')).join(' | ')} |\n`

export const ROW_FORMATS: Readonly<Record<string, (rows: readonly FieldRow[]) => string>> = {
  JSON: (rows) => `${JSON.stringify({ formatVersion: 1, fields: rows.map(toJson) }, null, 2)}\n`,
  CSV: (rows) => [COLUMNS, ...rows.map(listCells)].map(toCsvLine).join(''),
  Markdown: (rows) => [COLUMNS, COLUMNS.map(() => '---'), ...rows.map(listCells)].map(toMarkdownLine).join(''),
}
