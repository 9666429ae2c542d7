/** Inputs that a careless reader takes long for: values that only begin like JSON, and many masked error messages. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { encodeFrame, encodeRecords } from '../build.mjs'
import { meanUsage } from '../commands.mjs'

const RECORDS = 100_000
const RESOURCES = 10_000

const VALUES = [
  (i: number) => `[INFO] order ${i} was paid`,
  (i: number) => `[12:00:01] order ${i} was paid [main]`,
  (i: number) => `{id=${i}, paid=true}`,
  (i: number) => `{'id': ${i}, 'paid': True}`,
]

export function writeSegment(): Promise<Uint8Array> {
  const toRecord = (_: unknown, i: number) => ({ key: null, value: Buffer.from(VALUES[i % VALUES.length](i)) })
  const batches = Array.from({ length: RECORDS / 100 }, (_, i) => ({
    baseOffset: BigInt(100 * i),
    records: Array.from({ length: 100 }, toRecord),
  }))
  return encodeRecords(batches)
}

/** An IncrementalAlterConfigs request with a password for each resource, and a response that quotes them all. */
export function writeRefusals(count: number): string {
  const names = Array.from({ length: count }, (_, i) => ({ resourceType: 4, resourceName: String(i) }))
  const resources = names.map((one, i) => ({ ...one, configs: [{ name: 'ssl.key.password', value: `thistle-${i}x` }] }))
  const responses = names.map((one, i) => ({ ...one, errorCode: 40, errorMessage: `Cannot load thistle-${i}x` }))
  const header = { correlationId: 1 }
  return [
    encodeFrame({ side: 'request', apiKey: 44, version: 1, header, body: { resources } }),
    encodeFrame({ side: 'response', apiKey: 44, version: 1, header, body: { responses } }),
  ]
    .map((frame) => Buffer.from(frame).toString('hex'))
    .join('\n')
}

export async function rows() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-bench-'))
  const measure = (args: string, name: string, content: Uint8Array | string): number => {
    writeFileSync(join(folder, name), content)
    return meanUsage([...args.split(' '), join(folder, name)]).seconds
  }
  try {
    const value = measure('records', `${'0'.repeat(20)}.log`, await writeSegment())
    const growth = ['decode', 'frames -f jsonl'].map((args) => ({
      what: `wirescope ${args}, ${RESOURCES} masked error messages`,
      against: String(RESOURCES / 10),
      value:
        measure(args, 'all.hex', writeRefusals(RESOURCES)) / measure(args, 'few.hex', writeRefusals(RESOURCES / 10)),
      unit: 'times as long',
      goal: 12,
    }))
    return [{ what: `wirescope records, ${RECORDS} values that only begin like JSON`, value, unit: 's' }, ...growth]
  } finally {
    rmSync(folder, { recursive: true })
  }
}
