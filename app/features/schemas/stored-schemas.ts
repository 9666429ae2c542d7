/** Reads and writes schemas as JSON. Storage and links can contain anything, so the JSON is validated. */
import { MAX_SCHEMA_FILES, type SchemaSources } from '../../../codec/index.ts'

export const SCHEMAS_KEY = 'wirescope.schemas.1'

export interface SchemaSet extends Required<SchemaSources> {
  /** Where borrowed schemas come from; undefined for the user's own. */
  readonly origin?: 'link' | 'sample' | 'CLI' | undefined
}

export const EMPTY_SET: SchemaSet = { files: [], bindings: [] }

const isListOf = (list: unknown, isValid: (item: Record<string, unknown>) => boolean): boolean =>
  Array.isArray(list) && list.length <= 2 * MAX_SCHEMA_FILES && list.every(isValid)

const areStrings = (...values: unknown[]): boolean => values.every((value) => typeof value === 'string')

export function parseSchemaSet(json: string): SchemaSet | undefined {
  try {
    const { files, bindings = [], origin } = JSON.parse(json) as SchemaSources & Pick<SchemaSet, 'origin'>
    const isValid =
      isListOf(files, ({ name, text, skipReason = '' }) => areStrings(name, text, skipReason)) &&
      isListOf(bindings, ({ target, file, message = '' }) => areStrings(target, file, message))
    return isValid ? { files, bindings, origin } : undefined
  } catch {
    return undefined
  }
}

type StorageName = 'localStorage' | 'sessionStorage'

export function readSchemaSet(storage: StorageName): SchemaSet {
  try {
    return parseSchemaSet(window[storage].getItem(SCHEMAS_KEY) ?? '') ?? EMPTY_SET
  } catch {
    return EMPTY_SET
  }
}

/** Stores a set. Returns false if the storage is full or blocked. */
export function writeSchemaSet(storage: StorageName, set: SchemaSet): boolean {
  try {
    if (set.files.length === 0) window[storage].removeItem(SCHEMAS_KEY)
    else window[storage].setItem(SCHEMAS_KEY, JSON.stringify(set))
    return true
  } catch {
    return set.files.length === 0
  }
}
