/**
 * The readers of all forms, and the order that breaks ties on a text of unknown form.
 * `READERS` see the text after `CLEANUP_STEPS`. `ENTRY_READERS` read a log's entries, and give each chunk its `extent`.
 * ARCHITECTURE.md says how to add a form.
 */
import { KEY_LOG_LINE } from '../model/key-log-line.ts'
import { readBareFrames, readBareRows } from '../dumps/bare-rows.ts'
import { readFieldRows } from '../dumps/field-rows.ts'
import { readHexDump } from '../dumps/hex-dump.ts'
import { readFrameLines } from '../json/frame-lines.ts'
import { readNodeBuffer, readNodeBufferJson } from '../json/buffers.ts'
import { readRequestLog } from '../json/request-log.ts'
import { readMessageLog } from '../logs/message-log.ts'
import { mayHoldBitString, readBitStrings } from '../literals/bit-strings.ts'
import { readNumberLists } from '../literals/number-lists.ts'
import type { InputForm } from '../model/parsed-input.ts'
import { readBase64, readBase64InText, readBrokenBase64, readOnlyWord } from '../plain/base64.ts'
import { readHexInText } from '../plain/hex-in-text.ts'
import { readJoinedBase64 } from '../plain/joined-base64.ts'
import { readDamagedHexLines, readPlainHex } from '../plain/plain-hex.ts'
import { type FormReader, problemAt } from '../model/form-reader.ts'
import { readHexStrings } from '../strings/hex-strings.ts'
import { readFollowStream } from '../streams/follow-stream.ts'
import { readFollowYaml } from '../streams/follow-yaml.ts'
import { readStrace } from '../streams/strace.ts'
import { readBareEscapes, readOneString, readStringLiterals } from '../strings/string-literals.ts'
import { readToolOutput } from '../tools/tool-output.ts'
import { readVersionList } from '../logs/version-list.ts'
import { readDumpLog, readLoneSize, readSizeInMessage, readUnsupportedVersion } from '../prose/understood.ts'
import { INPUT_FORMS, type ReaderName } from '../model/input-forms.ts'
import { readWrappedBase64 } from '../plain/wrapped-base64.ts'
import { readCommentedLists } from '../literals/commented-lists.ts'

const PEM_PRIVATE_KEY = /^-----BEGIN ((?:[A-Z]{2,9} )?PRIVATE KEY)-----[ \t\r]*$/m

/** Refuses TLS key logs and private keys, whose hex or base64 must not be shown as frames. */
const refuseKeys: FormReader = (source) => {
  const keyLog = KEY_LOG_LINE.exec(source.text)
  const match = keyLog ?? PEM_PRIVATE_KEY.exec(source.text)
  if (!match) return undefined
  return problemAt(
    source,
    keyLog ? 'tls-key-log' : 'private-key',
    { start: match.index, end: match.index },
    { expected: 'frames', actual: match[1]! },
  )
}

/** Readers that know their entries by structure. They all see the same text, together with `RECORD_READERS`. */
export const ENTRY_READERS: readonly FormReader[] = [
  readStrace,
  readFieldRows,
  readRequestLog,
  readFrameLines,
  readMessageLog,
]

/** Readers that are tried before `READERS` and skip `CLEANUP_STEPS`, because line breaks are significant to them. */
export const VERBATIM_READERS: readonly FormReader[] = [readVersionList, refuseKeys, readDamagedHexLines]

/** The readers of a text of unknown form. Where the bytes prove two readings equally, the earlier one wins. */
export const READERS: readonly FormReader[] = [
  readToolOutput,
  readDumpLog,
  readLoneSize,
  readJoinedBase64,
  readWrappedBase64,
  readOneString,
  readFollowStream,
  readFollowYaml,
  readNodeBufferJson,
  readNodeBuffer,
  readBareFrames,
  readHexDump,
  (source) => (mayHoldBitString(source.text) ? readBitStrings(source) : undefined),
  readBareRows,
  readPlainHex,
  readNumberLists,
  readStringLiterals,
  readBareEscapes,
  readBase64,
  readHexStrings,
  readHexInText,
  readBrokenBase64,
  readBase64InText,
  readOnlyWord,
  readCommentedLists,
  readUnsupportedVersion,
  readSizeInMessage,
]

/** Readers that accept so much that only proven bytes count. */
export const NEEDS_PROOF: readonly FormReader[] = [readOnlyWord]

const readHex: FormReader = (source, forced) => {
  const whole = readPlainHex(source, forced)
  return whole && 'problem' in whole ? (readHexStrings(source) ?? whole) : whole
}

const readBase64Anywhere: FormReader = (source, forced) => {
  const whole = readBase64(source, forced)
  return whole && 'problem' in whole
    ? (readJoinedBase64(source) ?? readWrappedBase64(source) ?? readBase64InText(source, forced) ?? whole)
    : whole
}

const readList: FormReader = (source, forced) => {
  const read = readNumberLists(source, forced)
  return read && 'problem' in read ? (readCommentedLists(source) ?? read) : read
}

const readDump: FormReader = (source, forced) => {
  const read = readHexDump(source, forced)
  return read && 'problem' in read ? (readBareRows(source, forced) ?? read) : read
}

const NAMED_READERS: Readonly<Record<ReaderName, FormReader>> = {
  // Binary data is not text: findFrames takes it directly.
  none: () => undefined,
  hex: readHex,
  hexInText: readHexInText,
  base64: readBase64Anywhere,
  dump: readDump,
  fields: readFieldRows,
  strace: readStrace,
  follow: readFollowStream,
  yaml: readFollowYaml,
  list: readList,
  bits: readBitStrings,
  buffer: readNodeBuffer,
  bufferJson: readNodeBufferJson,
  string: readStringLiterals,
  escapes: readBareEscapes,
  requestLog: readRequestLog,
  messageLog: readMessageLog,
  versions: readVersionList,
  frameLines: readFrameLines,
  tool: readToolOutput,
  prose: readSizeInMessage,
}

/** The reader of a form that was chosen. */
export const readerOf = (form: InputForm): FormReader => NAMED_READERS[INPUT_FORMS[form].reader]
