/**
 * `npm run kafka:tls` records the Java client and the real broker over mutual TLS, with the key log of each, in
 * codec/testdata/captures/tls/. It needs Maven, tcpdump and the right to capture packets.
 */
// @ts-check
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { freePorts, startKafka } from './brokers.mjs'
import { capture } from './capture.mjs'
import { CACHE, javaArguments } from './installed.mjs'

const SUITES = [
  'TLS_AES_128_GCM_SHA256',
  'TLS_AES_256_GCM_SHA384',
  'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256',
  'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384',
  'TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256',
]
const PASSWORD = 'throwaway'
const run = promisify(execFile)
const folder = mkdtempSync(join(tmpdir(), 'wirescope-tls-'))
const keystore = join(folder, 'keystore.p12')

/** @param {string} log */
const agent = (log) => `-javaagent:${join(CACHE, 'extract-tls-secrets-4.0.0.jar')}=${join(folder, log)}`
/** @param {string} name @param {Buffer} bytes */
const save = (name, bytes) =>
  writeFileSync(new URL(`../../codec/testdata/captures/tls/${name}.gz`, import.meta.url), gzipSync(bytes, { level: 9 }))

await run('mvn', ['dependency:copy', '-Dartifact=name.neykov:extract-tls-secrets:4.0.0', `-DoutputDirectory=${CACHE}`])
const certificate = '-genkeypair -keyalg EC -groupname secp384r1 -dname CN=localhost -ext san=ip:127.0.0.1'
await run('keytool', [...certificate.split(' '), '-keystore', keystore, '-storepass', PASSWORD])
const [port] = await freePorts(1)
const kafka = await startKafka({
  // Clients send no key share for this group, so the broker responds with a HelloRetryRequest.
  javaOptions: [agent('java-broker.keylog'), '-Djdk.tls.namedGroups=secp384r1'],
  moreListeners: [`SSL://127.0.0.1:${port}`],
  settings: {
    'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL',
    'ssl.client.auth': 'requested',
    'ssl.keystore.location': keystore,
    'ssl.keystore.password': PASSWORD,
    'ssl.truststore.location': keystore,
    'ssl.truststore.password': PASSWORD,
  },
})
try {
  const client = javaArguments('TlsClient.java', [agent('java-client.keylog')])
  const produce = () => run('java', [...client, `127.0.0.1:${port}`, keystore, PASSWORD, SUITES.join()])
  save('java.pcap', await capture(`tcp port ${port}`, produce))
  for (const log of ['java-client.keylog', 'java-broker.keylog']) save(log, readFileSync(join(folder, log)))
} finally {
  await kafka.stop()
  rmSync(folder, { recursive: true })
}
