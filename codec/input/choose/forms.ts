/**
 * All forms of text: the reader of each, and the order that breaks ties on a text of unknown form.
 * To add a form:
 *
 * 1. Add its name to `InputForm` in `parsed-input.ts`, and its label to `form-labels.ts`.
 * 2. Write a `FormReader` (`form-reader.ts`) that collects the bytes in a `ByteSink`; `json/buffers.ts` is an example.
 * 3. List the reader in `READERS`, before any that accepts more kinds of text, and in `OWN_READERS`, for when
 * the user chooses the form. The compiler checks neither. `READERS` sees the text after `CLEANUP_STEPS` in
 * `cleanup.ts`. A reader of a log's entries goes in `ENTRY_READERS` instead, and gives each chunk its `extent`.
 * 4. Test it with `parseInput`, and name it in docs/input-formats.md.
 */
import { KEY_LOG_LINE } from '../model/key-log-line.ts'
import { readBareFrames, readBareRows } from '../dumps/bare-rows.ts'
import { readFieldRows } from '../dumps/field-rows.ts'
import { DUMP_FORMS, readHexDump } from '../dumps/hex-dump.ts'
import { readFrameLines } from '../json/frame-lines.ts'
import { readNodeBuffer, readNodeBufferJson } from '../json/buffers.ts'
import { readRequestLog } from '../json/request-log.ts'
import { readMessageLog } from '../logs/message-log.ts'
import { mayHoldBitString, readBitStrings } from '../literals/bit-strings.ts'
import { LIST_FORMS, readNumberLists } from '../literals/number-lists.ts'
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
import { TOOL_FORMS } from '../printed/shapes.ts'
import { readToolOutput } from '../tools/tool-output.ts'
import { readVersionList } from '../logs/version-list.ts'
import { readDumpLog, readLoneSize, readSizeInMessage, readUnsupportedVersion } from '../prose/understood.ts'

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
  return whole && 'problem' in whole ? (readJoinedBase64(source) ?? readBase64InText(source, forced) ?? whole) : whole
}

const readDump: FormReader = (source, forced) => {
  const read = readHexDump(source, forced)
  return read && 'problem' in read ? (readBareRows(source, forced) ?? read) : read
}

/** The reader of a form that was chosen. */
export function readerOf(form: InputForm): FormReader {
  if (DUMP_FORMS.includes(form)) return readDump
  if (TOOL_FORMS.includes(form)) return readToolOutput
  if (LIST_FORMS.includes(form)) return readNumberLists
  return OWN_READERS[form] ?? readSizeInMessage
}

const OWN_READERS: Partial<Record<InputForm, FormReader>> = {
  // Binary data is not text: findFrames takes it directly.
  binary: () => undefined,
  capture: () => undefined,
  hex: readHex,
  'hex-in-text': readHexInText,
  fields: readFieldRows,
  strace: readStrace,
  base64: readBase64Anywhere,
  base64url: readBase64Anywhere,
  'follow-hex': readFollowStream,
  'follow-raw': readFollowStream,
  'follow-yaml': readFollowYaml,
  'bit-string': readBitStrings,
  'node-buffer': readNodeBuffer,
  'node-buffer-json': readNodeBufferJson,
  'quoted-string': readStringLiterals,
  'json-string': readStringLiterals,
  escapes: readBareEscapes,
  'request-log': readRequestLog,
  'message-log': readMessageLog,
  'version-list': readVersionList,
  'frame-lines': readFrameLines,
}

const LISTS: readonly InputForm[] = ['decimal-list', 'hex-list']
const STRINGS: readonly InputForm[] = ['quoted-string', 'json-string']

/** Forms that may have been meant when a text was read as another: tried in this order, and offered where they fit. */
export const RELATED_FORMS: Partial<Record<InputForm, readonly InputForm[]>> = {
  hex: ['base64', 'decimal-list', 'xxd', 'hexdump', 'text'],
  'hex-in-text': ['hex', 'base64', 'quoted-string', 'decimal-list'],
  base64: ['hex', 'hex-in-text'],
  base64url: ['hex', 'hex-in-text'],
  xxd: ['xxd-little-endian'],
  'xxd-little-endian': ['xxd'],
  hexdump: ['xxd', 'od-octal-words'],
  'od-hex-words': ['xxd'],
  'od-big-endian': ['od-hex-words'],
  'od-octal': ['od-characters', 'od-decimal'],
  'od-decimal': ['od-characters', 'od-hex'],
  'od-characters': ['od-octal'],
  'hex-dump': ['xxd', 'hexdump'],
  wireshark: ['hex'],
  'decimal-list': LISTS,
  'hex-list': LISTS,
  'rust-literal': LISTS,
  'javascript-literal': LISTS,
  'python-literal': LISTS,
  'go-literal': LISTS,
  'java-literal': LISTS,
  'quoted-string': STRINGS,
  'json-string': STRINGS,
  escapes: ['quoted-string'],
  'node-buffer': ['hex-in-text'],
  'node-buffer-json': ['decimal-list'],
  'request-log': ['base64'],
  'kcat-json': ['kcat-json-latin1'],
  'kcat-json-latin1': ['kcat-json'],
  'kcat-json-cp437': ['kcat-json-cp850', 'kcat-json'],
  'kcat-json-cp850': ['kcat-json-cp437', 'kcat-json'],
  'json-records': ['rest-proxy'],
  text: ['hex', 'hex-in-text'],
}
