/** A Metadata response with 10,000 partitions, beside code that is written for this one message and checks nothing. */
import { sampleMetadata } from '../input.mjs'
import { compare } from '../measure.mjs'
import { walkMetadata } from '../walk-metadata.mjs'
import { encodeMetadata, layOutMetadata } from '../wirescope.mjs'
import { writeMetadata } from '../write-metadata.mjs'

const hexOf = (bytes) => Buffer.from(bytes).toString('hex')

/** Finding the fields builds no values. `clients.mjs` builds them. */
function findFields(version, goal) {
  const input = encodeMetadata(sampleMetadata(version), version)
  return compare(
    `find every field of Metadata v${version}, 10,000 partitions`,
    { run: () => layOutMetadata(input, version) },
    [{ name: 'bare walk', run: () => walkMetadata(input, version >= 9), ...goal }],
  )
}

export async function rows() {
  const value = sampleMetadata(6)
  return [
    ...(await findFields(6, { maxRatio: 1 })),
    ...(await compare('encode Metadata v6, 10,000 partitions', { run: () => encodeMetadata(value, 6), digest: hexOf }, [
      { name: 'hand-written', run: () => writeMetadata(value), digest: hexOf, maxRatio: 1 },
    ])),
    ...(await findFields(9, { maxSlowdown: 2 })),
  ]
}
