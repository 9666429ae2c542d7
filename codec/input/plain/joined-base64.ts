/**
 * Reads base64 in the strings of Java's `String.join("", "…", "…")`. Copy writes that for long bytes, because a string
 * literal has at most 65,535. A piece alone can look like anything: zeros in base64 are hex too.
 */
import { ByteSink, type FormReader, Skips } from '../model/form-reader.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import type { SourceText } from '../model/source-text.ts'
import { decodeBase64 } from '../model/base64-decoder.ts'

const CALL = /\.decode\(\s*String\.join\(\s*""/g
const ARGUMENT = /\s*,\s*"([A-Za-z\d+/]*={0,2})"/y
const END_OF_CALL = /\s*\)/y

export const readJoinedBase64: FormReader = (source) => {
  const skips = new Skips(source)
  const chunks: InputChunk[] = []
  let end = 0
  for (const { 0: call, index } of source.text.matchAll(CALL)) {
    const sink = decodeArguments(source, index + call.length)
    if (!sink || sink.length === 0) continue
    skips.add(end, sink.extent.start, 'code')
    chunks.push(sink.chunk())
    end = sink.extent.end
  }
  if (chunks.length === 0) return undefined
  skips.add(end, source.text.length, 'code')
  return { form: 'base64', chunks, skipped: skips.list() }
}

/** Undefined unless every argument up to the end of the call is base64 that begins with a whole group. */
function decodeArguments(source: SourceText, start: number): ByteSink | undefined {
  const { text } = source
  const sink = new ByteSink(source)
  let at = start
  for (;;) {
    ARGUMENT.lastIndex = END_OF_CALL.lastIndex = at
    const piece = ARGUMENT.exec(text)?.[1]
    if (piece === undefined) return END_OF_CALL.test(text) ? sink : undefined
    at = ARGUMENT.lastIndex
    const [from, to] = [at - 1 - piece.length, at - 1]
    if (sink.length % 3 !== 0 || 'problem' in decodeBase64(text, from, to, sink)) return undefined
    sink.cover(from, to)
  }
}
