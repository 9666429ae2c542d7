import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { decodeFrame, parseTypedHex } from '../../../codec/index.ts'
import { PartitionDialog } from './partition-dialog.tsx'

/** Produce v10 from librdkafka: a record with an empty key, to partition 2 of py1. */
const FRAME =
  '0000006e0000000a000000040004636b2d700000ffff00007530020470793102000000024b00000000000000000000003e000000000279bf525c000000000000000001a2e9b39091000001a2e9b39091ffffffffffffffffffffffffffff0000000118000000000c656d7074793200000000'
const KEY = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key'

test.each([
  [3, 'librdkafka places this key at random, so any partition fits it.', 'No client’s default'],
  // A topic of two partitions has no partition 2.
  [2, 'No client’s default gives this partition.', 'any partition fits'],
])('an empty key in partition 2 of %i', (count, said, unsaid) => {
  const layout = decodeFrame(parseTypedHex(FRAME)!, { side: 'request', apiKey: 0, version: 10 })
  const topics = { names: new Map(), partitionCounts: new Map([['py1', count]]) }
  render(<PartitionDialog topics={topics} layout={layout} row={layout.row(KEY)} onClose={() => undefined} />)
  expect(screen.getByRole('dialog').textContent).toContain(said)
  expect(screen.getByRole('dialog').textContent).not.toContain(unsaid)
})
