/** Parses the records of `kafka-dump-log --print-data-log`. Key and payload are not quoted, so their sizes say where they end. */
import type { PrintedRecord } from '../model/printed-record.ts'
import { SourceText } from '../model/source-text.ts'
import { findSizedEnd } from '../printed/java-record.ts'
import { createLeaf, type Literal, type LiteralMember, matchAt } from '../strings/literal.ts'

/** A record, or the path of the file that follows, in which the folder names topic and partition. */
const START = /\boffset: \d+ (?=(?:position|isValid|CreateTime|LogAppendTime|NoTimestampType): )|^Dumping .*/gm
const FILE_LINE = /^Dumping .*/gm
const FIELD = /(?!key:|payload:)(\w{1,30}): (\[[^\]\n]*\]|\S+) ?/y
const FOLDER = /([\w.-]+)-(\d+)[\\/]\d{20}\.log/d
/** What can follow a payload. */
const NEXT_ENTRY = /\r?\n(?:\| |baseOffset: |offset: |Dumping |Found \d|Non-consecutive |\s*(?:\n|$))|$/g

/** By lower-case name: releases differ in that. */
const NAMES: Readonly<Record<string, string>> = {
  createtime: 'timestamp',
  logappendtime: 'timestamp',
  keysize: 'serialized_key_size',
  valuesize: 'serialized_value_size',
  payloadsize: 'serialized_value_size',
}

/** None if the dump was made without `--print-data-log`. Transaction markers are left out. */
export function parseDumpLog({ text }: SourceText): Literal[] {
  if (!/ (?:value[sS]|payloads)ize: -?\d/.test(text)) return []
  const records: Literal[] = []
  let folder: LiteralMember[] = []
  START.lastIndex = 0
  for (let start; (start = START.exec(text));) {
    if (start[0].startsWith('Dumping')) {
      folder = parseFolder(start[0], start.index)
      continue
    }
    const record = parseRecord(text, start.index, folder)
    if (!record) continue
    records.push(record)
    START.lastIndex = record.end
  }
  return records.some(({ members }) => members.some(({ value }) => value.kind === 'printed')) ? records : []
}

export type DumpedPartition = Pick<PrintedRecord, 'topic' | 'partition'>

/** How many records come before the first file's name, and the partition of the last file. Undefined if no file is named. */
export function findDumpedFiles(text: string): { recordsBefore: number; last: DumpedPartition } | undefined {
  const lines = [...text.matchAll(FILE_LINE)]
  if (lines.length === 0) return undefined
  const before = parseDumpLog(new SourceText(text.slice(0, lines[0]!.index)))
  const [, topic = null, partition] = FOLDER.exec(lines.at(-1)![0]) ?? []
  return {
    recordsBefore: before.filter(({ isBroken }) => isBroken !== true).length,
    last: { topic, partition: partition === undefined ? null : Number(partition) },
  }
}

function parseFolder(line: string, at: number): LiteralMember[] {
  const [, ...ranges] = FOLDER.exec(line)?.indices ?? []
  return ranges.map((range, i) => ({
    name: i === 0 ? 'topic' : 'partition',
    value: createLeaf('word', at + range![0], at + range![1]),
  }))
}

function parseRecord(text: string, start: number, folder: readonly LiteralMember[]): Literal | undefined {
  const members = [...folder]
  const printed = new Map<string, string>()
  let at = start
  for (let field; (field = matchAt(FIELD, text, at)); at += field[0].length) {
    const [name, value] = [field[1]!.toLowerCase(), field[2]!]
    const valueStart = at + name.length + 2
    printed.set(NAMES[name] ?? name, value)
    members.push({ name: NAMES[name] ?? name, value: createLeaf('word', valueStart, valueStart + value.length) })
  }
  const [keySize, valueSize] = [printed.get('serialized_key_size'), printed.get('serialized_value_size')].map(Number)
  if (Number.isNaN(valueSize) || printed.has('endtxnmarker') || printed.has('controltype')) return undefined
  const key = matchAt(/key: ?/y, text, at)?.[0]
  if (key !== undefined) {
    const end = findEnd(text, at + key.length, keySize!, valueSize === -1 ? '' : ' payload:')
    members.push({ name: 'key', value: createLeaf('printed', at + key.length, end) })
    at = end
  }
  const payload = matchAt(/ ?payload: ?/y, text, at)?.[0]
  if (payload !== undefined) {
    const end = findEnd(text, at + payload.length, valueSize!, '')
    members.push({ name: 'value', value: createLeaf('printed', at + payload.length, end) })
    at = end
  }
  const isBroken = (key === undefined && keySize! > 0) || (payload === undefined && valueSize! > 0)
  const note = (printed.get('headerkeys') ?? '[]') === '[]' ? undefined : 'header-names'
  return { kind: 'object', name: 'dump-log', start, end: at, members, isBroken, note }
}

/** The end of a key or payload. A decoder's text has another size than the bytes. */
function findEnd(text: string, start: number, size: number, label: string): number {
  const rest = text.slice(start, start + 4 * Math.max(0, size) + label.length + 1)
  const sized = findSizedEnd(rest, size, label, false)
  if (sized !== undefined && (label !== '' || matchAt(/ *$/my, text, start + sized))) return start + sized
  const end = matchAt(NEXT_ENTRY, text, start)!.index
  const labelAt = label === '' ? -1 : text.slice(start, end).indexOf(label)
  return labelAt < 0 ? end : start + labelAt
}
