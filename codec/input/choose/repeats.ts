/**
 * A text can show a logged message and its bytes, or a frame and a quotation from it. That is still one frame. Bytes that
 * are written twice are two frames, in whatever forms: people compare what they got with what they expected.
 */
import { hexEncode } from '../../bytes/hex.ts'
import { int32At } from '../../bytes/numbers.ts'
import { extentOf, type Item, keepOnly, merge } from '../model/claims.ts'
import type { Reading } from '../model/form-reader.ts'
import type { InputChunk } from '../model/parsed-input.ts'
import { MIN_FRAME_BYTES, resemblesFrame } from '../proof/proof.ts'
import { isStructured, MAX_PARTS } from './rank-readings.ts'
import type { SourceText } from '../model/source-text.ts'
import { areFrames } from '../proof/whole-frames.ts'
import { isReadBy } from '../model/input-forms.ts'

/** A size in hex with spaces. Bytes that begin before or behind it are another attempt at the frame. */
const SIZE_LENGTH = 12

/** Merges a reading with that of the text which it left. A logged message that lacks bytes gets those of its repeat. */
export function mergeOnce(source: SourceText, known: Reading, found: Reading): Reading {
  const hasMessages = known.chunks.some(({ logged }) => logged)
  const compared = Math.max(known.chunks.length, found.chunks.length) > MAX_PARTS ? [] : known.chunks
  const twins = hasMessages ? findTwins(known.chunks, found.chunks) : new Map<InputChunk, Twin>()
  const shown = compared.flatMap((chunk) => (chunk.logged ? [] : { chunk, hex: hexEncode(chunk.bytes, ' ') }))
  // With several formats, od prints each row again on an indented line.
  const isOtherView = (chunk: InputChunk, dump: InputChunk): boolean => {
    const line = source.lineAt(extentOf(chunk).start)
    const isInside = line > source.lineAt(extentOf(dump).start) && line <= source.lineAt(extentOf(dump).end) + 1
    return isInside && isReadBy(dump.form ?? known.form, 'dump') && /^ {6,}[\w\\-]{1,22} /.test(source.line(line))
  }
  const isRepeated = (chunk: InputChunk): boolean => {
    const { bytes, form = found.form } = chunk
    // The Java client logs that list after the response.
    if (form === 'version-list') return hasMessages
    if (hasMessages && isReceivedPiece(source, chunk, known.chunks)) return true
    if (shown.length === 0 || bytes.length < MIN_FRAME_BYTES || isStructured(chunk)) return false
    const hex = hexEncode(bytes, ' ')
    const isQuotation = !resemblesFrame(bytes) && shown.some((other) => other.hex.indexOf(hex) > SIZE_LENGTH)
    return isQuotation || shown.some((other) => other.hex.includes(hex) && isOtherView(chunk, other.chunk))
  }
  const repeats = new Set<Item>(found.chunks.filter(isRepeated))
  const describedBytes = new Map<InputChunk, number>()
  for (const { chunk, bytes } of twins.values())
    describedBytes.set(chunk, (describedBytes.get(chunk) ?? 0) + bytes.length)
  const chunks = known.chunks.map((message) => {
    const twin = twins.get(message)
    if (!twin) return message
    // Bytes with several frames stay together, unless each of them has its message.
    const isDescribed = describedBytes.get(twin.chunk) === twin.chunk.bytes.length
    repeats.add(isDescribed ? twin.chunk : message)
    if (!isDescribed || message.holes.length === 0) return message
    const { omitsRecords: _, ...described } = message
    return { ...described, bytes: twin.bytes, holes: [] }
  })
  const [first, second] = [{ ...known, chunks }, found].map((one) =>
    keepOnly(source, one, (item) => !repeats.has(item), 'repeat'),
  )
  return merge(source, first!, second!)
}

const EDGE_BYTES = 16
/** Other threads can log this many messages while a large response arrives. */
const MAX_MESSAGES_BETWEEN = 200

/** kafka-python logs each read from its socket. A large response takes several, and is then logged whole. */
function isReceivedPiece(source: SourceText, chunk: InputChunk, messages: readonly InputChunk[]): boolean {
  const { bytes } = chunk
  const { start } = extentOf(chunk)
  if (!/ Recv: (?:b["'])?$/.test(source.text.slice(Math.max(0, start - 9), start)) || areFrames(bytes)) return false
  const next = messages.findIndex((message) => extentOf(message).start > start)
  const later = next < 0 ? [] : messages.slice(next, next + MAX_MESSAGES_BETWEEN)
  return [bytes.subarray(0, EDGE_BYTES), bytes.subarray(-EDGE_BYTES)].every((edge) =>
    later.some((message) => message.frame?.side === 'response' && includesBytes(message.bytes, edge)),
  )
}

function includesBytes(bytes: Uint8Array, part: Uint8Array): boolean {
  for (let at = bytes.indexOf(part[0]!); at >= 0; at = bytes.indexOf(part[0]!, at + 1))
    if (part.every((byte, i) => bytes[at + i] === byte)) return true
  return false
}

/** A request's key, version and correlation id, or a response's correlation id. */
const identityAt = (bytes: Uint8Array, at: number, isRequest: boolean): string =>
  hexEncode(bytes.subarray(at, at + (isRequest ? 8 : 4)))

/** A frame of a chunk. */
interface Twin {
  readonly chunk: InputChunk
  readonly bytes: Uint8Array
}

/** The frame that each logged message describes, if the text has its bytes too. */
function findTwins(messages: readonly InputChunk[], chunks: readonly InputChunk[]): Map<InputChunk, Twin> {
  const frames = new Map<string, Twin[]>()
  for (const chunk of chunks.filter((one) => !isStructured(one) && areFrames(one.bytes)))
    for (let at = 0, length; at < chunk.bytes.length; at += length) {
      length = 4 + int32At(chunk.bytes, at)
      const twin = { chunk, bytes: chunk.bytes.subarray(at, at + length) }
      // A Produce response can begin like a request header, so only the message shows the side.
      for (const isRequest of [true, false]) {
        const identity = identityAt(chunk.bytes, at + 4, isRequest)
        if (frames.get(identity)?.push(twin) === undefined) frames.set(identity, [twin])
      }
    }
  const taken = new Set<Twin>()
  const twins = new Map<InputChunk, Twin>()
  for (const message of messages) {
    const { bytes, holes, frame, logged } = message
    if (!logged || !frame) continue
    const waiting = frames.get(identityAt(bytes, holes[0]?.at === 0 ? 0 : 4, frame.side === 'request')) ?? []
    while (taken.has(waiting[0]!)) waiting.shift()
    const fits = (one: Twin): boolean => !taken.has(one) && (holes.length > 0 || one.bytes.length === bytes.length)
    const index = waiting.slice(0, MAX_PARTS).findIndex(fits)
    const [twin] = index < 0 ? [] : waiting.splice(index, 1)
    if (!twin) continue
    twins.set(message, twin)
    taken.add(twin)
  }
  return twins
}
