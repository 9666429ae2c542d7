/** A broker's request log against a capture of the same run. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { decodeFrame, hexDecode } from '../../index.ts'
import { rowToKafkaJson } from '../../message/kafka-json.ts'
import type { FrameLine } from '../../output/writers/line-types.ts'
import { readExchanges, summarise } from '../../public/read-capture.ts'

const read = (name: string): Buffer => readFileSync(`codec/testdata/logs/pairs/${name}.gz`)

/** The bytes of a frame. If it can have records, which a log omits, its fields and whether it has any. */
function contentOf({ hex, dir, apiKey, apiName, version }: FrameLine): string {
  if (apiName !== 'Produce' && apiName !== 'Fetch') return hex
  const layout = decodeFrame(hexDecode(hex)!, { side: dir!, apiKey: apiKey!, version: version! })
  return JSON.stringify(rowToKafkaJson(layout, layout.row('body'))).replace(/"records":"[^"]+"/g, '"records":"…"')
}

/** By the client's address, correlation id and side. */
async function readFrames(name: string): Promise<Map<string, string>> {
  const frames = new Map<string, string>()
  for await (const { request, response } of readExchanges(read(name))) {
    const { client, clientId, apiName, version, correlationId } = request!
    // The recorder asks whether the broker has started before it captures.
    if (apiName === 'Metadata' && !clientId) continue
    const title = `${client!} ${apiName!} v${version!} ${correlationId!}`
    const isUnparsed = apiName === 'ApiVersions' && response!.errors.length > 0
    frames.set(`${title} request`, isUnparsed ? '' : contentOf(request!))
    if (response) frames.set(`${title} response`, contentOf(response))
  }
  return frames
}

describe.each(['3.4.1', '4.4.0'])('the request log of Kafka %s', (release) => {
  it('has the frames of the capture', async () => {
    const [captured, logged] = [await readFrames(`${release}.pcap`), await readFrames(`${release}.log`)]
    expect(captured.size).toBeGreaterThan(200)
    expect(Object.fromEntries(logged)).toMatchObject(Object.fromEntries(captured))
    // The last Fetch of kcat is still waiting when the capture ends.
    expect([...logged.keys()].filter((key) => !captured.has(key))).toEqual([
      expect.stringMatching(/Fetch v11 \d+ response/),
    ])
  })

  it('has the findings of the capture, and no alarm', async () => {
    const listFindings = async (name: string) =>
      (await summarise(read(name))).findings.map(({ severity, code }) => `${severity} ${code}`)
    const logged = await listFindings(`${release}.log`)
    // A log has no keys.
    expect([...logged, 'info key-in-two-partitions']).toEqual(await listFindings(`${release}.pcap`))
    expect(logged.filter((one) => !one.startsWith('info'))).toEqual([])
  })
})

it.each(['log', 'pcap'])('lists a refused ApiVersions of the %s with its client and a v0 response', async (form) => {
  const exchanges = []
  for await (const exchange of readExchanges(read(`3.4.1.${form}`), { filter: 'ApiVersions error:35' }))
    exchanges.push(exchange)
  expect(exchanges.length).toBeGreaterThan(0)
  for (const { request, response } of exchanges) {
    expect(request!.clientId).toMatch(/^[\w-]+$/)
    expect(request!.hex).toContain(Buffer.from(request!.clientId!).toString('hex'))
    expect(response!.clientId).toBe(request!.clientId)
    expect(response!.problems).toEqual([expect.stringContaining('responds with a v0 body')])
  }
})

it('takes no field of the body for a client id that a log omits', async () => {
  const line = `DEBUG:kafka.protocol.parser:<KafkaConnection node_id=1 host=b:9092 <connected>> Sending request 2 HeartbeatRequest(version=3, group_id='g', generation_id=4, member_id='m', group_instance_id=None)`
  const requests = []
  for await (const { request } of readExchanges(Buffer.from(line))) requests.push(request)
  expect(requests).toMatchObject([{ apiName: 'Heartbeat', clientId: null }])
})
