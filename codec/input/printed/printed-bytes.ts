/** The bytes of a key, a value or a header, from the way a tool printed them. */
import { utf8Encode } from '../../bytes/utf8.ts'
import type { PartCaveat } from '../model/printed-record.ts'
import { decodeBase64 } from '../model/base64-decoder.ts'
import { ByteSink } from '../model/form-reader.ts'
import type { SourceText } from '../model/source-text.ts'
import { isEscapedBytes, pushEscape } from '../strings/escapes.ts'
import { isCodePage, toByte } from './code-pages.ts'
import { findMember, isNullLiteral, type Literal, matchAt } from '../strings/literal.ts'
import type { PrintedEncoding } from './shapes.ts'

export interface PrintedBytes {
  /** Null if the key or value is null, or if the tool did not print its bytes. */
  readonly sink: ByteSink | null
  readonly caveat?: PartCaveat | undefined
}

/** One escape, or the two of a surrogate pair. */
const UNICODE_ESCAPE = /\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\u[\da-fA-F]{4}/y
const JAVA_REFERENCE = /^(?:\[B@[\da-f]{1,8}|java\.nio\.\w+\[pos=\d+ lim=\d+ cap=\d+\]|byte\[\d+\])$/
const BYTE = /^-?\d{1,3}$/
/** The name of an array that holds bytes, and is no JSON value. */
export const BYTE_ARRAY = 'byte[]'
/** As `console.log` prints it. After 50 bytes it ends with the number of those that it omits. */
const NODE_BUFFER = /^<Buffer((?: [\da-f]{2})*)( \.{3}(?: (\d{1,12}) more bytes?)?)? ?>$/

const inner = (text: string, { start, end }: Literal): string => text.slice(start + 1, end - 1)

export const isBase64 = (text: string, literal: Literal): boolean =>
  literal.kind === 'string' && isWholeBase64(inner(text, literal))

/** Some JSON writers escape `/` and `=`. */
const unescapeBase64 = (content: string): string =>
  content.replace(/\\(?:\/|u00(?:3d|2b|2f))/gi, (escape) => JSON.parse(`"${escape}"`) as string)

function isWholeBase64(content: string): boolean {
  const plain = unescapeBase64(content)
  return plain.length % 4 === 0 && !/[^A-Za-z\d+/]/.test(plain.replace(/={1,2}$/, ''))
}

/** Undefined if it is malformed. `size` is the serialized size, where the tool prints it. */
export function readPrintedBytes(
  source: SourceText,
  literal: Literal,
  encoding: PrintedEncoding,
  size?: number,
): PrintedBytes | undefined {
  const { text } = source
  if (isNullLiteral(text, literal)) return { sink: null }
  if (encoding === 'typed') return readTyped(source, literal)
  const { kind, name, start, end, members } = literal
  if (name === 'bytearray' && members[0]) return readPrintedBytes(source, members[0].value, encoding, size)
  if (kind === 'printed') return readPrinted(source, literal, size)
  if (name === BYTE_ARRAY || isNodeBuffer(text, literal)) {
    const bytes = name === BYTE_ARRAY ? readByteArray(source, literal) : readNodeBuffer(source, literal)
    return bytes && { sink: bytes }
  }
  const sink = new ByteSink(source, end - start)
  if (literal.bytes) {
    sink.append(literal.bytes)
    sink.locate(start, end)
    return { sink }
  }
  if (kind !== 'string') {
    pushCharacters(text, start, end, sink)
    return { sink, caveat: 'deserialized' }
  }
  if (encoding === 'base64') {
    if (!isBase64(text, literal)) return undefined
    const content = inner(text, literal)
    if (!content.includes('\\')) return 'sink' in decodeBase64(text, start + 1, end - 1, sink) ? { sink } : undefined
    const plain = unescapeBase64(content)
    const outcome = decodeBase64(plain, 0, plain.length)
    if ('sink' in outcome) sink.append(outcome.sink.view())
    sink.locate(start + 1, end - 1)
    return { sink }
  }
  if (!pushString(text, literal, encoding, size !== undefined && text[start] !== 'b', sink)) return undefined
  return { sink, caveat: size !== undefined && size !== sink.length ? 'deserialized' : undefined }
}

export function isNodeBuffer(text: string, literal: Literal): boolean {
  if (literal.kind === 'word') return text.startsWith('<Buffer', literal.start)
  const type = literal.members.length === 2 ? findMember(literal, 'type') : undefined
  return type !== undefined && inner(text, type) === 'Buffer' && findMember(literal, 'data')?.kind === 'array'
}

function readNodeBuffer(source: SourceText, literal: Literal): ByteSink | undefined {
  const data = findMember(literal, 'data')
  if (data) return readByteArray(source, data)
  const [, cells, ellipsis, omitted] = NODE_BUFFER.exec(source.text.slice(literal.start, literal.end)) ?? []
  if (cells === undefined) return undefined
  const sink = new ByteSink(source)
  const start = literal.start + '<Buffer '.length
  for (let at = start; at < start + cells.length; at += 3) sink.pushHex(source.text, at, at + 2)
  if (ellipsis !== undefined) sink.hole(omitted === undefined ? undefined : Number(omitted))
  return sink
}

function readTyped(source: SourceText, literal: Literal): PrintedBytes | undefined {
  const [type, data] = [findMember(literal, 'type'), findMember(literal, 'data')]
  if (!data) return { sink: null, caveat: 'not-printed' }
  const name = type && inner(source.text, type)
  if (name === 'BINARY' || name === 'STRING')
    return readPrintedBytes(source, data, name === 'BINARY' ? 'base64' : 'text')
  if (isNullLiteral(source.text, data)) return { sink: null }
  const sink = new ByteSink(source)
  pushCharacters(source.text, data.start, data.end, sink)
  return { sink, caveat: name === 'JSON' ? undefined : 'deserialized' }
}

/** An array of numbers, signed or not. Undefined if it holds anything else. */
export function readByteArray(source: SourceText, { members }: Literal): ByteSink | undefined {
  const sink = new ByteSink(source)
  for (const { value } of members) {
    const digits = source.text.slice(value.start, value.end)
    if (!BYTE.test(digits) || Number(digits) < -128 || Number(digits) > 255) return undefined
    sink.pushAt(Number(digits) & 0xff, value.start, value.end)
  }
  return sink
}

function readPrinted(source: SourceText, { start, end }: Literal, size: number | undefined): PrintedBytes {
  const { text } = source
  const printed = text.slice(start, end)
  if (JAVA_REFERENCE.test(printed)) return { sink: null, caveat: 'reference' }
  const sink = new ByteSink(source, end - start)
  // If the line after it ends with CR LF too, those inside were made when the text was saved.
  if (text[end] === '\r' && printed.includes('\r\n') && printed.length !== size)
    for (const { 0: run, index } of printed.matchAll(/(?:[^\r]|\r(?!\n))+/g))
      pushCharacters(text, start + index, start + index + run.length, sink)
  else if (printed.length === size || !printed.includes('\\') || !isEscapedBytes(printed))
    pushCharacters(text, start, end, sink)
  else
    for (let at = start, next; at < end; at = next) {
      next = at + (text[at] === '\\' ? 4 : 1)
      sink.pushAt(next > at + 1 ? parseInt(text.slice(at + 2, next), 16) : text.charCodeAt(at), at, next)
    }
  // Replacement characters explain another size, and are reported with the value.
  const isOtherSize = size !== undefined && size !== sink.length && !printed.includes('\ufffd')
  return { sink, caveat: isOtherSize ? 'deserialized' : undefined }
}

function pushCharacters(
  text: string,
  start: number,
  end: number,
  sink: ByteSink,
  encoding: PrintedEncoding = 'text',
): void {
  for (let at = start, next; at < end; at = next) {
    const code = text.codePointAt(at)!
    next = at + (code > 0xffff ? 2 : 1)
    const byte = code < 0x80 ? code : isCodePage(encoding) ? toByte(text[at]!, encoding) : -1
    if (byte >= 0) sink.push(byte)
    else sink.append(utf8Encode(text.slice(at, next)))
    if (sink.tracksSpans) sink.locate(at, next)
  }
}

/** In a Python `str`, `\xe9` is a character. Everywhere else it is a byte. False for an invalid escape. */
function pushString(
  text: string,
  literal: Literal,
  encoding: PrintedEncoding,
  isPythonText: boolean,
  sink: ByteSink,
): boolean {
  const end = literal.end - 1
  for (let at = literal.start + (text[literal.start] === 'b' ? 2 : 1), next; at < end; at = next) {
    if (text[at] !== '\\') {
      for (next = at; next < end && text[next] !== '\\';) next++
      pushCharacters(text, at, next, sink, encoding)
      continue
    }
    const unicode = text[at + 1] === 'u' ? matchAt(UNICODE_ESCAPE, text, at)?.[0] : undefined
    if (unicode !== undefined) {
      // pushEscape would drop U+FFFD, which the value's diagnosis looks for.
      const char =
        unicode.length === 6
          ? String.fromCharCode(parseInt(unicode.slice(2), 16))
          : (JSON.parse(`"${unicode}"`) as string)
      if (char < (encoding === 'latin1' ? '\u0100' : '\x80')) sink.push(char.charCodeAt(0))
      else sink.append(utf8Encode(char))
      sink.locate(at, (next = at + unicode.length))
      continue
    }
    next = pushEscape(text, at, end, 'utf8', sink)
    if (next < 0) return false
    if (isPythonText && text[at + 1] === 'x') {
      const [code] = sink.view(sink.length - 1)
      sink.truncate(sink.length - 1)
      sink.append(utf8Encode(String.fromCharCode(code!)))
    }
    if (sink.tracksSpans) sink.locate(at, next)
  }
  return true
}
