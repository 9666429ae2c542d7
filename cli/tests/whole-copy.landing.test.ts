/** An unfiltered pcapng copy has the findings of its original. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Summary } from '../../codec/index.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { listFolder } from '../process/folders.ts'
import { runWith } from '../testing/fake-io.ts'

const FOLDER = 'codec/testdata'

async function listFindings(input: Uint8Array): Promise<string[]> {
  const { findings } = JSON.parse((await runWith(['summary', '-f', 'json'], input)).out) as Summary
  return findings.map(({ code, severity, count }) => `${severity} ${code} ${count}`).sort()
}

async function compareWithCopy(file: string): Promise<string[]> {
  const original = readFileSync(`${FOLDER}/${file}`)
  const findings = await listFindings(original)
  const { bytes } = await runWith(['frames', '-f', 'pcapng'], original)
  expect(await listFindings(bytes)).toEqual(findings)
  return findings
}

it.each([
  ['captures/consumer/unreachable-address.pcap.gz', 'unreachable'],
  ['captures/consumer/unreachable-host.pcap.gz', 'unreachable'],
  ['captures/findings/tls-to-plaintext.pcap.gz', 'tls-to-plaintext'],
  ['incidents/certificate-expired.pcap.gz', 'tls-failed'],
  ['incidents/client-certificate-missing.pcap.gz', 'tls-failed'],
  ['incidents/connection-lifetime.pcap.gz', 'no-response'],
  ['incidents/connection-leak.pcap.gz', 'producer-churn'],
])('a copy of %s keeps %s', async (file, code) => {
  expect((await compareWithCopy(file)).join()).toContain(code)
})

it('a copy blames no consumer for the frames that its original had lost', async () => {
  expect((await compareWithCopy('captures/rare-incidents/two-packets-lost.pcap.gz')).join()).not.toContain('skipped')
})

const INCIDENTS = listFolder(`${FOLDER}/incidents`).filter((file) => file.endsWith('.pcap.gz'))

it.each(sweep(INCIDENTS))('a copy of %s has the same findings', async (file) => {
  await compareWithCopy(`incidents/${file}`)
})
