/** The documents that this site keeps in the browser. Several sites can share an origin, so names begin with the site's path. */
import { acquireLock, createDatabaseStorage } from '../../document/database.ts'
import { createStoredDocuments } from '../../document/stored-documents.ts'
import { rootUrl } from '../../routing/root-url.ts'

const name = `wirescope ${rootUrl.pathname}`

export const keptDocuments = createStoredDocuments(createDatabaseStorage(name))

/** Whether only this tab may write a document, from now until it is closed or loaded again. */
export const claimDocument = (id: string): Promise<boolean> => acquireLock(`${name} ${id}`)
