/** The rows of the table of all fields, and its filters. */
import {
  type ApiInfo,
  CONTENT_KINDS,
  type FieldContent,
  getKafkaMessage,
  listContents,
  listReleases,
} from '../../../../codec/index.ts'
import type { CalculatorInput } from '../../../features/calculator/use-linked-input.ts'
import { fieldHref, formatFieldPath, formatFieldVersions, matchFields } from '../../../features/search/match-fields.ts'
import type { IndexedField } from '../../../features/search/search-index.ts'
import { LATER_FIELDS } from './later-fields.ts'

export interface FieldRow {
  readonly field: IndexedField
  readonly message: string
  readonly path: string
  readonly versions: string
  /** The index of its first release; Infinity if no release has it as stable. */
  readonly release: number
  readonly contents: readonly FieldContent[]
  readonly href: string
}

/** `4.1` for `4.1.0`, and `0.11.0` for `0.11.0.0`. */
const shorten = (release: string): string => release.replace(/\.0$/, '')

export function nameRelease(index: number): string {
  const { release } = listReleases()[index] ?? {}
  if (release === undefined) return 'unreleased'
  return index === 0 ? `${shorten(release)} or earlier` : shorten(release)
}

const findReleaseIndex = (name: string): number => listReleases().findIndex(({ release }) => shorten(release) === name)

function findFirstRelease({ api, versions }: IndexedField, fullName: string): number {
  const index = listReleases().findIndex(({ apis }) =>
    apis.some((one) => one.apiKey === api.apiKey && one.minVersion <= versions.hi && one.maxVersion >= versions.lo),
  )
  const [, later] = LATER_FIELDS.find(([name]) => `${fullName}.`.startsWith(`${name}.`)) ?? []
  return index < 0 ? Infinity : Math.max(index, later === undefined ? 0 : findReleaseIndex(later))
}

/** By API key, and then as in the schemas. */
export function listFieldRows(fields: readonly IndexedField[]): FieldRow[] {
  return fields
    .toSorted((a, b) => a.order - b.order)
    .map((field) => {
      const message = getKafkaMessage(field.api[field.side])
      const path = formatFieldPath(field)
      const names = path.replaceAll('[]', '').split('.')
      return {
        field,
        message: message.name,
        path,
        versions: formatFieldVersions(field),
        release: findFirstRelease(field, [message.name, ...names].join('.')),
        contents: listContents(message, names, field.schema, field.version),
        href: fieldHref(field),
      }
    })
}

/** A broker accepts the APIs of a share group's state, but only other brokers send them. */
const isClientApi = ({ listeners, name }: ApiInfo): boolean =>
  listeners.includes('broker') && !name.includes('ShareGroupState')

interface RowFilter {
  /** In the URL. */
  readonly name: string
  readonly label: string
  /** The first has an empty value, and selects all rows. */
  readonly options: readonly (readonly [value: string, label: string])[]
  readonly select: (value: string) => (row: FieldRow) => boolean
}

export const ROW_FILTERS: readonly RowFilter[] = [
  {
    name: 'holds',
    label: 'Holds',
    options: [['', 'Anything'], ...Object.entries(CONTENT_KINDS), ['unmarked', 'What entityType misses']],
    select: (value) => (row) =>
      row.contents.some(({ kind, isUnmarked }) => (value === 'unmarked' ? isUnmarked : kind === value)),
  },
  {
    name: 'side',
    label: 'Side',
    options: [
      ['', 'Both'],
      ['request', 'Requests'],
      ['response', 'Responses'],
    ],
    select: (value) => (row) => row.field.side === value,
  },
  {
    name: 'apis',
    label: 'APIs',
    options: [
      ['', 'All'],
      ['clients', 'Used by clients'],
    ],
    select: () => (row) => isClientApi(row.field.api),
  },
  {
    name: 'since',
    label: 'New since',
    options: [
      ['', 'Any release'],
      ...listReleases()
        .filter(({ release }) => release.endsWith('.0'))
        .map(({ release }) => [shorten(release), `Kafka ${shorten(release)}`] as const)
        .toReversed(),
    ],
    select: (value) => {
      const since = findReleaseIndex(value)
      return (row) => row.release > since
    },
  },
]

/** As the search matches names, best first. A text that is in no name is looked for in the message and the path. */
function filterByName(rows: readonly FieldRow[], typed: string): readonly FieldRow[] {
  if (typed.trim() === '') return rows
  const fields = rows.map(({ field }) => field)
  const ranks = new Map(matchFields(typed, fields).map(({ field, rank }) => [field, rank]))
  if (ranks.size > 0)
    return rows.filter(({ field }) => ranks.has(field)).sort((a, b) => ranks.get(a.field)! - ranks.get(b.field)!)
  const normalize = (text: string): string => text.replace(/\[\d*\]|[\s._-]/g, '').toLowerCase()
  const wanted = normalize(typed)
  return rows.filter(({ message, path }) => normalize(message + path).includes(wanted))
}

/** The filters for which a link has a value that is no option. */
export const findUnknownFilters = (input: CalculatorInput): RowFilter[] =>
  ROW_FILTERS.filter(({ name, options }) => options.every(([value]) => value !== (input[name] ?? '')))

export function filterRows(rows: readonly FieldRow[], input: CalculatorInput): readonly FieldRow[] {
  if (findUnknownFilters(input).length > 0) return []
  const tests = ROW_FILTERS.flatMap(({ name, select }) => (input[name] ? [select(input[name])] : []))
  return filterByName(rows, input.name ?? '').filter((row) => tests.every((test) => test(row)))
}
