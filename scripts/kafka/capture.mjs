/** Captures loopback traffic with tcpdump. */
// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { CACHE } from './installed.mjs'

/** The packets that match the filter while `run` runs. @param {string} filter @param {() => Promise<unknown>} run */
export async function capture(filter, run) {
  const options = ['-i', 'lo', '-U', '-B', '131072', '--immediate-mode', '-w', '-', filter]
  const tcpdump = spawn('tcpdump', options, { stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(tcpdump, 'close')
  /** @type {Buffer[]} */
  const chunks = []
  tcpdump.stdout.on('data', (chunk) => chunks.push(chunk))
  // tcpdump writes the file header once it is capturing.
  await Promise.race([once(tcpdump.stdout, 'data'), closed])
  if (chunks.length === 0) throw new Error('tcpdump cannot capture; it says why above.')
  try {
    await run()
    // The last packets are still on their way.
    await sleep(500)
  } finally {
    tcpdump.kill('SIGINT')
    await closed
  }
  return Buffer.concat(chunks)
}

/**
 * Captures the ports while `run` runs, and saves the packets with gzip unless they contain a path of this machine.
 * @param {URL} file @param {number[]} ports @param {() => Promise<unknown>} run @returns {Promise<number>} the file's size
 */
export async function captureToFile(file, ports, run) {
  const packets = await capture(ports.map((port) => `tcp port ${port}`).join(' or '), run)
  for (const path of [`${CACHE}/`, `${homedir()}/`, `${tmpdir()}/`])
    if (packets.includes(path)) throw new Error(`The recording contains the path ${path}.`)
  const bytes = gzipSync(packets, { level: 9 })
  writeFileSync(file, bytes)
  return bytes.length
}
