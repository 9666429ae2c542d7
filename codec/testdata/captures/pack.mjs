/**
 * Packs captures into the fixtures beside this file: `node codec/testdata/captures/pack.mjs <captures>`, where `<captures>` has
 * NAME.pcap or NAME.pcapng, and in NAME.frames.jsonl the frames that an independent TCP reassembly found.
 */
// @ts-check
import { createHash } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { listFolder } from '../../../cli/process/folders.ts'

const [folder] = process.argv.slice(2)
if (folder === undefined) {
  console.error('usage: node codec/testdata/captures/pack.mjs <captures>')
  process.exit(1)
}
const here = import.meta.dirname
/** @type {string[]} */
const lines = []
for (const file of listFolder(folder).filter((name) => /\.pcap(ng)?$/.test(name))) {
  writeFileSync(join(here, `${file}.gz`), gzipSync(readFileSync(join(folder, file)), { level: 9 }))
  for (const line of readFileSync(join(folder, file.replace(/\.pcap(ng)?$/, '.frames.jsonl')), 'utf8').split('\n')) {
    if (line === '') continue
    const { hex, ...frame } = JSON.parse(line)
    delete frame.packets
    const hash = createHash('sha256').update(hex).digest('hex').slice(0, 16)
    lines.push(JSON.stringify({ file, ...frame, size: hex.length / 2, hash }))
  }
}
writeFileSync(join(here, 'frames.jsonl.gz'), gzipSync(lines.join('\n'), { level: 9 }))