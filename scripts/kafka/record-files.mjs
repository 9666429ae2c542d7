/**
 * `npm run kafka:files` records fixtures for the codec's tests: files that the real broker stores, and what Kafka's own
 * DumpLogSegments reads in each of them.
 */
// @ts-check
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { copyTree, listFolder } from '../../cli/process/folders.ts'
import { startKafka } from './brokers.mjs'
import { CACHE, javaArguments, LIBRARIES } from './installed.mjs'

const FOLDERS = ['orders-0', '__consumer_offsets-0', '__transaction_state-0', '__cluster_metadata-0']
/** Files that DumpLogSegments reads. */
const DUMPED = /\.(?:log|index|timeindex|txnindex|snapshot|checkpoint)$/

/** @param {string} name */
const isSnapshot = (name) => name.endsWith('.checkpoint')

const copy = mkdtempSync(join(CACHE, 'copy-'))
const kafka = await startKafka({ settings: { 'metadata.log.max.snapshot.interval.ms': 5000 } })
try {
  run(javaArguments('StoredFiles.java').concat(kafka.addresses[0] ?? ''))
  const storage = kafka.storage[0] ?? ''
  const countSnapshots = () => listFolder(join(storage, '__cluster_metadata-0')).filter(isSnapshot).length
  for (let tries = 0; tries < 60 && countSnapshots() < 2; tries++) await sleep(1000)
  // The broker goes on writing into its own files.
  await copyTree(storage, copy)
  const files = FOLDERS.flatMap((folder) =>
    listFolder(join(copy, folder))
      // The first snapshot is from the start of the broker; all later ones are nearly the same.
      .filter((name, _, names) => !isSnapshot(name) || names.filter(isSnapshot).indexOf(name) < 2)
      .map((name) => read(`${folder}/${name}`)),
  )
  const compressed = gzipSync(files.map((file) => `${JSON.stringify(file)}\n`).join(''), { level: 9 })
  writeFileSync(join(import.meta.dirname, '../../codec/testdata/files/stored-files.jsonl.gz'), compressed)
  console.log(`${files.length} files, ${compressed.length} bytes`)
} finally {
  await kafka.stop()
  rmSync(copy, { recursive: true, force: true })
}

/** @param {string} name */
function read(name) {
  const path = join(copy, name)
  const bytes = readFileSync(path)
  const dump = DUMPED.test(name)
    ? run(['-cp', join(LIBRARIES, '*'), 'org.apache.kafka.tools.DumpLogSegments', '--files', path])
    : ''
  // Most of a new index file is zeros. Two hundred are enough to show them.
  const end = bytes.findLastIndex((byte) => byte !== 0) + 1
  return {
    name,
    hex: bytes.toString('hex', 0, Math.min(bytes.length, end + 200)),
    dump: dump.replaceAll(copy, ''),
  }
}

/** @param {string[]} args @returns {string} */
function run(args) {
  const { status, stdout, stderr } = spawnSync('java', args, { encoding: 'utf8', maxBuffer: 1 << 28 })
  if (status !== 0) throw new Error(`${args.join(' ')}\n${stdout}\n${stderr}`)
  return stdout
}
