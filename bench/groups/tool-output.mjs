/** `wirescope records` on the same 20,000 records in a log segment, from `kcat -J` and from the console consumer. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeRecords } from '../build.mjs'
import { measureUsage, ROUNDS } from '../commands.mjs'
import { mean } from '../measure.mjs'

const COUNT = 20_000
const BATCH_RECORDS = 100
const TIME = 1_772_366_400_000

const RECORDS = Array.from({ length: COUNT }, (_, offset) => ({
  offset,
  key: `order-${offset}`,
  value: JSON.stringify({ id: offset, email: `buyer${offset}@shop.example`, state: 'PAID', total: offset / 100 }),
}))

/** @type {Record<string, (record: (typeof RECORDS)[number]) => string>} */
const TOOLS = {
  'kcat -J': ({ offset, key, value }) =>
    JSON.stringify({
      topic: 'orders',
      partition: 0,
      offset,
      tstype: 'create',
      ts: TIME,
      broker: 1,
      key,
      payload: value,
    }),
  'the console consumer': ({ offset, key, value }) =>
    `CreateTime:${TIME}\tPartition:0\tOffset:${offset}\t${key}\t${value}`,
}

const encodeSegment = () =>
  encodeRecords(
    Array.from({ length: COUNT / BATCH_RECORDS }, (_, batch) => ({
      baseOffset: BigInt(batch * BATCH_RECORDS),
      baseTimestamp: BigInt(TIME),
      records: RECORDS.slice(batch * BATCH_RECORDS, (batch + 1) * BATCH_RECORDS).map(({ key, value }) => ({
        key: Buffer.from(key),
        value: Buffer.from(value),
      })),
    })),
  )

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  try {
    const texts = Object.values(TOOLS).map((print) => `${RECORDS.map(print).join('\n')}\n`)
    const files = [await encodeSegment(), ...texts].map((content, i) => {
      const file = join(folder, i === 0 ? '00000000000000000000.log' : `${i}.txt`)
      writeFileSync(file, content)
      return file
    })
    const rounds = Array.from({ length: ROUNDS }, () => files.map((file) => measureUsage(['records', file])))
    const [segment, ...tools] = files.map(
      (_, i) => mean(rounds.map((round) => round[i].userCPUTime + round[i].systemCPUTime)) / 1e6,
    )
    return Object.keys(TOOLS).flatMap((name, i) => {
      const what = `wirescope records, 20,000 records from ${name}`
      return [
        { what, value: tools[i], unit: 's' },
        { what, against: 'a segment', value: tools[i] / segment, unit: 'times as long', goal: 5 },
      ]
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
