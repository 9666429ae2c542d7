/** A Metadata response with 10,000 partitions, decoded and encoded: v6, the newest of kafkajs, and v9, the oldest of platformatic. */
import { sampleMetadata } from '../input.mjs'
import { compare } from '../measure.mjs'
import { walkMetadata } from '../walk-metadata.mjs'
import * as wirescope from '../wirescope.mjs'
import { writeMetadata } from '../write-metadata.mjs'

const hexOf = (bytes) => Buffer.from(bytes).toString('hex')

/** Clients are imported last, because importing `@platformatic/kafka` almost halves the speed of decoding. */
const CLIENTS = [
  {
    name: 'kafkajs',
    load: () => import('../kafkajs.mjs'),
    version: 6,
    minSpeedup: 4,
    encoders: [{ name: 'hand-written', write: writeMetadata }],
  },
  { name: 'platformatic', load: () => import('../platformatic.mjs'), version: 9, encoders: [] },
]

export async function rows() {
  const found = []
  for (const { name, load, version, minSpeedup, encoders } of CLIENTS) {
    const value = sampleMetadata(version)
    const plain = wirescope.encodeMetadata(value, version)
    const input = Buffer.from(plain)
    const [decode, encode] = ['decode', 'encode'].map((verb) => `${verb} Metadata v${version}, 10,000 partitions`)
    const decodes = { run: () => wirescope.decodeMetadata(plain, version), digest: wirescope.metadataChecksum }
    const encodes = { run: () => wirescope.encodeMetadata(value, version), digest: hexOf }
    found.push(
      ...(await compare(decode, decodes, [
        {
          name: 'bare walk',
          run: () => walkMetadata(plain, version >= 9),
          ...(version >= 9 ? { maxSlowdown: 2 } : { maxRatio: 1 }),
        },
      ])),
      ...(await compare(
        encode,
        encodes,
        encoders.map((one) => ({ name: one.name, run: () => one.write(value), digest: hexOf, maxRatio: 1 })),
      )),
    )
    const client = await load()
    found.push(
      ...(await compare(decode, decodes, [
        { name, run: () => client.decodeMetadata(input), digest: client.metadataChecksum },
      ])),
      ...(await compare(encode, encodes, [
        { name, run: () => client.encodeMetadata(value), digest: hexOf, minSpeedup },
      ])),
    )
  }
  return found
}
