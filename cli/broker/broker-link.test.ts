import { TLSSocket } from 'node:tls'
import { expect, it, onTestFinished } from 'vitest'
import { parseBrokerAddress } from './broker-address.ts'
import { connectTo } from './broker-link.ts'
import { startServer } from '../testing/fake-broker.ts'
import { TEST_CERTIFICATE, TEST_KEY } from '../testing/test-certificate.ts'

/** With TEST_KEY, for 192.0.2.7 and 2001:db8::7. Nothing connects to these addresses. */
const ADDRESS_CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBqDCCAU6gAwIBAgIUQBDlzRbpzrJCUT7rnE/OxT28nIEwCgYIKoZIzj0EAwIw
FzEVMBMGA1UEAwwMYWRkcmVzcy50ZXN0MCAXDTI2MTIyNjA2MDM0N1oYDzIxMjYx
MjAyMDYwMzQ3WjAXMRUwEwYDVQQDDAxhZGRyZXNzLnRlc3QwWTATBgcqhkjOPQIB
BggqhkjOPQMBBwNCAAR5emr4btNAJK0J/BuWZ92SE85uNdKkd9D63bYIIzhe75r5
ZV5wLLWcaDby0m8AZz9sQOIQV4xz56ndMqj+l/SFo3YwdDAdBgNVHQ4EFgQUiIXb
9C4ApCs6MjMso7rr03fSFhIwHwYDVR0jBBgwFoAUiIXb9C4ApCs6MjMso7rr03fS
FhIwDwYDVR0TAQH/BAUwAwEB/zAhBgNVHREEGjAYhwTAAAIHhxAgAQ24AAAAAAAA
AAAAAAAHMAoGCCqGSM49BAMCA0gAMEUCIQCVYOQD5yoKP0ciWBOVianud1wpVLnw
WzMWAxf13xaV3wIgVP+khi3KsBV2yKf+LBnSTwadU9ug/PVC0gNJr0UuTog=
-----END CERTIFICATE-----`

/** Resolves to the name that a server on loopback got as SNI. */
async function connect(cert: string, servername: string): Promise<string> {
  const server = await startServer((socket) => socket.end(String(socket instanceof TLSSocket && socket.servername)), {
    key: TEST_KEY,
    cert,
  })
  onTestFinished(server.close)
  const socket = await connectTo(server.address, { ca: cert, servername }, (opened) =>
    onTestFinished(() => void opened.destroy()),
  )
  return (await socket.toArray()).join('')
}

it('sends a host name as SNI', async () => expect(await connect(TEST_CERTIFICATE, 'broker.test')).toBe('broker.test'))

it.each(['192.0.2.7', '2001:db8::7', '[2001:db8::7]'])('verifies the address %s, and sends no SNI', async (name) =>
  expect(await connect(ADDRESS_CERTIFICATE, name)).toBe('false'),
)

it('refuses a certificate for another address', () =>
  expect(connect(ADDRESS_CERTIFICATE, '192.0.2.8')).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' }))

it.each([
  ['SASL_SSL://kafka-1:9092', 'kafka-1'],
  [' my-listener.1://[::1]:9092', '::1'],
])('skips the listener name of %s', (text, host) => expect(parseBrokerAddress(text)).toEqual({ host, port: 9092 }))
