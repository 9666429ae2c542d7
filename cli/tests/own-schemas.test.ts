/** `--schemas` with schemas of requests and responses, and the laws for any such file. */
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { encodeFrame, hexEncode, listApis, getOwnCatalog, type SchemaFile } from '../../codec/index.ts'
import { addTag, anyChangedFile, changedFile, OWN_FRAMES, OWN_SCHEMAS } from '../../codec/testdata/own-schemas.ts'
import { findLeak, MESSAGE_KINDS, plantRecord, RECORD_KINDS, SECRETS } from '../../codec/testdata/planted-secrets.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { runWith } from '../testing/fake-io.ts'
import { requestOf, startScriptedBroker } from '../testing/scripted-broker.ts'
import { folderWith, REAL_FILES } from '../testing/temporary-folder.ts'

const SCHEMAS = ['new-api', 'draft'].flatMap((name) => ['--schemas', `${OWN_SCHEMAS}/${name}`])
const CAPTURE = `${OWN_SCHEMAS}/reserve-seats.pcap`

const run = (...args: string[]) => runWith(args, '', { ...REAL_FILES, stopped: () => new Promise(() => undefined) })

const saved = ({ name, text }: SchemaFile): string => join(folderWith({ [name]: text }), name)

it('decodes and encodes an API of the user’s own, and names the file of each frame', async () => {
  const { out, status, notes } = await run('decode', `${OWN_SCHEMAS}/frames.txt`, '-f', 'json', ...SCHEMAS)
  const { frames } = JSON.parse(out) as { frames: { schemaFile: string; body: object }[] }
  expect([status, getOwnCatalog()]).toEqual([0, undefined])
  expect(frames).toMatchObject([
    { schemaFile: 'new-api/ReserveSeatsRequest.json', body: { coupon: 'vip' } },
    { schemaFile: 'new-api/ReserveSeatsResponse.json', body: { bookingId: 42 } },
    { schemaFile: 'draft/HeartbeatRequest.json', body: { lagMs: 250 } },
    { schemaFile: 'draft/HeartbeatRequest.json', body: { zone: 'eu' } },
  ])
  expect(notes).toContain('draft/HeartbeatRequest.json decides Heartbeat v4-5 requests.')
  const encoded = await run('encode', join(folderWith({ 'a.json': out }), 'a.json'), ...SCHEMAS)
  expect(encoded.out.trim().split('\n')).toEqual(OWN_FRAMES.map((bytes) => hexEncode(bytes)))
})

it.each([
  [['diff', 'Heartbeat', '4', '5'], '+ LagMs is new, int32'],
  [['schema'], 'ReserveSeats'],
  [['schema', 'ReserveSeatsRequest'], 'A discount code.'],
  [['schema', 'HeartbeatRequest', '--version', '3'], '"validVersions": "0-4"'],
  [['frames', CAPTURE], 'Heartbeat v5 (draft/HeartbeatRequest.json)'],
  [['frames', CAPTURE, '--filter', 'Coupon=vip', '-f', 'jsonl'], '"schemaFile":"new-api/ReserveSeatsResponse.json"'],
  [['summary', CAPTURE], 'No findings'],
  [['versions', CAPTURE], 'ReserveSeats v1 (supported: none)'],
  [['picture', `${OWN_SCHEMAS}/frames.txt`, '--frame', '1'], 'ReserveSeatsRequest.json'],
])('%j has the user’s schemas', async (args, text) => {
  expect(await run(...args, ...SCHEMAS)).toMatchObject({ status: 0, out: expect.stringContaining(text) as string })
})

it('says which fields are not masked', async () => {
  const notesWith = async (...schemas: string[]) => (await run('diff', 'Heartbeat', '4', '5', ...schemas)).notes
  expect(await notesWith(...SCHEMAS)).toContain('The fields of ReserveSeats are never masked')
  expect(await notesWith('--schemas', `${OWN_SCHEMAS}/draft`)).toMatch(/never masked.*: Heartbeat.Zone.\s*$/)
  expect(await notesWith('--schemas', saved(changedFile('HeartbeatRequest', addTag)))).not.toContain('masked')
})

it('blames nobody for frames that fit only Kafka’s schema', async () => {
  const { out: schema } = await run('schema', 'ApiVersionsResponse')
  const file = saved({ name: 'wide.json', text: schema.replace('"int16"', '"int64"') })
  const { out } = await run('summary', 'public/captures/samples/first-steps.pcap', '--schemas', file)
  expect(out.replaceAll(/\s+/g, ' ')).toContain("fits Kafka's schema, but not your schema wide.json")
  expect(out).not.toMatch(/upgrade the|a malformed/)
})

it('goes on beside bad files with status 1, and stops if there is no other', async () => {
  const bad = ['--schemas', `${OWN_SCHEMAS}/bad`]
  const { out, notes, status } = await run('diff', 'Heartbeat', '4', '5', ...bad, ...SCHEMAS)
  expect([status, notes.match(/^bad\//gm)?.length, out]).toEqual([1, 4, expect.stringContaining('LagMs')])
  expect(await run('diff', 'Heartbeat', '3', '4', ...bad)).toMatchObject({ status: 1, out: '' })
})

it('sends such a request only as a write', async () => {
  const broker = await startScriptedBroker()
  onTestFinished(broker.close)
  const request = join(folderWith({ 'a.bin': requestOf('ListGroups', 3) }), 'a.bin')
  const args = [
    'send',
    '--broker',
    broker.address,
    request,
    '--schemas',
    saved(changedFile('ListGroupsRequest', addTag)),
  ]
  expect((await run(...args)).notes).toMatch(/Nothing was sent.*ListGroupsRequest.json/)
  expect(broker.received).toEqual([])
  expect((await run(...args, '--allow-writes')).status).toBe(0)
  expect(broker.received).toHaveLength(1)
})

const inEnvelope = (request: Uint8Array): Uint8Array =>
  encodeFrame({ side: 'request', apiKey: 58, version: 0, body: { requestData: request.subarray(4) } })

const planted = fc.tuple(
  SECRETS,
  fc.constantFrom(...Object.keys(MESSAGE_KINDS), ...Object.keys(RECORD_KINDS)),
  fc.constantFrom('Produce', 'Fetch' as const),
  fc.constantFrom(0, 1),
  fc.constantFrom(1, 3, 500),
)

it('shows no secret of Kafka’s APIs, with any file', { tags: 'landing' }, async () => {
  const withFile = planted.chain(([secret, kind, api, variant, count]) => {
    const [frame] = MESSAGE_KINDS[kind]?.(secret).frames ?? []
    const { request, response } = listApis().find(({ apiKey, name }) => (frame ? apiKey === frame[5] : name === api))!
    const ofRecords = api === 'Fetch' ? response : request
    const messages = frame ? [request, request, response, 'EnvelopeRequest'] : [ofRecords]
    return anyChangedFile(messages).map((file) => ({ secret, kind, api, variant, count, file }))
  })
  await fc.assert(
    fc.property(withFile, async ({ secret, kind, api, variant, count, file }) => {
      const { frames } =
        MESSAGE_KINDS[kind]?.(secret) ?? (await plantRecord(api, RECORD_KINDS[kind]!(secret), variant, count))
      const sent = kind in MESSAGE_KINDS && variant === 1 ? [inEnvelope(frames[0]!)] : frames
      const folder = folderWith({ 'in.hex': sent.map((bytes) => hexEncode(bytes)).join('\n'), [file.name]: file.text })
      for (const command of ['decode', 'decode -f json', 'frames -f jsonl', 'records', 'records -f jsonl', 'summary']) {
        const { out, notes } = await run(
          ...command.split(' '),
          join(folder, 'in.hex'),
          '--schemas',
          join(folder, file.name),
        )
        expect(findLeak(out + notes, secret), command).toBeUndefined()
      }
    }),
    { numRuns: sweep(240) },
  )
})

it('reads real traffic to its end, with any file', { tags: 'landing' }, async () => {
  const apis = ['ApiVersions', 'Metadata', 'Produce', 'Fetch', 'FindCoordinator', 'JoinGroup', 'SyncGroup', 'Heartbeat']
  const more = ['OffsetFetch', 'OffsetCommit', 'ListOffsets', 'InitProducerId', 'LeaveGroup']
  const messages = [...apis, ...more].flatMap((name) => [`${name}Request`, `${name}Response`])
  await fc.assert(
    fc.property(anyChangedFile(messages), fc.constantFrom('summary', 'records', 'frames'), async (file, command) => {
      const args = [command, 'public/captures/samples/first-steps.pcap', '--schemas', saved(file)]
      const { out, notes } = await run(...args)
      expect(out + notes).not.toMatch(/undefined|NaN/)
    }),
    { numRuns: sweep(240) },
  )
})
