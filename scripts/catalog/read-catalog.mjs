/** Finds and reads the catalog's own JSON files. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '../../cli/process/folders.ts'

/** The folder that holds the catalog. */
export const CATALOG = join(import.meta.dirname, '../../codec/catalog')

/** The folders with one JSON file per message. */
const FOLDERS = ['messages', 'metadata', 'storage']

/** Every message schema with its file, by name. Throws an error with the name of a file that is not JSON. */
export function readMessages(catalog = CATALOG) {
  return FOLDERS.flatMap((folder) =>
    listFolder(join(catalog, folder))
      .filter((name) => name.endsWith('.json'))
      .map((name) => {
        const file = join(folder, name)
        return { file, schema: readJson(join(catalog, file)) }
      }),
  ).sort((a, b) => (a.schema.name < b.schema.name ? -1 : 1))
}

/** The content of a JSON file. Throws an error with the name of the file if it is not JSON. */
export function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch (error) {
    throw new Error(`${file}: ${error.message}`, { cause: error })
  }
}
