/** Part of `npm run kafka:logs`: saves the request log and a capture of one healthy run, for each of two releases. */
// @ts-check
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { captureToFile } from './capture.mjs'
import { javaArguments } from './installed.mjs'
import { logRequests } from './request-log.mjs'

const TARGET = new URL('../../codec/testdata/logs/pairs/', import.meta.url)
/** 3.4.1 logs the former names of several fields, and does not know the first request of our Java client. */
const RELEASES = ['3.4.1', '4.4.0']
const JAVA_SESSIONS = ['produce', 'group-classic', 'transaction']

/** @param {string} command @param {string[]} options @param {string} [input] */
function run(command, options, input) {
  const running = promisify(execFile)(command, options)
  running.child.stdin?.end(input)
  return running
}

/** @param {string} broker */
async function runClients(broker) {
  for (const session of JAVA_SESSIONS) await run('java', [...javaArguments('Clients.java'), broker, session])
  const kcat = ['-b', broker, '-t', 'codecs']
  await run('kcat', [...kcat, '-P', '-X', 'acks=0', '-X', 'client.id=metrics'], 'unacknowledged\n')
  await run('kcat', [...kcat, '-C', '-e', '-o', 'end', '-X', 'client.id=idle'])
  await run('kcat', [...kcat, '-C', '-e', '-X', 'client.id=export'])
}

for (const release of RELEASES) {
  const capture = new URL(`${release}.pcap.gz`, TARGET)
  const log = await logRequests(
    (broker) => captureToFile(capture, [Number(broker.split(':')[1])], () => runClients(broker)),
    release,
  )
  writeFileSync(new URL(`${release}.log.gz`, TARGET), gzipSync(log, { level: 9 }))
}
