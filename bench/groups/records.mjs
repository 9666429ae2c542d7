/** A RecordBatch with 10,000 records, decoded and encoded. */
import { sampleRecords } from '../input.mjs'
import { compare } from '../measure.mjs'
import { walkBatch } from '../walk-batch.mjs'
import * as wirescope from '../wirescope.mjs'

const hexOf = (bytes) => Buffer.from(bytes).toString('hex')

/** Clients are imported last, because importing `@platformatic/kafka` almost halves the speed of decoding. */
const CLIENTS = [
  { name: 'kafkajs', load: () => import('../kafkajs.mjs'), minSpeedup: 20 },
  { name: 'platformatic', load: () => import('../platformatic.mjs') },
]

export async function rows() {
  const records = sampleRecords()
  const batch = wirescope.batchOf(records)
  const plain = await wirescope.encodeBatch(batch)
  if (wirescope.verifyBatch(plain).length > 0) throw new Error('Wirescope finds problems in the input')
  const input = Buffer.from(plain)
  const decodes = { run: () => wirescope.decodeBatch(plain), digest: wirescope.batchChecksum }
  const encodes = { run: () => wirescope.encodeBatch(batch), digest: hexOf }
  const found = await compare('decode 10,000 records', decodes, [
    { name: 'bare walk', run: () => walkBatch(plain), maxRatio: 1 },
  ])
  for (const { name, load, minSpeedup } of CLIENTS) {
    const client = await load()
    const messages = client.messagesOf(records)
    found.push(
      ...(await compare('decode 10,000 records', decodes, [
        { name, run: () => client.decodeBatch(input), digest: client.batchChecksum },
      ])),
      ...(await compare('encode 10,000 records', encodes, [
        { name, run: () => client.encodeBatch(messages), digest: hexOf, minSpeedup },
      ])),
    )
  }
  return found
}
