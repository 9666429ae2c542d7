/** Avro to JSON text, beside avsc: 2,000 orders with strings, numbers, an enum, an array of records, a map and unions. */
import { fileURLToPath } from 'node:url'
import avsc from 'avsc'
import { build } from 'vite'
import { compare } from '../measure.mjs'

const record = (name, fields) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
})

/** Without logical types and bytes, so that both write the same text. */
const SCHEMA = record('Order', {
  id: 'long',
  email: 'string',
  state: { type: 'enum', name: 'State', symbols: ['NEW', 'PAID', 'SENT'] },
  lines: { type: 'array', items: record('Line', { item: 'string', count: 'int', price: 'double' }) },
  placed: 'long',
  note: ['null', 'string'],
  labels: { type: 'map', values: 'string' },
  gift: 'boolean',
})

const createOrder = (_, i) => ({
  id: 1000 + i,
  email: `buyer${i}@shop.example`,
  state: ['NEW', 'PAID', 'SENT'][i % 3],
  lines: Array.from({ length: i % 5 }, (_, k) => ({
    item: k === 1 ? 'café cup' : `item-${k}`,
    count: k,
    price: i / 100,
  })),
  placed: 1_772_366_400_250 + 977 * i,
  note: i % 2 === 0 ? null : 'Please leave the parcel at the back door.',
  labels: { channel: 'web' },
  gift: i % 7 === 0,
})

/** The library does not export the readers of values, so the internal entry is bundled. */
async function importCodec() {
  const folder = new URL('../../.cache/bench-values/', import.meta.url)
  const ssr = fileURLToPath(new URL('../../codec/index.ts', import.meta.url))
  await build({ configFile: false, publicDir: false, logLevel: 'error', build: { ssr, outDir: fileURLToPath(folder) } })
  return import(new URL('index.js', folder).href)
}

export async function rows() {
  const { loadSchemas, resolveValue } = await importCodec()
  const type = avsc.Type.forSchema(SCHEMA)
  const prefix = Buffer.of(0, 0, 0, 0, 1)
  const buffers = Array.from({ length: 2000 }, createOrder).map((order) =>
    Buffer.concat([prefix, type.toBuffer(order)]),
  )
  const values = buffers.map((buffer) => new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length))
  const context = {
    schemas: await loadSchemas({ files: [{ name: '1.avsc', text: JSON.stringify(SCHEMA) }] }),
    part: 'value',
  }
  const own = () => values.map((bytes) => resolveValue(bytes, context).text).join('\n')
  const other = () => buffers.map((buffer) => JSON.stringify(type.decode(buffer, prefix.length).value)).join('\n')
  return compare('Avro to JSON, 2,000 values', { run: own, digest: String }, [
    { name: 'avsc', run: other, digest: String, most: 2 },
  ])
}
