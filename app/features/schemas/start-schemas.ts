/** Loads the schema library only when there are schemas, so that other visits do not download its code. */
import { schemaStore } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { SCHEMA_MARK } from '../../document/schema-link.ts'
import { readSchemaSet } from './stored-schemas.ts'
import { currentUrl, replaceUrl } from '../../routing/browser-history.ts'

export const loadSchemaLibrary = () => loadCode(() => import('./schema-library.ts'), 'The schema reader')

/** Moves the schemas of a link out of the URL, before a page reads the rest of it. Resolves when they are in use. */
export function consumeLinkedSchemas(): Promise<void> | undefined {
  const [hash = '', fragment] = currentUrl().hash.split(SCHEMA_MARK)
  if (fragment === undefined) return undefined
  replaceUrl({ hash: hash === '#' ? '' : hash })
  return loadSchemaLibrary().then((library) => library.borrowFromLink(fragment))
}

const hasStoredSchemas = (): boolean =>
  readSchemaSet('localStorage').files.length + readSchemaSet('sessionStorage').files.length > 0

/**
 * Loads the schemas of the CLI, the link or the storage when the page starts. Undefined if there is nothing to wait
 * for.
 */
export function startSchemas(): Promise<void> | undefined {
  if (/[?&](?:serve|live|schemas)\b/.test(currentUrl().search))
    return loadSchemaLibrary().then((library) => library.borrowFromCli())
  return (
    consumeLinkedSchemas() ??
    (hasStoredSchemas() ? loadSchemaLibrary().then((library) => library.compile()) : undefined)
  )
}

/** Drops the schemas of a link or a sample, because their ids mean other schemas in the user's own traffic. */
export async function returnBorrowedSchemas(): Promise<void> {
  if (schemaStore.getState().sources.files.length > 0) await (await loadSchemaLibrary()).returnBorrowed()
}
