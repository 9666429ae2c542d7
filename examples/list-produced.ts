/**
 * A mock broker that lists the records of each Produce request, and responds: `node examples/list-produced.ts 9092`
 * It knows no other API. broker.mjs has those that a real client needs first.
 */
import { createServer, type Socket } from 'node:net'
import { encodeFrame, frameValue, getApi, recordsIn } from 'wirescope/codec'
import type { Input, ProduceRequest, ProduceResponse } from 'wirescope/messages'

const SIZE_BYTES = 4
const toText = (bytes: Uint8Array | null): string => (bytes ? Buffer.from(bytes).toString() : 'null')

/** The next offset of each partition. */
const nextOffsets = new Map<string, bigint>()

/** Prints the records, and returns the offset of the first. */
async function append(partition: string, records: Uint8Array | null): Promise<bigint> {
  const lines = []
  for await (const { key, value } of recordsIn(records)) lines.push(`${toText(key)} ${toText(value)}`)
  const baseOffset = nextOffsets.get(partition) ?? 0n
  nextOffsets.set(partition, baseOffset + BigInt(lines.length))
  for (const [i, line] of lines.entries()) console.log(`${partition} ${baseOffset + BigInt(i)} ${line}`)
  return baseOffset
}

/** Resolves to the response's frame, or to undefined if the request expects none. */
async function respond(frame: Uint8Array): Promise<Uint8Array | undefined> {
  const { header = {}, body } = frameValue(frame)
  const { requestApiKey: apiKey, requestApiVersion: version, correlationId } = header
  if (getApi(apiKey)?.name !== 'Produce') throw new Error(`API key ${apiKey} is not supported.`)
  const { acks, topicData } = body as ProduceRequest

  const responses = []
  for (const { name, topicId, partitionData } of topicData) {
    const partitionResponses = []
    for (const { index, records } of partitionData)
      partitionResponses.push({ index, baseOffset: await append(`${name ?? topicId}-${index}`, records) })
    // From v13 on, a topic has an id in place of its name. The other one is undefined.
    responses.push({ name, topicId, partitionResponses })
  }
  if (acks === 0) return undefined
  const response: Input<ProduceResponse> = { responses }
  return encodeFrame({ side: 'response', apiKey, version, header: { correlationId }, body: response })
}

async function serve(socket: Socket): Promise<void> {
  let pending = Buffer.alloc(0)
  const measureFrame = (): number => (pending.length < SIZE_BYTES ? Infinity : SIZE_BYTES + pending.readUInt32BE())
  for await (const chunk of socket) {
    pending = Buffer.concat([pending, chunk])
    for (let end = measureFrame(); end <= pending.length; end = measureFrame()) {
      const response = await respond(pending.subarray(0, end))
      if (response) await new Promise((resolve) => socket.write(response, resolve))
      pending = pending.subarray(end)
    }
  }
}

const server = createServer({ allowHalfOpen: true }, (socket) => {
  serve(socket).catch((error: unknown) => console.error(`Closed a connection: ${String(error)}`))
})
server.listen(Number(process.argv[2] ?? 9092), '127.0.0.1', () => {
  const address = server.address()
  if (typeof address === 'object') console.log(`Listening on 127.0.0.1:${address?.port}`)
})
