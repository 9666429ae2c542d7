/** No response of Apache Kafka in our recordings is said to break a rule, even if the capture has lost packets. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { listFolder } from '../../../../cli/process/folders.ts'
import {
  checkResponse,
  decodeAs,
  FrameList,
  Inspection,
  type Layout,
  readConversation,
  specOf,
} from '../../../index.ts'
import { sweep } from '../../../testdata/levels.ts'
import { chunksOf } from '../../../testdata/traffic/found-frames.ts'

const FOLDERS = ['incidents', 'logs', ...['findings', 'clients', 'consumer'].map((name) => `captures/${name}`)]
const FILES = [...FOLDERS.map((folder) => `codec/testdata/${folder}`), 'public/captures'].flatMap((folder) =>
  listFolder(folder, { recursive: true })
    .filter((name) => /\.(?:pcap|pcapng|log\.gz)(?:\.gz)?$/.test(name))
    .map((name) => `${folder}/${name}`),
)

const PCAP_MAGIC = 0xa1b2c3d4
const FILE_HEADER_BYTES = 24
const PACKET_HEADER_BYTES = 16

function dropPackets(file: Buffer, isDropped: (index: number) => boolean): Buffer {
  const parts = [file.subarray(0, FILE_HEADER_BYTES)]
  for (let at = FILE_HEADER_BYTES, index = 0; at + PACKET_HEADER_BYTES <= file.length; index++) {
    const packet = file.subarray(at, (at += PACKET_HEADER_BYTES + file.readUInt32LE(at + 8)))
    if (!isDropped(index)) parts.push(packet)
  }
  return Buffer.concat(parts)
}

/** The finding samples a large input, so `checksEach` applies the rules to every exchange as well. */
async function listAlarms(file: Buffer, checksEach = false): Promise<string[]> {
  const list = new FrameList()
  const inspection = new Inspection(list, undefined, undefined, ['response-mismatch'])
  const requests = new Map<number, Layout>()
  const alarms: string[] = []
  await readConversation({ name: 'input', chunks: chunksOf(new Uint8Array(file), 1 << 20) }, list, {
    sink(index, bytes, gaps) {
      inspection.add(index, bytes, gaps)
      if (!checksEach || !list.isComplete(index)) return
      const layout = decodeAs(bytes.slice(), specOf(list, index, bytes))
      const request = requests.get(list.partner(index))
      requests.delete(list.partner(index))
      if (request) alarms.push(...checkResponse(layout, request).map(({ title }) => title))
      else requests.set(index, layout)
    },
  })
  const findings = inspection.findings.report()
  return [...alarms, ...findings.map(({ what }) => what), ...[...inspection.findings.failures.values()].map(String)]
}

it.each(sweep(FILES))('finds no wrong response in %s', async (name) => {
  const file = name.endsWith('.gz') ? gunzipSync(readFileSync(name)) : readFileSync(name)
  expect(await listAlarms(file, true)).toEqual([])
  if (file.readUInt32LE() !== PCAP_MAGIC) return
  expect(await listAlarms(dropPackets(file, (index) => index % 11 === 5)), 'single packets').toEqual([])
  expect(await listAlarms(dropPackets(file, (index) => index % 100 < 30)), 'bursts').toEqual([])
})
