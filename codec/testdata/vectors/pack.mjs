/**
 * Packs reference vectors into the fixtures beside this file: `node codec/testdata/vectors/pack.mjs <vectors> <schemas>`, where
 * `<vectors>` holds JSON Lines, one file a message, and `<schemas>` has a folder `test` of message schemas.
 */
// @ts-check
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { listFolder } from '../../../cli/process/folders.ts'

const [vectors, schemas] = process.argv.slice(2)
if (vectors === undefined || schemas === undefined) {
  console.error('usage: node codec/testdata/vectors/pack.mjs <vectors> <schemas>')
  process.exit(1)
}
const here = import.meta.dirname

/** @param {string} file */
const lines = (file) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '')

/** Lines are copied as text, because parsing would lose -0.0. Fields that no test uses are removed. */
const trimmed = (/** @type {string} */ line) => line.replace(/,"(source|about)": ?"[^"]*"(?=[,}])/g, '')

/** @param {string} name @param {string[]} entries */
function write(name, entries) {
  const compressed = gzipSync(`${entries.map(trimmed).join('\n')}\n`, { level: 9 })
  // Only the operating system in the header differs between machines.
  compressed[9] = 0xff
  writeFileSync(join(here, `${name}.jsonl.gz`), compressed)
  console.log(`${name}: ${entries.length} lines, ${compressed.length} bytes`)
}

const OWN_FILE = ['record-batches', 'unknown-tagged-fields']
const messages = listFolder(vectors)
  .filter((file) => file.endsWith('.jsonl') && !OWN_FILE.includes(file.replace('.jsonl', '')))
  .flatMap((file) => lines(join(vectors, file)))

const isOf = (/** @type {string} */ type, /** @type {string} */ line) => JSON.parse(line).type === type
const requests = messages.filter((line) => isOf('request', line))
const responses = messages.filter((line) => isOf('response', line))
write('requests', requests)
write('responses', responses)
write(
  'data',
  messages.filter((line) => !requests.includes(line) && !responses.includes(line)),
)
for (const name of OWN_FILE) write(name, lines(join(vectors, `${name}.jsonl`)))
write(
  'test-messages',
  listFolder(join(vectors, 'test')).flatMap((file) => lines(join(vectors, 'test', file))),
)

mkdirSync(join(here, 'schemas'), { recursive: true })
for (const file of listFolder(join(schemas, 'test'))) {
  const schema = JSON.parse(readFileSync(join(schemas, 'test', file), 'utf8'))
  delete schema.releases
  writeFileSync(join(here, 'schemas', file), `${JSON.stringify(schema, null, 2)}\n`)
}