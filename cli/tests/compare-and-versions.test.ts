import { describe, expect, it } from 'vitest'
import { encodeFrame, frameLine, hexEncode, listReleases, type Release, versionsOf } from '../../codec/index.ts'
import { largeFetch, largeMetadata } from '../../codec/testdata/large-frames.ts'
import { runWith } from '../testing/fake-io.ts'
import { Readable } from 'node:stream'

describe('compare', () => {
  const request = (acks: number, correlationId = 1) =>
    hexEncode(
      encodeFrame({
        side: 'request',
        apiKey: 0,
        version: 9,
        header: { correlationId, clientId: 'shop' },
        body: { acks },
      }),
    )
  const compare = (a: string, b: string, ...options: string[]) =>
    runWith(['compare', 'a', 'b', ...options], '', {
      chunks: (name) => Readable.from([Buffer.from(name === 'a' ? a : b)]),
    })

  it('lists the real difference first', async () => {
    const { out, status } = await compare(request(1), request(-1, 2), '-f', 'json')
    expect(status).toBe(1)
    expect(JSON.parse(out)).toEqual({
      version: 1,
      departure: null,
      differences: [
        { path: 'body.Acks', kind: 'changed', a: 1, b: -1, incidental: false },
        { path: 'header.correlationId', kind: 'changed', a: 1, b: 2, incidental: true },
      ],
    })
    expect((await compare(request(1), request(-1, 2))).out).toContain(
      'body.Acks: 1 (leader only) -> -1 (all in-sync replicas)\n1 incidental difference',
    )
  })

  it('names the owner and the meaning of every difference, but only in text', async () => {
    const metadata = (leaderId: number) => {
      const partitions = Array.from({ length: 600 }, (_, i) => ({ partitionIndex: 100 + i, leaderId }))
      const body = { topics: [{ name: 'sales', partitions }] }
      return hexEncode(encodeFrame({ side: 'response', apiKey: 3, version: 12, body }))
    }
    const inputs = [metadata(1), metadata(-1), '--api', 'Metadata', '--version', '12', '--side', 'response'] as const
    expect((await compare(...inputs)).out).toContain(
      'body.Topics[0].Partitions[599].LeaderId (sales-699): 1 -> -1 (no leader known)',
    )
    expect((await compare(...inputs, '-f', 'json')).out).not.toContain('sales')
  })

  it('names an added or removed element by the frame that has it', async () => {
    const added = await compare(hexEncode(largeMetadata(2)), hexEncode(largeMetadata(3)))
    expect(added.out).toContain('added      body.Topics[2] (payments.t2): ')
    const removed = await compare(hexEncode(await largeFetch(3)), hexEncode(await largeFetch(2)))
    expect(removed.out).toContain('removed    body.Responses[0].Partitions[2] (orders-102): ')
  })

  it('names no owner by a masked field', async () => {
    // As after a wrong length, the name runs into the fields behind it.
    const credentials = (iterations: number) => {
      const body = { upsertions: [{ name: 'app\x01hunter2', mechanism: 1, iterations }] }
      return hexEncode(encodeFrame({ side: 'request', apiKey: 51, version: 0, body }))
    }
    const { out } = await compare(credentials(4096), credentials(8192))
    expect(out).toContain('body.Upsertions[0].Iterations (Mechanism 1): 4096 -> 8192')
    expect(out).not.toContain('hunter2')
  })

  it('says when a request overrules --version or --api', async () => {
    const notesFor = async (...options: string[]) => (await compare(request(1), request(1), ...options)).notes
    expect(await notesFor('--version', '4')).toMatch(/b: .*names version 9, but 4 was selected/)
    expect(await notesFor('--api', 'Fetch', '--side', 'request')).toMatch(/a: .*was selected/)
    expect(await notesFor('--api', 'Produce', '--version', '9')).toBe('')
  })

  it.each([
    ['0008', /^Cause in B: /m],
    ['0020', /^In B: Possible cause: /m],
  ])('labels the cause of the wrong length %s by how sure it is', async (length, label) => {
    const heartbeat = (groupLength: string) =>
      `00000021 000c0000 00000001 000163 ${groupLength} 6f7264657273 00000007 0008 6d656d6265722d31`
    expect((await compare(heartbeat('0006'), heartbeat(length))).out).toMatch(label)
  })

  it('shows where two long values differ', async () => {
    const heartbeat = (end: string) =>
      hexEncode(encodeFrame({ side: 'request', apiKey: 12, version: 0, body: { groupId: 'x'.repeat(300) + end } }))
    expect((await compare(heartbeat('one'), heartbeat('two'))).out).toMatch(/GroupId: …x+one" -> …x+two"/)
  })

  it('gives an added Protobuf field without its tag', async () => {
    const { out } = await compare(
      '0000000007 00 0801',
      '0000000007 00 0801 1005',
      '--layout',
      'reading:record-value',
      '-f',
      'json',
    )
    expect(JSON.parse(out)).toMatchObject({ differences: [{ kind: 'added', b: 5 }] })
  })

  it.each([
    [0, request(1), []],
    [1, request(1, 2), []],
    [0, request(1, 2), ['--incidental', 'ignore']],
    [0, `${request(0)}\n${request(1)}`, ['--frame-b', '2']],
    [1, `00000017${request(1).slice(8, -2)}`, ['--incidental', 'ignore']],
    [2, '', []],
    [2, 'no bytes in this text', []],
  ])('exits with %i for "%s" %j', async (status, b, options) => {
    expect((await compare(request(1), b, ...options)).status).toBe(status)
  })
})

describe('versions', () => {
  const join = (clientId: string, version: number) => {
    const spec = { side: 'request', apiKey: 11, version } as const
    return `${frameLine({ ...spec, bytes: encodeFrame({ ...spec, header: { clientId }, body: {} }) })}\n`
  }

  type Listed = Release['apis'][number] & { readonly versions: readonly { readonly version: number }[] }
  const versionsIn = async (release: string) =>
    JSON.parse((await runWith(['versions', '--release', release, '-f', 'json'])).out) as Record<
      'apis' | 'unstable',
      Listed[]
    >

  it('takes a release with a leading v', async () => {
    expect((await runWith(['versions', '--release', 'v4.0.0'])).out).toMatch(/^Kafka 4\.0\.0\n/)
  })

  it.each([
    ['4.0.0', [{ id: 'old', refused: [{ apiName: 'JoinGroup', version: 1, minVersion: 2, requests: 1 }] }]],
    ['4.0.1', []],
  ])('lists the clients that %s refuses', async (release, clients) => {
    const { out } = await runWith(
      ['versions', '--release', release, '-f', 'json', '-'],
      join('old', 1) + join('new', 5),
    )
    expect(JSON.parse(out)).toMatchObject({ release, clients })
  })

  it('says in JSON which versions are flexible, and which headers they have', async () => {
    const { apis } = await versionsIn('3.9')
    const at = (name: string, version: number) =>
      Object.values(apis.find(({ apiName }) => apiName === name)!.versions[version]!)
    expect(apis[0]).toMatchObject({ apiKey: 0, apiName: 'Produce', minVersion: 0, maxVersion: 11 })
    expect(apis[0]!.versions[8]).toEqual({
      version: 8,
      flexible: false,
      requestHeaderVersion: 1,
      responseHeaderVersion: 0,
    })
    expect(at('Produce', 9)).toEqual([9, true, 2, 1])
    expect(at('ApiVersions', 3)).toEqual([3, true, 2, 0])
    expect(at('SaslHandshake', 1)).toEqual([1, false, 1, 0])
    expect(at('ControlledShutdown', 0)).toEqual([0, false, 0, 0])
  })

  it.each(listReleases().map(({ release }) => release))('lists exactly the versions of %s', async (release) => {
    const { apis, unstable } = await versionsIn(release)
    for (const { minVersion: lo, maxVersion: hi, versions } of [...apis, ...unstable])
      expect(versions.map(({ version }) => version)).toEqual(versionsOf({ lo, hi }))
  })

  it('prints a release, and refuses an unknown one', async () => {
    expect((await runWith(['versions', '--release', '4.0.0'])).out).toMatch(/11 JoinGroup +2-9/)
    expect(await runWith(['versions', '--release', '9.9'])).toMatchObject({ status: 2, out: '' })
  })
})
