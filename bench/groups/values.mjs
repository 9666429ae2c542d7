/**
 * Avro to JSON text, beside avsc: 2,000 orders with strings, numbers, an enum, an array of records, a map and unions. And
 * the cost of listing values that fit no schema, with 100 schemas and with one.
 */
import avsc from 'avsc'
import { encodeRecords } from '../build.mjs'
import { loadSchemas, RecordReader, RecordWriter, resolveValue } from '../internals.mjs'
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

/** Seeded, so that each run has the same schemas and values. */
function createRandom(seed) {
  let state = seed
  return (count) => (state = (state * 48_271) % 2_147_483_647) % count
}

const AVRO_TYPES = ['long', 'int', 'string', 'double', 'boolean', ['null', 'string'], { type: 'array', items: 'long' }]
const PROTO_TYPES = ['int64', 'int32', 'string', 'double', 'bool', 'bytes', 'repeated string']

function createAvroFile(_, i) {
  const random = createRandom(1000 + 77 * i)
  const fields = Array.from({ length: 4 + random(8) }, (_, k) => [`f${k}`, AVRO_TYPES[random(AVRO_TYPES.length)]])
  return { name: `s${i}.avsc`, text: JSON.stringify(record(`S${i}`, Object.fromEntries(fields))) }
}

function createProtoFile(_, i) {
  const random = createRandom(1000 + 77 * i)
  const field = (_, k) => `${PROTO_TYPES[random(PROTO_TYPES.length)]} f${k} = ${k + 1};`
  const message = (_, k) => `message M${k} { ${Array.from({ length: 4 + random(8) }, field).join(' ')} }`
  return {
    name: `s${i}.proto`,
    text: `syntax = "proto3"; package p${i}; ${Array.from({ length: 5 }, message).join(' ')}`,
  }
}

/** As `wirescope records --format jsonl` lists them, without reading and writing files. */
async function compareMisfits(what, files, values) {
  const bytes = await encodeRecords([{ records: values.map((value) => ({ key: null, value })) }])
  const frames = [{ index: 0, bytes, spec: { format: 'recordset', topic: 'orders' } }]
  const listWith = async (count) => {
    const schemas = await loadSchemas({ files: files.slice(0, count) })
    return () => {
      const writer = new RecordWriter('jsonl')
      for (const one of new RecordReader({ schemas }).read(frames))
        writer.write(one, { apiName: 'Fetch', stream: 0, n: 0 })
      return writer.length
    }
  }
  return compare(`No fit, 100 schemas: ${what}`, { run: await listWith(100) }, [
    { name: '1 schema', run: await listWith(1), maxSlowdown: 3 },
  ])
}

async function listMisfitRows(orders) {
  const random = createRandom(7)
  const binary = Array.from({ length: 1000 }, () => Uint8Array.from({ length: 60 }, () => random(256)))
  const newer = orders.slice(0, 1000).map((order) => Uint8Array.from([...order, 6, 110, 101, 119]))
  const avro = Array.from({ length: 100 }, createAvroFile)
  // Each shares all fields but its last with the value.
  const versions = avro.map(({ name }, i) => ({
    name: i === 0 ? '1.avsc' : name,
    text: JSON.stringify({
      ...SCHEMA,
      fields: [
        ...SCHEMA.fields,
        ...(i === 0 ? [] : [{ name: 'more', type: { type: 'fixed', name: 'More', size: 4 + i } }]),
      ],
    }),
  }))
  return [
    ...(await compareMisfits('binary, Protobuf', Array.from({ length: 100 }, createProtoFile), binary)),
    ...(await compareMisfits('binary, Avro', avro, binary)),
    ...(await compareMisfits('newer Avro', [...versions.slice(0, 50), ...avro.slice(50)], newer)),
  ]
}

export async function rows() {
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
  const decoding = await compare('Avro to JSON, 2,000 values', { run: own, digest: String }, [
    { name: 'avsc', run: other, digest: String, maxSlowdown: 2 },
  ])
  return [...decoding, ...(await listMisfitRows(values))]
}
