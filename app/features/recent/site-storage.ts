/**
 * The site's stored documents. Several sites can share an origin, so database and lock names include the site's path.
 */
import { createDatabaseStorage } from '../../document/database.ts'
import { createStoredDocuments } from '../../document/stored-documents.ts'
import { acquireLock } from '../../document/tab-lock.ts'
import { rootUrl } from '../../routing/root-url.ts'

const name = `wirescope ${rootUrl.pathname}`

export const storedDocuments = createStoredDocuments(createDatabaseStorage(name))

/** Resolves to whether this tab got the write lock of a document. It holds the lock until it is closed or reloaded. */
export const claimDocument = (id: string): Promise<boolean> => acquireLock(`${name} ${id}`)
