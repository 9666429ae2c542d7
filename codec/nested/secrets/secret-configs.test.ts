import { expect, it } from 'vitest'
import { BROKER_CONFIGS } from '../../catalog/settings/broker-configs.ts'
import { decodeFrame } from '../../frame/decode.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { maskSecrets, secrecyOf, secretsIn } from '../../layout/secrets.ts'
import { alterBroker, findLeak } from '../../testdata/planted-secrets.ts'
import { KnownSecrets, toMark } from './echoed-secrets.ts'

const judge = (name: string, value: string, type = 4) =>
  secrecyOf(secretsIn(decodeFrame(alterBroker(name, value, type)[0]!)))

it('masks each password of a broker, and shows its other configs unless their names say otherwise', () => {
  for (const [type, names] of Object.entries(BROKER_CONFIGS))
    for (const name of names)
      for (const prefix of ['', 'listener.name.internal.'])
        expect(judge(prefix + name, 'text'), name).toBe(type === 'password' ? 'secret' : undefined)
})

it.each<readonly [string, string, string | undefined]>([
  ['plugin.uri', 'text', 'unvetted'],
  ['listener.name.a.plugin.uri', 'text', 'unvetted'],
  ['plugin.size', '12x', 'unvetted'],
  ['plugin.password', '1234', 'secret'],
  ['listener.name.a.plain.sasl.server.callback.handler.class', 'a.B', undefined],
  ...['', '-12', '0.75', 'TRUE'].map((value) => ['plugin.uri', value, undefined] as const),
])('judges %s=%s as %s', (name, value, secrecy) => expect(judge(name, value)).toBe(secrecy))

it.each([2, 8, 16, 32])('goes only by the name for the resource type %i', (type) => {
  expect([judge('plugin.uri', 'text', type), judge('plugin.token', 'text', type)]).toEqual([undefined, 'secret'])
})

it.each([
  [33, 0],
  [33, 2],
  [44, 0],
  [44, 1],
])('masks a value that a client id takes in, for the API %i v%i', (apiKey, version) => {
  const secret = 'QzXgWvJqZxGjQwXz'
  const body = { resources: [{ resourceType: 4, resourceName: '1', configs: [{ name: 'plugin.uri', value: secret }] }] }
  const frame = encodeFrame({ side: 'request', apiKey, version, header: { clientId: 'app' }, body })
  for (let length = 0; length < 256; length++)
    expect(findLeak(maskSecrets(decodeFrame(frame.with(13, length))), secret), `length ${length}`).toBeUndefined()
  expect(Buffer.from(maskSecrets(decodeFrame(frame.subarray(0, -4)))).includes('app')).toBe(true)
})

it.each([
  [false, 0],
  [true, 2],
])('believes a broker that says IsSensitive=%s, also for synonyms', (isSensitive, count) => {
  const config = { name: 'plugin.uri', value: 'text' }
  const body = { results: [{ resourceType: 4, configs: [{ ...config, isSensitive, synonyms: [config] }] }] }
  const spec = { side: 'response', apiKey: 32, version: 4 } as const
  expect(secretsIn(decodeFrame(encodeFrame({ ...spec, body }), spec))).toHaveLength(count)
})

it.each([1, 3, 500])('masks the error messages of only those of %i resources that had a masked value', (count) => {
  const names = ['ssl.key.password', 'plugin.uri', 'log.dirs']
  const resources = Array.from({ length: count }, (_, i) => ({ resourceType: 4, resourceName: String(i) }))
  const spec = { apiKey: 44, version: 1 }
  const request = (list: readonly string[]) => {
    const body = {
      resources: resources.map((one, i) => ({ ...one, configs: [{ name: list[i % 3]!, value: 'text' }] })),
    }
    return decodeFrame(encodeFrame({ ...spec, side: 'request', body }))
  }
  const body = { responses: resources.map((one) => ({ ...one, errorCode: 42, errorMessage: 'Bad value' })) }
  const response = decodeFrame(encodeFrame({ ...spec, side: 'response', body }), { ...spec, side: 'response' })
  const known = new KnownSecrets()
  known.learn(request(names), 'a')
  known.learn(request(['log.dirs', 'log.dirs', 'log.dirs']), 'b')
  expect(known.findEchoes(response, 'b')).toEqual([])
  expect(known.findEchoes(response, 'a').map(toMark)).toEqual(
    resources.flatMap((_, i) =>
      i % 3 === 2 ? [] : [[`body.Responses[${i}].ErrorMessage`, ['secret', 'unvetted'][i % 3]]],
    ),
  )
})
