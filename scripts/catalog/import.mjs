/**
 * Imports the schemas of a newer Kafka into the catalog: `npm run catalog:import -- <folder> [--dry-run]`, where the
 * folder has Kafka's schema files. Our descriptions stay, and so do the versions that Kafka has removed. Kafka's
 * descriptions are never copied.
 */
import { mkdirSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { parseArgs } from 'node:util'
import { indexText } from './index-text.mjs'
import { planImport } from './plan-import.mjs'
import { CATALOG, readJson } from './read-catalog.mjs'

const USAGE = `Usage: npm run catalog:import -- <folder of Kafka schema files> [--date <day>] [--dry-run] [--catalog <folder>]
  --date      the day of these schemas, as 2026-08-22; the catalog names it where a version is newer
  --dry-run   list what would change, write nothing
  --catalog   the catalog to change, if not this project's own`

/**
 * Runs the import and returns the exit status. `say` and `complain` get one or more lines at a time.
 * @param {string[]} args
 * @param {(text: string) => void} say
 * @param {(text: string) => void} complain
 */
export function importCatalog(args, say, complain) {
  try {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        'dry-run': { type: 'boolean' },
        date: { type: 'string' },
        catalog: { type: 'string' },
        help: { type: 'boolean' },
      },
    })
    const [folder, ...rest] = positionals
    if (values.help) say(USAGE)
    else if (folder === undefined || rest.length) throw new Error(`One folder is needed.\n${USAGE}`)
    else if (values.date !== undefined && !/^\d{4}-\d\d-\d\d$/.test(values.date))
      throw new Error(`--date needs a day such as 2026-08-22, not "${values.date}"`)
    else run(folder, values.catalog ?? CATALOG, values['dry-run'] === true, say, values.date)
    return 0
  } catch (error) {
    complain(error.message)
    complain('Nothing was changed.')
    return 1
  }
}

function run(folder, catalog, dry, say, date) {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw new Error(`${folder} is not a folder`)
  const { date: ourDate } = readJson(join(catalog, 'source.json'))
  if (date !== undefined && date < ourDate)
    throw new Error(`These schemas of ${date} are older than the catalog, which is of ${ourDate}.`)
  const { files, report } = planImport(folder, catalog)
  for (const line of report) say(line)
  if (date !== undefined) files.set('source.json', indexText({ date }))
  else if (files.size > 0) say('The catalog keeps its day in source.json; give that of these schemas with --date.')
  if (files.size === 0) say('The catalog is already up to date.')
  else if (dry) say(`Nothing was written. These files would change: ${[...files.keys()].join(', ')}`)
  else for (const [file, text] of files) write(join(catalog, file), text)
}

function write(file, text) {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, text)
}

if (import.meta.main) process.exitCode = importCatalog(process.argv.slice(2), console.log, console.error)
