/** Parses the records of `kafka-dump-log --print-data-log`. Key and payload are not quoted, so their sizes say where they end. */
import type { Range } from '../../bytes/range.ts'
import type { DumpedBatch, PrintedRecord } from '../model/printed-record.ts'
import type { SourceText } from '../model/source-text.ts'
import { findSizedEnd } from '../printed/java-record.ts'
import { createLeaf, type Literal, type LiteralMember, matchAt } from '../strings/literal.ts'
import { BatchLines, hasOffset, parseControl } from './dump-batches.ts'

/** A record, a batch, or the path of the file that follows, in which the folder names topic and partition. */
const START =
  /\boffset: \d+ (?=(?:position|isValid|CreateTime|LogAppendTime|NoTimestampType): )|\bbaseOffset: \d+ lastOffset: [^|\n]*|^Dumping .*/gm
const FIELD = /(?!key:|payload:|LeaderChange:|endTxnMarker:|controlType:)(\w{1,30}): (\[[^\]\n]*\]|\S+) ?/y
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

/** None if the dump was made without `--print-data-log`. */
export function parseDumpLog({ text }: SourceText): Literal[] {
  if (!/ (?:value[sS]|payloads)ize: -?\d/.test(text)) return []
  const { records } = readDump(text)
  const hasContent = ({ members }: Literal): boolean => members.some(({ value }) => value.kind === 'printed')
  const isMarkersOnly = records.some(({ dumped }) => dumped?.isControl) && records.every(({ isBroken }) => !isBroken)
  return isMarkersOnly || records.some(hasContent) ? records : []
}

/** Where a dump stands after a section of its text. */
export interface DumpPlace extends Pick<PrintedRecord, 'topic' | 'partition'> {
  readonly file: string | undefined
  readonly batch: DumpedBatch | undefined
}

/** How many records of a section come before the first file's name, and the place at its end. */
export function followDump(text: string, place: DumpPlace | undefined): { recordsBefore: number; place: DumpPlace } {
  // Without a new file, only the last batch matters.
  const from = text.includes('Dumping ') ? 0 : Math.max(0, text.lastIndexOf('baseOffset: '))
  const { records, lines, firstFile } = readDump(text.slice(from), place)
  const [, topic = null, partition] = FOLDER.exec(lines.file ?? '') ?? []
  return {
    recordsBefore:
      firstFile === Infinity
        ? Infinity
        : records.filter(({ isBroken, start }) => isBroken !== true && start < firstFile).length,
    place: {
      topic,
      partition: partition === undefined ? null : Number(partition),
      file: lines.file,
      batch: lines.batch,
    },
  }
}

/** A record of a later section, with what the lines before that section say. */
export function placeRecord(record: PrintedRecord, { topic, partition, file, batch }: DumpPlace): PrintedRecord {
  if (record.batch) return { ...record, topic, partition, batch: { ...record.batch, file } }
  return { ...record, topic, partition, batch: hasOffset(batch, record.offset) ? batch : undefined }
}

function readDump(text: string, place?: DumpPlace): { records: Literal[]; lines: BatchLines; firstFile: number } {
  const records: Literal[] = []
  const lines = new BatchLines(place?.file, place?.batch)
  let folder: LiteralMember[] = []
  let firstFile = Infinity
  let batchLine: Range | undefined
  START.lastIndex = 0
  for (let start; (start = START.exec(text));) {
    const [line] = start
    if (line.startsWith('Dumping')) {
      folder = parseFolder(line, start.index)
      firstFile = Math.min(firstFile, start.index)
      lines.openFile(line.slice('Dumping '.length).trim())
    } else if (line.startsWith('baseOffset')) {
      lines.addBatch(line)
      batchLine = { start: start.index, end: START.lastIndex }
    } else {
      const record = parseRecord(text, start.index, folder, lines)
      if (!record) continue
      // The line of a batch counts as part of its first record.
      const isFirst = batchLine && /^[\s|]*$/.test(text.slice(batchLine.end, record.start))
      records.push(isFirst ? { ...record, start: batchLine!.start } : record)
      batchLine = undefined
      START.lastIndex = record.end
    }
  }
  return { records, lines, firstFile }
}

function parseFolder(line: string, at: number): LiteralMember[] {
  const [, ...ranges] = FOLDER.exec(line)?.indices ?? []
  return ranges.map((range, i) => ({
    name: i === 0 ? 'topic' : 'partition',
    value: createLeaf('word', at + range![0], at + range![1]),
  }))
}

function parseRecord(
  text: string,
  start: number,
  folder: readonly LiteralMember[],
  lines: BatchLines,
): Literal | undefined {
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
  if (Number.isNaN(valueSize)) return undefined
  const batch = lines.batchOf(printed)
  const control = parseControl(text, at)
  if (control) {
    members.push(...control.members)
    return { kind: 'object', name: 'dump-log', start, end: control.end, members, dumped: { batch, isControl: true } }
  }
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
  return { kind: 'object', name: 'dump-log', start, end: at, members, isBroken, note, dumped: { batch } }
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
