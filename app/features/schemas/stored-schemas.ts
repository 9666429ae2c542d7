/** Reads and writes schemas as JSON. Storage and links can contain anything, so the JSON is validated. */
import { parseSchemaSources, type SchemaSources } from '../../../codec/index.ts'
import { SCHEMAS_KEY, type StorageName } from './schema-keys.ts'

export interface SchemaSet extends Required<Pick<SchemaSources, 'files' | 'bindings'>> {
  /** Where borrowed schemas come from; undefined for the user's own. */
  readonly origin?: 'link' | 'sample' | 'CLI' | undefined
}

export const EMPTY_SET: SchemaSet = { files: [], bindings: [] }

export function parseSchemaSet(json: string): SchemaSet | undefined {
  const set: SchemaSet | undefined = parseSchemaSources(json)
  return set && { files: set.files, bindings: set.bindings, origin: set.origin }
}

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
