/**
 * The part of the search index that loads lazily: the fields of all messages, the error codes, and the descriptions.
 */
import {
  getKafkaMessage,
  listApis,
  loadDescriptions,
  loadExplainer,
  MEANINGS,
  SIDES,
  type ApiInfo,
  type FieldSchema,
  type MeaningValue,
  type Side,
  type Descriptions,
} from '../../../codec/index.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import type { Ranked } from './search-match.ts'
import type { TextSearch } from './search-text.ts'

/** One field of one message. */
export interface IndexedField {
  readonly name: string
  readonly api: ApiInfo
  readonly side: Side
  readonly path: string
  readonly type: string
  /** The one that a match opens, and all that have the field. */
  readonly version: number
  readonly versions: ApiInfo['versions']
  readonly schema: FieldSchema
  /** Its position among all fields, by API key and then as in the schemas. */
  readonly order: number
}

export interface SearchIndex {
  readonly fields: readonly IndexedField[]
  readonly errors: readonly (readonly [code: number, meaning: MeaningValue])[]
  readonly descriptions: Descriptions
  /** Only the search box needs it. */
  readonly explainText?: Awaited<ReturnType<typeof loadExplainer>>['explainText']
  /** These two load last, and names are found without them. */
  readonly findBytes?: ((typed: string) => Ranked[]) | undefined
  readonly text?: TextSearch | undefined
}

let loading: Promise<SearchIndex> | undefined

/** Builds the index once. If loading fails it rejects, and can be called again. */
export function loadIndex(): Promise<SearchIndex> {
  loading ??= makeIndex().catch((error: unknown) => {
    loading = undefined
    throw error
  })
  return loading
}

/** The index with the matcher of error messages. */
export async function loadSearchIndex(): Promise<SearchIndex> {
  const [index, { explainText }] = await Promise.all([loadIndex(), loadExplainer()])
  return { ...index, explainText }
}

async function makeIndex(): Promise<SearchIndex> {
  const descriptions = await loadDescriptions()
  const errors = Object.entries(MEANINGS.table('errors')?.values ?? {})
  return {
    fields: listApis()
      .flatMap((api) =>
        SIDES.flatMap((side) => fieldsOf(api, side, getKafkaMessage(api[side]).fields, 'body', api.versions)),
      )
      .map((field, order) => ({ ...field, order }))
      // The search lists the fields of an API's default version first.
      .sort((a, b) => Number(isNotInDefaultVersion(a)) - Number(isNotInDefaultVersion(b))),
    errors: errors.map(([code, meaning]) => [Number(code), meaning] as const).sort(([a], [b]) => a - b),
    descriptions,
  }
}

const isNotInDefaultVersion = ({ api, version }: IndexedField): boolean => version !== defaultVersion(api)

/** Lists fields recursively, each at the version nearest to the API's default that has the field and its parents. */
function fieldsOf(
  api: ApiInfo,
  side: Side,
  fields: readonly FieldSchema[],
  parent: string,
  parentVersions: ApiInfo['versions'],
): Omit<IndexedField, 'order'>[] {
  const { commonStructs } = getKafkaMessage(api[side])
  return fields.flatMap((field) => {
    const lo = Math.max(parentVersions.lo, field.versions?.lo ?? 0)
    const hi = Math.min(parentVersions.hi, field.versions?.hi ?? parentVersions.hi)
    if (lo > hi) return []
    const path = `${parent}.${field.name}`
    const version = Math.max(lo, Math.min(hi, defaultVersion(api)))
    const type = field.type.replace('[]', '')
    const inner = field.fields ?? commonStructs.find(({ name }) => name === type)?.fields ?? []
    const isArray = field.type.startsWith('[]')
    return [
      { name: field.name, api, side, path, type: field.type, version, versions: { lo, hi }, schema: field },
      ...fieldsOf(api, side, inner, isArray ? `${path}[0]` : path, { ...parentVersions, lo, hi }),
    ]
  })
}
