/** Loads the schema library only when there are schemas, so that other visits do not download its code. */
import { schemaStore } from '../../document/schema-store.ts'
import { loadCode } from '../../ui/load-code.ts'
import { SCHEMA_MARK } from '../../document/link-fragment.ts'
import { hasEntry, MESSAGE_SCHEMAS_KEY, SCHEMAS_KEY } from './schema-keys.ts'
import { currentEntry, currentUrl, replaceUrl } from '../../routing/browser-history.ts'
import type { Arrival } from '../../routing/router.ts'
import type * as Library from './schema-library.ts'

let loaded: typeof Library | undefined

export const loadSchemaLibrary = async () =>
  (loaded = await loadCode(() => import('./schema-library.ts'), 'The schema reader'))

/** Moves the schemas of a link out of the URL, before a page reads the rest of it. Resolves when they are in use. */
export function consumeLinkedSchemas(): Promise<void> | undefined {
  const [hash = '', fragment = currentEntry()?.unreadSchemas] = currentUrl().hash.split(SCHEMA_MARK)
  if (fragment === undefined) return undefined
  replaceUrl({ hash: hash === '#' ? '' : hash }, { unreadSchemas: fragment })
  return loadSchemaLibrary().then(async (library) => {
    await library.borrowFromLink(fragment)
    replaceUrl({}, { unreadSchemas: undefined })
  })
}

const mayHaveMessages = (): boolean => hasEntry(MESSAGE_SCHEMAS_KEY) === true || currentEntry()?.schemas !== undefined

/** Gives a visit its message schemas. Another tab may have added the first. */
export function prepareSchemas(arrival: Arrival): Promise<void> | undefined {
  if (loaded) return loaded.prepareVisit(arrival)
  return mayHaveMessages() ? loadSchemaLibrary().then((library) => library.prepareVisit(arrival)) : undefined
}

/**
 * Loads the schemas of the CLI, the link or the storage when the page starts. Undefined if there is nothing to wait
 * for.
 */
export function startSchemas(): Promise<void> | undefined {
  const isOfCli = /[?&](?:serve|live|schemas)\b/.test(currentUrl().search)
  const linked = isOfCli ? undefined : consumeLinkedSchemas()
  const hasStored = hasEntry(SCHEMAS_KEY) || hasEntry(SCHEMAS_KEY, 'sessionStorage')
  if (!isOfCli && !linked && !hasStored && !mayHaveMessages()) return undefined
  return loadSchemaLibrary().then((library) => library.start(isOfCli ? library.borrowFromCli() : linked))
}

/** Drops the schemas of a link or a sample, because their ids mean other schemas in the user's own traffic. */
export async function returnBorrowedSchemas(): Promise<void> {
  if (schemaStore.getState().sources.files.length > 0) await (await loadSchemaLibrary()).returnBorrowed()
}
