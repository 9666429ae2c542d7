/**
 * The site's stored documents. Several sites can share an origin, so the database's name includes the site's path.
 */
import { createDatabaseStorage } from '../../document/database.ts'
import { createStoredDocuments } from '../../document/stored-documents.ts'
import { rootUrl } from '../../routing/root-url.ts'

export const storedDocuments = createStoredDocuments(createDatabaseStorage(`wirescope ${rootUrl.pathname}`))
