/**
 * The readers behind `ParsedInput.understood`, for texts without bytes. `explain/` has the full answer to an error message,
 * and finds false sizes and rejected versions in the same way.
 */
import { type FormReader, problemAt } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import type { InputFact, Understood } from '../model/understood.ts'
import { findRejectedVersions } from './api-mentions.ts'
import { findFalseSizes } from './false-sizes.ts'

/** Keys that kafka-dump-log prints; several of them on a line identify it. */
const DUMP_KEYS =
  /\b(?:baseOffset|lastOffset|baseSequence|lastSequence|producerId|producerEpoch|partitionLeaderEpoch|isTransactional|isControl|deleteHorizonMs|compresscodec|isvalid|CreateTime|LogAppendTime|keySize|valueSize|headerKeys|sequence): ?/g
const DUMP_KEYS_NEEDED = 4

const MAX_LINE_LENGTH = 4000

export const readDumpLog: FormReader = (source) => {
  if (!/\b(?:isvalid|keySize|baseOffset|valueSize|keysize|valuesize): ?/.test(source.text)) return undefined
  const facts: InputFact[] = []
  let lines = 0
  for (let line = 0; line < source.lineCount; line++) {
    const text = source.line(line).slice(0, MAX_LINE_LENGTH)
    if (
      (text.match(DUMP_KEYS)?.length ?? 0) < DUMP_KEYS_NEEDED &&
      !/^(?:Starting offset|Dumping|Log starting offset)\b/.test(text.trim())
    )
      continue
    if (!/^(?:Starting|Dumping|Log)/.test(text)) lines++
    for (const fact of factsOf(text, line + 1)) facts.push(fact)
  }
  return lines === 0 ? undefined : understood({ kind: 'kafka-dump-log', facts })
}

export const readUnsupportedVersion: FormReader = (source) => {
  const facts = new Map<string, InputFact>()
  for (const { name, version, start } of findRejectedVersions(source.text))
    facts.set(`${name} ${version}`, { name, value: version, line: source.lineAt(start) + 1 })
  return facts.size === 0 ? undefined : understood({ kind: 'unsupported-version', facts: [...facts.values()] })
}

export const readSizeInMessage: FormReader = (source, forced) => {
  const facts = Array.from(findFalseSizes(source.text), ({ start, end, meaning, isInMessage }): InputFact => {
    return {
      name: isInMessage ? 'count' : 'size',
      value: source.text.slice(start, end),
      meaning,
      line: source.lineAt(start) + 1,
    }
  })
  if (facts.length > 0) return understood({ kind: 'size-in-message', facts })
  if (forced === undefined) return undefined
  return readDumpLog(source) ?? nothing(source)
}

/** A single number that is known as the start of another protocol, before it is read as digits of bytes. */
export const readLoneSize: FormReader = (source) =>
  /^\s*\d{9,10}\s*$/.test(source.text.slice(0, 100)) && source.text.length < 100 ? readSizeInMessage(source) : undefined

const understood = (what: Understood): ReturnType<FormReader> => ({
  form: 'text',
  chunks: [],
  skipped: [],
  understood: what,
})

const nothing = (source: SourceText): ReturnType<FormReader> =>
  problemAt(source, 'not-this-form', { start: 0, end: 0 }, { expected: 'words', actual: '', form: 'text' })

/** `key: value key: value`; a value ends at the next key. */
function factsOf(text: string, line: number): InputFact[] {
  const keys = [...text.matchAll(/(?:^|[\s|])([A-Za-z][\w ]{0,30}?): ?(?=\S|$)/g)]
  return keys.flatMap((key, i) => {
    const start = key.index + key[0].length
    const value = text.slice(start, keys[i + 1]?.index ?? text.length).trim()
    return value === '' ? [] : [{ name: key[1]!.trim(), value, line }]
  })
}
