/** Which records are masked, how much of them, and that each output says so once. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeFrame, encodeRecords, hexEncode, utf8Encode } from '../../../codec/index.ts'
import { findLeak, jsonRecord, RECORD_KINDS } from '../../../codec/testdata/planted-secrets.ts'
import { runWith } from '../../testing/fake-io.ts'

const SECRET = 'QzXgWvJqZxGjQwXz'
const NOTE = 'Secrets in records are masked. Add --show-secrets for the real bytes.'
const FILTER_NOTE =
  'Secrets in records are masked, so the filter could not search them. Add --show-secrets for the real bytes.'
const OUTPUTS = ['records', 'records -f csv', 'records -f jsonl', 'frames -f jsonl', 'decode', 'decode -f json']

const MANY = ['records', 'frames -f jsonl', 'decode'].map((command) => [command, 500] as const)

const fixture = (name: string): Buffer => readFileSync(`codec/testdata/secrets/${name}`)

async function run(command: string, input: string | Uint8Array) {
  const outcome = await runWith(command.split(' '), input)
  return { ...outcome, maskNotes: outcome.notes.split('\n').filter((note) => note.startsWith('Secrets in')) }
}

const printed = (value: string, key: string | null = 'k', more: object = {}): string =>
  JSON.stringify({ topic: 'orders', partition: 0, offset: 1, key, payload: value, ...more })

const dumped = (type: string, data: object): string =>
  `| offset: 1 CreateTime: 1 keySize: -1 valueSize: 59 sequence: -1 headerKeys: [] payload: ${JSON.stringify({ type, version: 0, data })}`
const config = (name: string, value: string, resourceType = 4): string =>
  dumped('CONFIG_RECORD', { resourceType, resourceName: '1', name, value })

const OWN_RECORDS = {
  'a password': config('listener.name.a.ssl.key.password', `a"b ${SECRET}`),
  "a plugin's config": config('rsm.config.connection.string', SECRET),
  'a SCRAM credential': dumped('USER_SCRAM_CREDENTIAL_RECORD', {
    name: 'mia',
    salt: SECRET,
    storedKey: SECRET,
    serverKey: SECRET,
  }),
  'a truncated config': config('rsm.config.connection.string', `${SECRET}-rest`).slice(0, -6),
  'a connector': printed(JSON.stringify({ properties: { uri: SECRET } }), 'connector-pg'),
  "a task's failure": printed(JSON.stringify({ state: 'FAILED', trace: `password=a "${SECRET}"` }), 'status-task-pg-0'),
}

describe.each(Object.entries(OWN_RECORDS))('%s that a tool printed', (_, line) => {
  it.each([...OUTPUTS.flatMap((command) => [1, 3].map((count) => [command, count] as const)), ...MANY])(
    'is masked by %s in %i lines, which says so once',
    async (command, count) => {
      const { out, maskNotes } = await run(command, `${line}\n`.repeat(count))
      expect([findLeak(out, SECRET), maskNotes]).toEqual([undefined, [NOTE]])
    },
  )

  it.each(OUTPUTS)('is shown by %s --show-secrets, without a note', async (command) => {
    const { out, maskNotes } = await run(`${command} --show-secrets`, line)
    expect([findLeak(out, SECRET), maskNotes]).toEqual([expect.any(String), []])
  })
})

it.each(OUTPUTS)('%s masks the secrets of a recorded dump, with or without the name of its file', async (command) => {
  const dump = fixture('metadata-dump.txt').toString()
  for (const text of [dump, dump.replace(/^Dumping.*\n/, '')]) {
    const { out } = await run(command, text)
    for (const secret of ['Mb3-thistle', 'Rw5-juniper', 'cFASZp89', 's2rhmnjw', 'czQ2MzU1'])
      for (const shown of [secret, hexEncode(utf8Encode(secret))]) expect(out).not.toContain(shown)
    if (command === 'records') expect(out).toMatch(/ssl\.key\.password[^]*"name":"alice"/)
  }
})

it.each([
  config('log.cleanup.policy', 'compact'),
  config('rsm.config.chunk.size', '4096'),
  config('owner', 'payments', 2),
  printed('{"accountKey":1042,"usage":{"total_token":31},"currency":"EUR"}'),
  printed('{"key":"speedLimit","value":130}', 'car-9', { topic: 'connected-car-config' }),
])('masks nothing in %s, and says nothing', async (line) => {
  for (const command of OUTPUTS) expect(await run(command, line)).toEqual(await run(`${command} --show-secrets`, line))
})

it.each([
  ['{"password":1234,"currency":"EUR"}', '{"password":****,"currency":"EUR"}'],
  ['{"a":{"password":1234},"currency":"EUR"}', '{"a":{"password":****},"currency":"EUR"}'],
  ['{"passwords":[12,"]"],"currency":"EUR"}', '{"passwords":********,"currency":"EUR"}'],
  ['{"token":"a\\"b c","currency":"EUR"}', '{"token":"******","currency":"EUR"}'],
  ['{"note":"password=a b","currency":"EUR"}', '{"note":"password=***","currency":"EUR"}'],
  ['{"key":"k","password":"ab","currency":"EUR"}', '{"key":"k","password":"**","currency":"EUR"}'],
])('masks only the named value of %s', async (value, masked) => {
  for (const text of [printed(value), `Partition:0\tOffset:5\tk\t${value}`]) {
    const shown = (JSON.parse((await run('records -f jsonl', text)).out) as { value: unknown }).value
    expect(typeof shown === 'string' ? shown : JSON.stringify(shown)).toBe(masked)
    expect((await run('records --filter value:EUR', text)).out).toContain('EUR')
    expect((await run('decode', text)).out).toContain('"EUR"')
  }
})

it('masks only the named value in a chosen form, and in a value alone', async () => {
  const value = `{"password":"${SECRET}","currency":"EUR"}`
  for (const command of ['records', 'records --form console-consumer', 'decode', 'decode --form binary']) {
    const { out, maskNotes } = await run(command, `${value}\n`)
    expect([findLeak(out, SECRET), out.includes('EUR'), maskNotes]).toEqual([undefined, true, [NOTE]])
  }
})

it.each([
  ['records --filter value:ETH', [FILTER_NOTE]],
  ['frames --filter value:ETH', [FILTER_NOTE]],
  ['records --filter offset:5', [NOTE]],
  ['records --filter offset:8', []],
  ['records --filter key:t-4', []],
  ['records --filter value:ETH --show-secrets', []],
  ['frames', []],
])('%s says what its filter could not search', async (command, notes) => {
  expect((await run(command, fixture('app-values.txt'))).maskNotes).toEqual(notes)
})

it('says that a filter could not search a header', async () => {
  const line = printed('paid', 'k', { headers: ['authorization', `Bearer ${SECRET}`] })
  expect((await run(`records --filter header:${SECRET}`, line)).maskNotes).toEqual([FILTER_NOTE])
})

const produce = (name: string, index: number, records: Uint8Array): Uint8Array =>
  encodeFrame({
    side: 'request',
    apiKey: 0,
    version: 9,
    body: { acks: 1, topicData: [{ name, partitionData: [{ index, records }] }] },
  })

const save = async (frame: Uint8Array) => {
  const { bytes, maskNotes } = await run('frames -f raw', hexEncode(frame))
  return { isExact: hexEncode(bytes) === hexEncode(frame), maskNotes }
}

describe.each([0, 1, 2, 3, 4])(
  'in a topic that is named like that of Connect, a batch of the codec %i',
  (attributes) => {
    const TOPIC = 'connect.shop.public.app_config'
    const toBatch = (count: number, last = jsonRecord('car-9', { key: 'speedLimit', password: 'own' })) => {
      const others = Array.from({ length: count - 1 }, (_, i) => jsonRecord(`car-${i}`, { n: i }))
      const records = [...others, last].map(({ key, value }, offsetDelta) => ({ key, value, offsetDelta }))
      return encodeRecords([{ attributes, records }])
    }

    it.each([1, 3, 500])("is saved and listed as it is with %i of an application's records", async (count) => {
      for (const partition of [0, 1]) {
        const frame = produce(TOPIC, partition, await toBatch(count))
        expect(await save(frame)).toEqual({ isExact: true, maskNotes: [] })
        for (const command of ['records', 'decode']) {
          const { out, maskNotes } = await run(command, hexEncode(frame))
          expect([out.includes('speedLimit'), maskNotes]).toEqual([true, []])
        }
      }
    })

    it.each([1, 3, 500])('is masked if the last of its %i records is a connector', async (count) => {
      const frame = produce(TOPIC, 0, await toBatch(count, RECORD_KINDS.connector!(SECRET)))
      expect(await save(frame)).toEqual({ isExact: false, maskNotes: [NOTE] })
      for (const command of [...OUTPUTS, 'frames -f pcapng', 'picture']) {
        const { bytes, maskNotes } = await run(command, hexEncode(frame))
        expect([findLeak(bytes, SECRET), maskNotes]).toEqual([undefined, [NOTE]])
      }
    })

    it('is masked by its name only if it cannot be read, and only in partition 0', async () => {
      const cut = (await toBatch(3)).subarray(0, -12)
      const saved = [
        await save(produce(TOPIC, 0, cut)),
        await save(produce(TOPIC, 1, cut)),
        await save(produce('a', 0, cut)),
      ]
      expect(saved.map(({ isExact }) => isExact)).toEqual([false, true, true])
    })
  },
)

it('saves all records of a recording with such topics', async () => {
  const original = fixture('connected-car.pcapng')
  const saved = await run('frames -f pcapng', original)
  const listed = (await run('records --filter Produce', saved.bytes)).out
  expect(listed).toBe((await run('records --filter Produce --show-secrets', original)).out)
  expect([listed.trim().split('\n').length, saved.maskNotes]).toEqual([10, []])
})
