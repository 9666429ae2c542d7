import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeFrame, getApi, hexEncode, type StructValue, utf8Encode } from '../../codec/index.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { scripted, type Step, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../testing/fake-io.ts'
import { startScriptedBroker } from '../testing/scripted-broker.ts'

const PASSWORD = 'Pw7testQz9abcdefX'
const IN_HEX = hexEncode(utf8Encode(PASSWORD))

const exchange = (api: string, version: number, request: StructValue, response: StructValue, id = 1): Step[] =>
  (['request', 'response'] as const).map((side) => [
    side === 'request' ? 'client' : 'broker',
    encodeFrame({
      ...{ side, apiKey: getApi(api)!.apiKey, version },
      header: { correlationId: id, ...(side === 'request' && { clientId: 'admin' }) },
      body: side === 'request' ? request : response,
    }),
  ])
const alter = (name: string, value: string, errorMessage: string | null): Step[] =>
  exchange(
    'IncrementalAlterConfigs',
    1,
    { resources: [{ resourceType: 4, resourceName: '1', configs: [{ name, value }] }] },
    { responses: [{ errorCode: errorMessage === null ? 0 : 42, errorMessage }] },
  )
const login = (password: string, errorMessage: string): Step[] =>
  exchange('SaslAuthenticate', 2, { authBytes: utf8Encode(`\0alice\0${password}`) }, { errorCode: 58, errorMessage })
const capture = (steps: readonly Step[]): Uint8Array => pcapFile(toPackets(scripted(steps)))

const CAPTURES = {
  "Kafka's wording": readFileSync(
    new URL('../../codec/testdata/captures/damaged/echoed-password.pcap', import.meta.url),
  ),
  'other words': capture(alter('ssl.key.password', PASSWORD, `Überprüfung: <${PASSWORD}> is weak`)),
  'a part of a JAAS entry': capture(alter('sasl.jaas.config', `M required password="${PASSWORD}";`, `Bad ${PASSWORD}`)),
  'a word of an invalid JAAS entry': capture(
    alter(
      'sasl.jaas.config',
      `M required password=a ${PASSWORD};`,
      `Value not specified for key '${PASSWORD}' in JAAS config`,
    ),
  ),
  'a login': capture(login(PASSWORD, `No user alice with ${PASSWORD}`)),
  'a later exchange': capture([
    ...alter('ssl.key.password', PASSWORD, null),
    ...exchange('DeleteTopics', 5, {}, { responses: [{ name: 'a', errorCode: 42, errorMessage: PASSWORD }] }, 2),
  ]),
}

describe.each(Object.entries(CAPTURES))('a secret in an error message: %s', (_, bytes) => {
  it.each([
    'summary',
    'summary -f markdown',
    'summary -f json',
    'frames -f jsonl',
    'frames -f jsonl --filter error',
    'frames -f raw',
    'frames -f pcapng',
    'frames -f pcapng --filter error',
    'frames -f mermaid',
    'decode',
    'decode -f json',
    'decode -f hex',
    'decode -f markdown',
  ])('is masked by %s', async (command) => {
    const { out, notes, status } = await runWith(command.split(' '), bytes)
    expect(status).toBe(0)
    expect(out + notes).not.toContain(PASSWORD.slice(0, 6))
    expect(out.replaceAll(' ', '')).not.toContain(IN_HEX.slice(0, 12))
  })

  it('is shown on request', async () => {
    const { out } = await runWith(['decode', '--show-secrets'], bytes)
    expect(out).toMatch(new RegExp(`ErrorMessage .*${PASSWORD}`))
  })
})

it('keeps the rest of a message that is about no config, also in a saved capture', async () => {
  const bytes = CAPTURES['a login']
  for (const input of [bytes, (await runWith(['frames', '-f', 'pcapng'], bytes)).bytes])
    expect((await runWith(['summary', '-f', 'json'], input)).out).toContain(
      `No user alice with ${'*'.repeat(PASSWORD.length)}`,
    )
})

it('masks a response without its request by its wording', async () => {
  const [, response] = alter('a', 'b', `Invalid value ${PASSWORD} for configuration sasl.jaas.config: no module`)
  const flags = ['--api', 'IncrementalAlterConfigs', '--version', '1', '--side', 'response']
  expect((await runWith(['decode', ...flags], response![1])).out).toMatch(/ErrorMessage .*= •+ /)
})

it.each([
  ['Authentication failed: Invalid username or password', 'user'],
  ['Invalid value 12x for configuration retention.ms', PASSWORD],
  ['Invalid value [hidden] for configuration ssl.key.password', PASSWORD],
])('leaves "%s" readable', async (message, password) => {
  expect((await runWith(['decode'], capture(login(password, message)))).out).toContain(message)
})

it('masks what a broker repeats of a request that was sent', async () => {
  const broker = await startScriptedBroker()
  broker.respond = () => ({ responses: [{ errorCode: 42, errorMessage: `${PASSWORD} is weak` }] })
  const { out, notes } = await runWith(
    ['send', '--broker', broker.address, '--allow-writes'],
    alter('ssl.key.password', PASSWORD, null)[0]![1],
    { stopped: () => new Promise(() => undefined) },
  ).finally(broker.close)
  expect(out).toContain('INVALID_REQUEST')
  expect(notes).toContain('so it is masked too. --show-secrets shows it.')
  expect(out + notes).not.toContain(PASSWORD)
})

it.each([1, 3, 500])('masks each of %i error messages that quote secrets with one start', async (count) => {
  const names = Array.from({ length: count }, (_, i) => ({ resourceType: 4, resourceName: String(i) }))
  const resources = names.map((one, i) => ({ ...one, configs: [{ name: 'ssl.key.password', value: `thistle-${i}x` }] }))
  const responses = names.map((one, i) => ({ ...one, errorCode: 40, errorMessage: `Cannot load thistle-${i}x` }))
  // Another exchange, so that only the secrets themselves say what to mask.
  const later = { responses: [...responses, { resourceName: 'other', errorMessage: 'Cannot load thistle-y' }] }
  const text = [
    encodeFrame({ side: 'request', apiKey: 44, version: 1, header: { correlationId: 1 }, body: { resources } }),
    encodeFrame({ side: 'request', apiKey: 44, version: 1, header: { correlationId: 2 }, body: {} }),
    encodeFrame({ side: 'response', apiKey: 44, version: 1, header: { correlationId: 2 }, body: later }),
  ]
    .map((frame) => Buffer.from(frame).toString('hex'))
    .join('\n')
  expect((await runWith(['decode'], text)).out.match(/thistle-\w+/g)).toEqual(['thistle-y'])
})
