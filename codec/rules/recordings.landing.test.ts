/** No request that a broker accepted in our recordings is said to be rejected. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { listFolder } from '../../cli/process/folders.ts'
import { API, decodeFrame, findField, FrameList, readConversation } from '../index.ts'
import { kafkaFrames } from '../testdata/capture-files.ts'
import { bytesOf } from '../testdata/fixtures.ts'
import { sweep } from '../testdata/levels.ts'
import { chunksOf } from '../testdata/traffic/found-frames.ts'
import { judgeLayout } from './verdict.ts'

type Exchange = readonly [request: Uint8Array, response: Uint8Array]

const FOLDERS = ['../testdata/', '../../public/'].map((path) => new URL(path, import.meta.url))

async function readExchanges(file: URL): Promise<Exchange[]> {
  const stored = readFileSync(file)
  const bytes = new Uint8Array(file.pathname.endsWith('.gz') ? gunzipSync(stored) : stored)
  const list = new FrameList()
  const frames = new Map<number, Uint8Array>()
  await readConversation({ name: 'capture', chunks: chunksOf(bytes, 1 << 20) }, list, {
    sink(index, frame) {
      if (list.isComplete(index) && list.kind(index) === 'message') frames.set(index, frame.slice())
    },
  })
  return [...frames].flatMap(([index, response]): Exchange[] => {
    const request = list.isResponse(index) ? frames.get(list.partner(index)) : undefined
    return request ? [[request, response]] : []
  })
}

function pairKafkaFrames(): Exchange[] {
  const requests = new Map<string, Uint8Array>()
  return kafkaFrames().flatMap(({ capture, stream, side, hex }): Exchange[] => {
    const key = `${capture} ${stream} ${side === 'request' ? hex.slice(16, 24) : hex.slice(8, 16)}`
    if (side === 'request') requests.set(key, bytesOf(hex))
    return side === 'response' && requests.has(key) ? [[requests.get(key)!, bytesOf(hex)]] : []
  })
}

/** Older brokers accepted the versions that Kafka 4.0 removed, and the verdict names that release. */
function listFalseClaims([request, response]: Exchange): string[] {
  const layout = decodeFrame(request, { side: 'request' })
  const { violations, malformed } = judgeLayout(layout)
  const claims = violations.filter(({ code }) => code !== 'removed-version').map(({ code, path }) => `${code} ${path}`)
  if (malformed && malformed.reaction.kind !== 'tolerated') claims.push(malformed.problem.code)
  if (claims.length === 0) return []
  const { apiKey, version } = layout.subject
  const responseLayout = decodeFrame(response, {
    side: 'response',
    apiKey,
    version: apiKey === API.ApiVersions ? 0 : version,
  })
  const hasError = findField(responseLayout, /ErrorCode$/, (value) => value !== 0) >= 0
  return hasError ? [] : claims.map((claim) => `API ${apiKey!} v${version!}: ${claim}`)
}

it('says of no accepted request that brokers reject it', async () => {
  const files = FOLDERS.flatMap((folder) =>
    listFolder(folder, { recursive: true })
      .filter((name) => /\.pcap(?:ng)?(?:\.gz)?$/.test(name))
      // No broker sent the responses of these hand-made captures.
      .filter((name) => !name.startsWith('captures/damaged/'))
      // Release 2.0.0 overwrote a batch when it saved this one, so the broker accepted other bytes.
      .filter((name) => name !== 'secrets/connected-car-2.0.0.pcapng')
      .map((name) => new URL(name, folder)),
  )
  const claims = new Set(pairKafkaFrames().flatMap(listFalseClaims))
  let count = 0
  for (const file of sweep(files, {
    always: ({ pathname }) => /franz-go-admin|reserve-seats|sarama-versions/.test(pathname),
  }))
    for (const exchange of await readExchanges(file)) {
      count++
      for (const claim of listFalseClaims(exchange)) claims.add(`${file.pathname.split('/').at(-1)!} ${claim}`)
    }
  expect(count).toBeGreaterThan(1000)
  // These brokers were not Apache Kafka, which the verdict names with its release.
  expect([...claims].sort()).toEqual([
    expect.stringMatching(/^franz-go-admin.pcap.gz API 49 v1: quota-fraction /),
    'reserve-seats.pcap API 12 v5: future-version header.apiVersion',
    'reserve-seats.pcap API 9000 v1: unknown-api',
    expect.stringMatching(/^sarama-versions.pcap.gz API 0 v3: old-for-zstd /),
  ])
})
