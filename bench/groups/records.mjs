/** Finds every field of a RecordBatch with 10,000 records, without building values. `clients.mjs` builds them. */
import { sampleRecords } from '../input.mjs'
import { compare } from '../measure.mjs'
import { walkBatch } from '../walk-batch.mjs'
import { encodeBatch, layOutBatch } from '../wirescope.mjs'

export async function rows() {
  const input = await encodeBatch(sampleRecords())
  if (layOutBatch(input).problems.length > 0) throw new Error('Wirescope finds problems in the input')
  return compare('find every field of 10,000 records', { run: () => layOutBatch(input) }, [
    { name: 'bare walk', run: () => walkBatch(input), maxRatio: 1 },
  ])
}
