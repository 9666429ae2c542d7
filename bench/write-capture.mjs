/** Makes a large capture out of a small one, for measurements. */
// @ts-check
import { closeSync, openSync, readFileSync, writeSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const SOURCE = new URL('../codec/testdata/captures/java-client.pcap.gz', import.meta.url)
/** How many copies of the traffic run at the same time. */
const LANES = 16

/** Repeats the packets of a capture with other clients and times. @param {string} name @param {number} size */
export function writeCapture(name, size) {
  const input = gunzipSync(readFileSync(SOURCE))
  /** @type {Buffer[]} */
  const packets = []
  for (let at = 24; at < input.length; at += packets.at(-1).length)
    packets.push(input.subarray(at, at + 16 + input.readUInt32LE(at + 8)))
  const output = openSync(name, 'w')
  let written = writeSync(output, input, 0, 24)
  for (let copy = 0; written < size; copy += LANES) {
    const round = packets.flatMap((packet) =>
      Array.from({ length: LANES }, (_, lane) => {
        const own = Buffer.from(packet)
        own.writeUInt32LE(packet.readUInt32LE(0) + (copy / LANES) * 8)
        const ports = 16 + 14 + 20
        // The address of the client, which has the higher port.
        own.writeUInt32BE(0x0a000000 + copy + lane, own.readUInt16BE(ports) < 10_000 ? ports - 4 : ports - 8)
        return own
      }),
    )
    written += writeSync(output, Buffer.concat(round))
  }
  closeSync(output)
}
