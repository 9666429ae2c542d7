/** Log lines of Java clients and brokers from Kafka 2.7 on, with the names and the syntax of their release. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { parseInput } from '../parse-input.ts'
import type { ParsedInput } from '../model/parsed-input.ts'

const LINES = gunzipSync(readFileSync(new URL('../../testdata/logs/java-releases.jsonl.gz', import.meta.url)))
  .toString()
  .trimEnd()
  .split('\n')
  .map(
    (line) =>
      JSON.parse(line) as {
        release: string
        line: string
        side: string
        apiKey: number
        version: number
        body: string
      },
  )

const chunksOf = (text: string) => (parseInput(text) as ParsedInput).chunks
const OMITS_BYTES = /@|pos=|MemoryRecords|partitionSizes|REDACTED|(?:salt|hmac|authBytes)=\[\]|\(type=/

it.each([...new Set(LINES.map(({ release }) => release))])('reads what kafka-clients %s prints', (wanted) => {
  for (const { line, side, apiKey, version, body } of LINES.filter(({ release }) => release === wanted)) {
    const { frame, bytes, holes } = chunksOf(line).at(-1)!
    expect(frame, line).toEqual({ side, apiKey, version })
    if (holes.length > 0) expect(line).toMatch(OMITS_BYTES)
    else expect(hexEncode(bytes).slice(2 * bytes.length - body.length), line).toBe(body)
  }
})

const header = (api: string, version: number, id = 7): string =>
  `RequestHeader(apiKey=${api}, apiVersion=${version}, clientId=c, correlationId=${id})`
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')

it.each(['a,b', 'a}', 'null-1', 'CN=a,OU=b', ''])('keeps the unquoted string "%s" of Kafka 2.7', (name) => {
  const [chunk] = chunksOf(`with header ${header('LEAVE_GROUP', 2)} to node 1: {group_id=${name},member_id=m} (logger)`)
  expect(text(chunk!.bytes).slice(17)).toBe(`${name}\0\x01m`)
})

it('reads both frames in the request log of a 2.7 broker', () => {
  const line = `Completed request:${header('LEAVE_GROUP', 0)} -- {group_id=g,member_id=m},response:{error_code=25} from connection a:1-b:2-0;totalTime:1.0`
  expect(chunksOf(line).map(({ bytes }) => hexEncode(bytes))).toEqual([
    '00000011000d000000000007000163000167' + '00016d',
    '00000006000000070019',
  ])
})

it('gives the header of a response whose fields Kafka 2.7 does not print', () => {
  const [chunk] = chunksOf(
    `with header ${header('HEARTBEAT', 4)}: org.apache.kafka.common.requests.HeartbeatResponse@4f18837a`,
  )
  expect([hexEncode(chunk!.bytes), chunk!.holes]).toEqual(['0000000700', [{ at: 0, length: 4 }, { at: 5 }]])
})

it('takes the header of a forwarded request, not that of its envelope', () => {
  const line = `Handling request:Forwarded request: RequestContext(header=${header('ENVELOPE', 0, 3)}, connectionId='x') ${header('DELETE_GROUPS', 1)} -- DeleteGroupsRequestData(groupsNames=[g])`
  expect(chunksOf(line)).toMatchObject([{ frame: { apiKey: 42, version: 1 }, isResponseOmitted: true }])
})
