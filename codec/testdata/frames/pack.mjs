/**
 * Packs captured traffic into the fixtures beside this file: `node codec/testdata/frames/pack.mjs <captures>`, where
 * `<captures>` holds for each capture NAME.frames.jsonl and NAME.kmsg.jsonl.gz, an independent dissection of the frames.
 */
// @ts-check
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { listFolder } from '../../../cli/process/folders.ts'

const [captures] = process.argv.slice(2)
if (captures === undefined) {
  console.error('usage: node codec/testdata/frames/pack.mjs <captures>')
  process.exit(1)
}
const folder = captures
const here = import.meta.dirname

/** APIs with a structure in a bytes field, and the parts of the dissection that describe it. */
const NESTING_APIS = ['JoinGroup', 'SyncGroup', 'DescribeGroups', 'SaslAuthenticate', 'PushTelemetry']

/** @param {string} text @returns {any[]} */
const parsed = (text) =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line))

/** @param {string} name */
function framesOf(name) {
  const dissected = new Map(
    parsed(gunzipSync(readFileSync(join(folder, `${name}.kmsg.jsonl.gz`))).toString('utf8')).map((line) => [
      `${line.stream} ${line.n}`,
      line,
    ]),
  )
  return parsed(readFileSync(join(folder, `${name}.frames.jsonl`), 'utf8')).map((frame) => ({
    capture: name,
    frame,
    dissection: dissected.get(`${frame.stream} ${frame.n}`),
  }))
}

/** @param {any} record */
const recordOf = ({ offset, timestampMs, keyHex, valueHex, headers = [], control }) => ({
  offset,
  timestamp: timestampMs,
  key: keyHex,
  value: valueHex,
  headers,
  ...(control ? { control } : {}),
})

/** @param {any} set */
const setOf = ({ topic, topicId, partition, bytes, magic, codecs, records }) => ({
  ...(topic === undefined ? { topicId } : { topic }),
  partition,
  bytes,
  magic,
  codecs,
  records: records.map(recordOf),
})

/** @param {{capture: string, frame: any}} entry */
const headOf = ({ capture, frame }) => ({
  capture,
  stream: frame.stream,
  n: frame.n,
  side: frame.dir,
  apiKey: frame.apiKey,
  version: frame.version,
  hex: frame.hex,
})

/** @param {string} name @param {any[]} entries */
function write(name, entries) {
  const seen = new Set()
  const retained = entries.filter(({ side, apiKey, version, hex }) => {
    // Frames that differ only in the correlation id show nothing new.
    const rest = side === 'response' ? hex.slice(16) : hex.slice(0, 16) + hex.slice(24)
    const key = [side, apiKey, version, rest].join(' ')
    return !seen.has(key) && seen.add(key)
  })
  const compressed = gzipSync(`${retained.map((entry) => JSON.stringify(entry)).join('\n')}\n`, { level: 9 })
  // Only the operating system in the header differs between machines.
  compressed[9] = 0xff
  writeFileSync(join(here, `${name}.jsonl.gz`), compressed)
  console.log(`${name}: ${retained.length} frames, ${compressed.length} bytes`)
}

const all = listFolder(folder)
  .filter((file) => file.endsWith('.frames.jsonl'))
  .flatMap((file) => framesOf(file.replace('.frames.jsonl', '')))
const sound = all.filter(({ dissection }) => dissection?.ok === true)

write(
  'capture-records',
  sound
    .filter(({ dissection }) => dissection.recordSets?.some((/** @type {any} */ set) => set.bytes > 0))
    .map((entry) => ({ ...headOf(entry), recordSets: entry.dissection.recordSets.map(setOf) })),
)
write(
  'capture-payloads',
  sound
    .filter(({ frame }) => NESTING_APIS.includes(frame.apiName))
    .map((entry) => ({ ...headOf(entry), body: entry.dissection.body })),
)
write('capture-sasl-tokens', all.filter(({ frame }) => frame.apiName === 'SaslRawToken').map(headOf))