/** Lists TLS 1.3 traffic with the CLI and with tshark: small frames, and full batches in two sizes of file and of packet. Needs openssl. */
import { execFileSync, spawnSync } from 'node:child_process'
import { createCipheriv, createDecipheriv, createSecretKey } from 'node:crypto'
import { appendFileSync, closeSync, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer } from 'node:tls'
import { sendOverTls } from '../../codec/testdata/traffic/tls-pair.mjs'
import { CLI, encodeFrame, encodeRecords, FrameList } from '../build.mjs'
import { PcapngWriter } from '../internals.mjs'
import { compareWithTshark, measureUsage } from '../commands.mjs'
import { inSegments, PACKETS } from '../packets.mjs'

const FRAMES_PER_CONNECTION = 2000
const CERTIFICATE = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout -'

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const [file, batches] = [join(folder, 'tls.pcapng'), await produceBatch(100)]
    const measured = []
    for (const size of [100e6, 500e6])
      for (const { name, payload } of Object.values(PACKETS))
        measured.push(...(await measure(file, size, `16 kB batches, ${name}`, batches, payload)))
    return [...measured, ...(await measure(file, 100e6, 'small frames', await produceBatch(1), Infinity))]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

async function measure(file, size, name, frames, payload) {
  const keyLog = `${file}.keylog`
  const requests = await writeEncrypted(file, size, keyLog, frames, payload)
  const options = ['--keylog', keyLog]
  const listed = execFileSync(process.execPath, [CLI, 'frames', file, ...options], {
    encoding: 'utf8',
    maxBuffer: size,
  })
  if (listed.match(/ → 10\.0\.0\.1:9092/g)?.length !== requests) throw new Error(`${name}: exchanges are missing`)
  const input = `${size / 1e6} MB of TLS, ${name}`
  const tsharkOptions = ['-o', `tls.keylog_file:${keyLog}`, '-d', 'tcp.port==9092,tls', '-d', 'tls.port==9092,kafka']
  const { maxRSS } = measureUsage(['frames', file, ...options])
  const check = (tshark) => {
    if (countDissected(tshark) !== 2 * requests) throw new Error(`${input}: tshark misses frames`)
  }
  return [
    ...compareWithTshark(file, { input, goal: 0.8, maxRatio: 1, options, tsharkOptions, check }),
    { what: `node:crypto alone, ${input}`, value: timeCipher(frames, requests), unit: 's', isControl: true },
    { what: `wirescope frames, ${input}: peak memory`, value: (maxRSS * 1024) / 1e6, unit: 'MB' },
  ]
}

function countDissected([tshark, ...args]) {
  const { stdout } = spawnSync(tshark, args, { encoding: 'utf8', maxBuffer: Infinity })
  // A frame that it gives up on has a remark at the end of its line.
  return stdout.match(/ v\d+ (?:Request|Response) *$/gm)?.length
}

/** Repeats pairs of request and response, and returns their number. */
async function writeEncrypted(file, size, keyLog, frames, payload) {
  rmSync(keyLog, { force: true })
  const pem = execFileSync('openssl', CERTIFICATE.split(' '), { stdio: 'pipe' })
  const server = createServer({ key: pem, cert: pem })
  const [list, writer, output] = [new FrameList(), new PcapngWriter(), openSync(file, 'w')]
  writeSync(output, writer.head)
  let [written, time, sent] = [0, Date.now() * 1000, 0]
  function* repeat() {
    for (let i = 0; i < FRAMES_PER_CONNECTION && (written < size || i % 2 === 1); i++) {
      const frame = frames[sent++ % frames.length]
      // The correlation id.
      frame.bytes.writeInt32BE(i >> 1, frame.isResponse ? 4 : 8)
      yield frame
    }
  }
  while (written < size) {
    const connection = list.connect()
    const result = await sendOverTls(server, { ca: pem }, repeat(), (isResponse, bytes) => {
      written += bytes.length
      time += 100
      for (const segment of inSegments(bytes, payload))
        writeSync(output, writer.frame(connection, isResponse, time, segment))
    })
    appendFileSync(keyLog, result.keyLog)
  }
  closeSync(output)
  return sent / 2
}

/** In a version that tshark 4.0 dissects. 100 records fill Java's default batch.size. */
async function produceBatch(count) {
  const record = { key: Buffer.from('order-1042'), value: Buffer.alloc(140, 'tea ') }
  const records = await encodeRecords([{ records: Array(count).fill(record) }])
  const bodies = {
    request: { acks: 1, topicData: [{ name: 'orders', partitionData: [{ index: 0, records }] }] },
    response: { responses: [{ name: 'orders', partitionResponses: [{ index: 0 }] }] },
  }
  return Object.entries(bodies).map(([side, body]) => ({
    isResponse: side === 'response',
    bytes: Buffer.from(encodeFrame({ side, apiKey: 0, version: 7, header: { correlationId: 0 }, body })),
  }))
}

/** CPU seconds that `node:crypto` alone takes to open these frames as records: a lower bound for the CLI. */
function timeCipher(frames, repeats) {
  const [key, nonce, header] = [createSecretKey(Buffer.alloc(32)), Buffer.alloc(12), Buffer.alloc(5)]
  const records = frames.map(({ bytes }) => {
    const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(header)
    return { sealed: Buffer.concat([cipher.update(bytes), cipher.final()]), tag: cipher.getAuthTag() }
  })
  const start = process.cpuUsage()
  for (let i = 0; i < repeats; i++)
    for (const { sealed, tag } of records) {
      const decipher = createDecipheriv('aes-256-gcm', key, nonce).setAAD(header).setAuthTag(tag)
      decipher.update(sealed)
      decipher.final()
    }
  const { user, system } = process.cpuUsage(start)
  return (user + system) / 1e6
}
