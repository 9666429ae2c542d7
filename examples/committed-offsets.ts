/** Prints the offsets that groups commit in a capture: `node examples/committed-offsets.ts capture.pcap` */
import { createReadStream } from 'node:fs'
import { frameValue } from 'wirescope/codec'
import { readExchanges } from 'wirescope/conversation'
import type { OffsetCommitRequest } from 'wirescope/messages'

const [file = 'capture.pcap'] = process.argv.slice(2)

// Without `showSecrets`, `hex` has `**` for each secret byte, where Buffer.from would stop.
const exchanges = readExchanges(createReadStream(file), { showSecrets: true })
for await (const { request, response } of exchanges) {
  if (request?.apiName !== 'OffsetCommit' || !request.complete) continue
  const { groupId, topics } = frameValue(Buffer.from(request.hex, 'hex')).body as OffsetCommitRequest
  const outcome = response ? response.errors.map(({ name }) => name).join() || 'ok' : 'unanswered'
  // From v10 on, a topic has an id in place of its name.
  for (const { name, topicId, partitions } of topics)
    for (const { partitionIndex, committedOffset } of partitions)
      console.log(`${groupId} ${name ?? topicId}-${partitionIndex} ${committedOffset} ${outcome}`)
}
for (const note of exchanges.notes) console.error(note)
