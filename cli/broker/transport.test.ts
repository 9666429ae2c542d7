/** No test here connects or looks up a name: options are only read, and connections are doubles. */
import { Readable } from 'node:stream'
import { describe, expect, it, vi } from 'vitest'
import { API } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { forwardOptions } from '../tap/tap-options.ts'
import { readBrokerOptions } from './broker-options.ts'
import { ClusterClient, type ClusterOptions } from './cluster-client.ts'
import { BrokerConnection } from './connection.ts'
import { decideTransport, findLoginRefusal } from './transport.ts'

const PLAIN = { mechanism: 'PLAIN', username: 'app', password: 'made-up' } as const
const ENV = { WIRESCOPE_SASL_MECHANISM: 'PLAIN', WIRESCOPE_SASL_USERNAME: 'app', WIRESCOPE_SASL_PASSWORD: 'made-up' }

const ioWith = (config = ''): Io =>
  ({ chunks: () => Readable.from([Buffer.from(config)]), env: ENV, note: () => undefined }) as unknown as Io

const readOptions = (broker: string, config?: string, tls?: true) =>
  readBrokerOptions({ values: { broker, tls, 'command-config': config && 'config' }, positionals: [] }, ioWith(config))

describe('the transport', () => {
  const LISTENERS = ['', 'PLAINTEXT://', 'SASL_PLAINTEXT://', 'INTERNAL://', 'SSL://', 'SASL_SSL://', ' sasl_ssl://']
  const PROTOCOLS = [undefined, 'PLAINTEXT', 'SASL_PLAINTEXT', 'SSL', 'SASL_SSL']

  it('has TLS if any source asks for it, and refuses only an address that contradicts the file', () => {
    for (const listener of LISTENERS)
      for (const protocol of PROTOCOLS)
        for (const flags of [undefined, {}]) {
          const file = { name: 'config', protocol, hasTlsSettings: false }
          const decide = () => decideTransport({ addresses: ['a.test:1', `${listener}b.test:1`], flags, file })
          const isAsked = /ssl/i.test(listener)
          if (isAsked && !flags && protocol?.endsWith('PLAINTEXT'))
            expect(decide).toThrow('asks for TLS, but config has')
          else expect(decide().tls !== undefined).toBe(isAsked || flags !== undefined || /SSL/.test(protocol ?? ''))
        }
  })

  it.each(LISTENERS)('is the same for send, serve and tap with "%s"', async (listener) => {
    const address = `${listener}127.0.0.1:1`
    const expected = /ssl/i.test(listener) ? {} : undefined
    expect((await readOptions(address)).tls).toEqual(expected)
    expect((await forwardOptions({ values: {}, positionals: [address] }, ioWith())).tls).toEqual(expected)
  })

  it('has the TLS of an address beside a file without a protocol', async () => {
    expect((await readOptions('SASL_SSL://broker.test:1', 'sasl.mechanism=PLAIN')).tls).toBeDefined()
  })
})

describe('a PLAIN login without TLS', () => {
  const refusalFor = (host: string) => findLoginRefusal({ host, port: 1 }, { credentials: PLAIN })

  it.each(['localhost', 'LOCALHOST', '127.0.0.1', '127.9.8.7', '::1', '0:0:0:0:0:0:0:1', '::ffff:127.0.0.1'])(
    'may go to %s',
    (host) => expect(refusalFor(host)).toBeUndefined(),
  )

  it.each(['broker.test', '192.0.2.1', '2001:db8::1', '127.0.0.1.test', 'localhost.test', '127.0.0.256', '0.0.0.0'])(
    'may not go to %s',
    (host) => expect(refusalFor(host)).toMatch(/--tls.*SASL_PLAINTEXT:\/\//),
  )

  it('is refused while the options are read, unless the address or the file asks for it', async () => {
    for (const address of ['broker.test:1', 'PLAINTEXT://broker.test:1', 'broker.test:1,SASL_PLAINTEXT://other.test:1'])
      await expect(readOptions(address)).rejects.toThrow('would send the password to broker.test:1')
    const allowed = [
      await readOptions('SASL_PLAINTEXT://broker.test:1'),
      await readOptions('broker.test:1', 'security.protocol=sasl_plaintext'),
      await readOptions('broker.test:1', undefined, true),
    ]
    expect(allowed.map(({ credentials }) => credentials)).toEqual([PLAIN, PLAIN, PLAIN])
  })

  it('leaves SCRAM alone', () => {
    const credentials = { ...PLAIN, mechanism: 'SCRAM-SHA-256' } as const
    expect(findLoginRefusal({ host: 'broker.test', port: 1 }, { credentials })).toBeUndefined()
  })

  async function connectToNode(options: Partial<ClusterOptions>) {
    const metadata = { brokers: [{ nodeId: 2, host: 'broker.test', port: 1 }] }
    const call = (apiKey: number) =>
      Promise.resolve(apiKey === API.Metadata ? metadata : { errorCode: 0, authBytes: [] })
    const open = vi.spyOn(BrokerConnection, 'open').mockResolvedValue({ call, close: () => undefined } as never)
    open.mockClear()
    const broker = { host: '127.0.0.1', port: 1 }
    const client = new ClusterClient({ broker, credentials: PLAIN, timeoutMs: 1, ...options })
    const error = await client.connect(2, new AbortController().signal).then(() => undefined, String)
    return { error, hosts: open.mock.calls.map(([{ host }]) => host) }
  }

  it('is refused before a connection to a node from Metadata', async () => {
    const refusal: unknown = expect.stringContaining('to broker.test:1 unencrypted')
    expect(await connectToNode({})).toEqual({ error: refusal, hosts: ['127.0.0.1'] })
    for (const options of [{ allowsCleartextLogin: true }, { tls: {} }])
      expect(await connectToNode(options)).toEqual({ error: undefined, hosts: ['127.0.0.1', 'broker.test'] })
  })
})
