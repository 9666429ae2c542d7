/** Finding the bytes in text: small pastes, a client's log of 10 MB, and how the time grows with the text. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { encodeFrame } from '../build.mjs'
import { parseInput } from '../internals.mjs'
import { meanUsage, measureUsage } from '../commands.mjs'
import { measure } from '../measure.mjs'

const frameOf = (correlationId) =>
  Buffer.from(
    encodeFrame({
      side: 'request',
      apiKey: 3,
      version: 4,
      header: { correlationId, clientId: 'billing-1' },
      body: { topics: [{ name: 'orders' }, { name: 'payments' }, { name: 'shipments' }] },
    }),
  )

const escaped = (bytes) => bytes.toString('hex').toUpperCase().replace(/../g, '\\x$&')
const dump = (bytes) =>
  bytes
    .toString('hex')
    .match(/.{1,32}/g)
    .map((row, i) => `${(16 * i).toString(16).padStart(8, '0')}: ${row.replace(/.{4}/g, '$& ')}`)
    .join('\n')

const FRAME = frameOf(7)
const SMALL = {
  hex: FRAME.toString('hex'),
  'truncated hex': FRAME.toString('hex', 0, 40),
  xxd: dump(FRAME),
  'a Go literal': `data := []byte{${FRAME.join(', ')}}`,
  'a log line': `2026-03-02 10:15:10,120 DEBUG sent ${FRAME.toString('hex')} to kafka-1:9092`,
}
/** Times of microseconds settle only after the compiler has finished. */
const SMALL_ROUNDS = 160

const LONG = {
  'hex in log lines': (i) => `2026-03-02 10:15:10,120 DEBUG sent ${frameOf(i).toString('hex')} to kafka-1:9092`,
  'dumps behind a prefix': (i) => dump(frameOf(i)).replace(/^/gm, 'Mar 02 10:15:10 host-1 app[2114]: '),
  'records behind a prefix': (i) => `app-1  | Partition:0\tOffset:${i}\tk${i}\t${escaped(FRAME.subarray(0, 20))}`,
  'lists of numbers': (i) => `read [${frameOf(i).subarray(0, 40).join(' ')}] for partitions [1, 2, 3, 4]`,
  'a log without bytes': (i) => `2024/12/12 11:59:33 committed offset ${i} of orders-0 on kafka-1:9092 after 12 ms`,
}
const ENTRIES = 1000

const LOG_BYTES = 10e6

const QUIET_LOG_BYTES = 30e6

function withFile(text, use) {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const file = join(folder, 'client.log')
    writeFileSync(file, text)
    return use(file)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function measureLog() {
  const log = gunzipSync(readFileSync(new URL('../../codec/testdata/logs/java-debug.log.gz', import.meta.url)))
  const text = `${log}\n`.repeat(Math.ceil(LOG_BYTES / log.length))
  const { seconds } = withFile(text, (file) => meanUsage(['frames', file]))
  return { what: 'wirescope frames, a Java client’s log of 10 MB', value: seconds, unit: 's', maxRatio: 1.15 }
}

/** Docker's JSON log, whose only frame comes last. The CLI fails if it runs out of memory, or finds no frame. */
function measureQuietLog() {
  const time = '2026-03-02T10:15:10.100Z'
  const entry = (line) => `${JSON.stringify({ log: `${line}\n`, stream: 'stdout', time })}\n`
  let text = ''
  for (let i = 0; text.length < QUIET_LOG_BYTES; i++)
    text += entry(`${time} INFO [http-1] shop.Checkout - order ${i} saved`)
  text += entry(`sent ${FRAME.toString('hex')}`)
  const what = 'wirescope frames, a log of 30 MB with one frame at its end, heap of 256 MB'
  const usage = withFile(text, (file) => measureUsage(['frames', file], ['--max-old-space-size=256']))
  return [
    { what, value: (usage.userCPUTime + usage.systemCPUTime) / 1e6, unit: 's' },
    { what: `${what}: peak memory`, value: (usage.maxRSS * 1024) / 1e6, unit: 'MB' },
  ]
}

export async function rows() {
  const small = await measure(
    Object.entries(SMALL).map(([name, text]) => ({ name, run: () => parseInput(text) })),
    SMALL_ROUNDS,
  )
  const growth = []
  for (const [name, entry] of Object.entries(LONG)) {
    const texts = [ENTRIES, 10 * ENTRIES].map((length) => Array.from({ length }, (_, i) => entry(i)).join('\n'))
    const times = await measure(
      texts.map((text, i) => ({ name: String(i), run: () => parseInput(text) })),
      4,
    )
    const [short, long] = [...times.values()]
    growth.push({ what: `ten times as much text: ${name}`, value: long.cpu / short.cpu, unit: 'times', goal: 13 })
  }
  return [
    ...[...small].map(([name, { cpu }]) => ({ what: `parse ${name}`, value: 1000 * cpu, unit: 'µs', maxRatio: 1.15 })),
    measureLog(),
    ...measureQuietLog(),
    ...growth,
  ]
}
