/**
 * The cluster behind all examples: a shop with three brokers, the topics `orders` and `payments`, and a group of two
 * consumers. Each table lists one kind of thing; a row names the rows of other tables that it belongs to.
 */

export type ExampleValue = string | number | boolean | null

/** A row names itself by the name of its table: `{ topic: 'orders', id: … }`. */
export type ExampleRow = Readonly<Record<string, ExampleValue>>

export const EXAMPLE_CLUSTER = {
  topic: [
    { topic: 'orders', id: 'vC5xQ0gMTWGnWl1KsLr4Wg', partitions: 2 },
    { topic: 'payments', id: 'h2kZy3oBRf6pJ0dQvN8sXA', partitions: 1 },
    { topic: '__cluster_metadata', id: 'AAAAAAAAAAAAAAAAAAAAAQ', partitions: 1 },
  ],
  // `end` is the offset after the last record, `size` that of the log in bytes, `instance` the member of the group that reads the partition.
  partition: [
    { log: 'data', topic: 'orders', partition: 0, leader: 1, instance: 'shop-1', end: 3, size: 199 },
    { log: 'data', topic: 'orders', partition: 1, leader: 2, instance: 'shop-2', end: 2, size: 171 },
    { log: 'data', topic: 'payments', partition: 0, leader: 3, instance: 'shop-1', end: 1, size: 118 },
    { log: 'quorum', topic: '__cluster_metadata', partition: 0, leader: 1, instance: '', end: 5120, size: 4096 },
  ],
  broker: [
    { broker: 1, host: 'broker-1.example', rack: 'eu-1a', directory: 'qM1YtB7wSzKc0uXeJ9LgFQ' },
    { broker: 2, host: 'broker-2.example', rack: 'eu-1b', directory: 'Zr4oC6nHRbaD2iVmP8TkEw' },
    { broker: 3, host: 'broker-3.example', rack: 'eu-1c', directory: 'eU5sGy0JQwiX3lNfA7OtYA' },
  ],
  // Members of newer groups choose their ids: UUIDs.
  member: [
    {
      member: 'shop-1-5b1d2f0c-7a43-4e0e-9c1f-0d8e6a2b4c11',
      instance: 'shop-1',
      uuid: 'p8KxT2vQRzmW5bYc0NfJdA',
      process: '6f2d9a34-1c58-4b7e-8d0f-3a91c7e5b204',
      host: '/192.168.0.10',
      rack: 'eu-1a',
    },
    {
      member: 'shop-2-c90f7e1a-2b6d-4d58-8a35-91e4f7d0b622',
      instance: 'shop-2',
      uuid: 'Lm4sG7uEQ1yX9aHn6BoVtw',
      process: 'b81e07c5-93fa-4d26-a7b4-5c0d2e6f9a17',
      host: '/192.168.0.11',
      rack: 'eu-1b',
    },
  ],
  config: [
    {
      config: 'retention.ms',
      value: '604800000',
      type: 5,
      about: 'How long a record is kept before it may be deleted.',
    },
    { config: 'cleanup.policy', value: 'delete', type: 7, about: 'What happens to old records.' },
  ],
  // The versions that a broker of 2026 supports.
  api: [
    { api: 0, from: 0, to: 13 },
    { api: 1, from: 4, to: 18 },
    { api: 3, from: 0, to: 13 },
    { api: 18, from: 0, to: 5 },
  ],
  feature: [
    { feature: 'kraft.version', from: 0, to: 1 },
    { feature: 'metadata.version', from: 7, to: 33 },
    { feature: 'group.version', from: 0, to: 1 },
    { feature: 'transaction.version', from: 0, to: 2 },
    { feature: 'share.version', from: 0, to: 2 },
    { feature: 'streams.version', from: 0, to: 1 },
    { feature: 'eligible.leader.replicas.version', from: 0, to: 1 },
  ],
  group: [{ group: 'shop' }],
  assignor: [{ assignor: 'range' }, { assignor: 'cooperative-sticky' }],
  mechanism: [{ mechanism: 'PLAIN' }, { mechanism: 'SCRAM-SHA-256' }],
} as const satisfies Readonly<Record<string, readonly ExampleRow[]>>

export type ExampleTable = keyof typeof EXAMPLE_CLUSTER

/** The rows that a value belongs to, by their table, and conditions on rows: `{ leader: 1 }`. */
export interface ExampleScope {
  readonly rows: Readonly<Partial<Record<ExampleTable, ExampleRow>>>
  readonly where: ExampleRow
}

/** The rows of a table in a scope: the partitions of a topic, the topics that have partitions of a broker. */
export function listExampleRows(table: ExampleTable, { rows, where }: ExampleScope): readonly ExampleRow[] {
  const conditions: ExampleRow = {
    ...where,
    ...(rows.topic && { topic: rows.topic.topic! }),
    ...(rows.member && { instance: rows.member.instance! }),
  }
  const fits = (row: ExampleRow): boolean =>
    Object.entries(conditions).every(([name, value]) => !(name in row) || row[name] === value)
  if (table !== 'topic') return (EXAMPLE_CLUSTER[table] as readonly ExampleRow[]).filter(fits)
  const partitions = (EXAMPLE_CLUSTER.partition as readonly ExampleRow[]).filter(fits)
  return EXAMPLE_CLUSTER.topic.filter(({ topic }) => partitions.some((partition) => partition.topic === topic))
}

/** Looks up a rule's reference: `topic.id` is the id of the topic in the scope, or of the first one. */
export function valueIn(scope: ExampleScope, reference: string): ExampleValue {
  const [table, column] = reference.split('.') as [ExampleTable, string]
  const row = scope.rows[table] ?? listExampleRows(table, scope)[0]
  if (row === undefined || !(column in row)) throw new RangeError(`The world of examples has no ${reference}`)
  return row[column]!
}
