/** Where the browser stores schemas. Every page asks whether there are any, so this is apart from reading them. */

/** Those of keys and values; in sessionStorage, all that are borrowed. Without files, there is no entry. */
export const SCHEMAS_KEY = 'wirescope.schemas.1'
/** The user's message schemas. The entry stays as long as a stored document may have some. */
export const MESSAGE_SCHEMAS_KEY = 'wirescope.message-schemas.1'

export type StorageName = 'localStorage' | 'sessionStorage'

/** Undefined if the storage is blocked. */
export function hasEntry(key: string, storage: StorageName = 'localStorage'): boolean | undefined {
  try {
    return window[storage].getItem(key) !== null
  } catch {
    return undefined
  }
}
