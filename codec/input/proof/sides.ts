/** Who sent some bytes. The words before them break a tie, but do not outweigh the bytes. */
import { int32At } from '../../bytes/numbers.ts'
import type { InputDirection } from '../model/parsed-input.ts'
import { decodesAsRequest, MIN_FRAME_BYTES } from './proof.ts'
import { areFrames, hasRequestHeader, repeatsCorrelationId } from './whole-frames.ts'

const MAX_WORDS_LENGTH = 300
/** A response that is said not to exist is not the one that follows. */
const NO_RESPONSE = /(?:\bno|\bwithout|n[o'’]t|\bnever)(?: \w+){0,3} (?:response|reply)/gi

/** The side that the words before some bytes name, where they name only one. */
export function directionFromText(words: string): InputDirection | undefined {
  const text = words.slice(-MAX_WORDS_LENGTH).replace(NO_RESPONSE, '')
  const request = /request/i.test(text)
  const response = /response|reply/i.test(text)
  if (request === response) return undefined
  return request ? 'client' : 'server'
}

/** The side that the words name, unless the bytes contradict them. */
export function directionOf(bytes: Uint8Array, words: string): InputDirection | undefined {
  const named = directionFromText(words)
  if (named === undefined) return undefined
  const isContradicted = (named === 'server' ? isRequest(bytes) : isResponse(bytes)) || hasBothSides(bytes)
  return isContradicted ? undefined : named
}

const MAX_COMPARED_FRAMES = 16

/** Whether the bytes are whole frames, of which one answers another. A word above them cannot be about all. */
function hasBothSides(bytes: Uint8Array): boolean {
  if (!areFrames(bytes)) return false
  const frames: Uint8Array[] = []
  for (let at = 0; at < bytes.length && frames.length < MAX_COMPARED_FRAMES; at += frames.at(-1)!.length)
    frames.push(bytes.subarray(at, at + 4 + int32At(bytes, at)))
  const isSoundRequest = (frame: Uint8Array): boolean => decodesAsRequest(frame, 'size+header+body')
  const answers = (request: Uint8Array, frame: Uint8Array): boolean =>
    repeatsCorrelationId(request, frame) && isSoundRequest(request) && !isSoundRequest(frame)
  return frames.some((frame, i) => frames.slice(0, i).some((request) => answers(request, frame)))
}

/** Produce has the key 0, which is also how a response with a small correlation id begins. So its header proves little. */
function isRequest(bytes: Uint8Array): boolean {
  const isProduce = (at: number): boolean => int32At(bytes, at) >> 16 === 0
  if ([0, 4].some((at) => hasRequestHeader(bytes, at) && !isProduce(at))) return true
  const mayBeRequest = !isProduce(4) || hasRequestHeader(bytes, 4)
  if (mayBeRequest && areFrames(bytes) && decodesAsRequest(bytes, 'size+header+body')) return true
  return hasRequestHeader(bytes, 0) && decodesAsRequest(bytes, 'header+body')
}

/** The offset of the client id's length in a frame. */
const CLIENT_ID_OFFSET = 12

/** Whether a whole frame has no client id, and a correlation id in place of an API key. */
function isResponse(bytes: Uint8Array): boolean {
  if (bytes.length < MIN_FRAME_BYTES || !areFrames(bytes) || decodesAsRequest(bytes, 'size+header+body')) return false
  const hasNullClientId = bytes[CLIENT_ID_OFFSET] === 0xff && bytes[CLIENT_ID_OFFSET + 1] === 0xff
  const canBeKey = bytes[4] === 0 && bytes[5] !== 0 && bytes[6] === 0
  return !canBeKey && !hasNullClientId && !hasRequestHeader(bytes, 4)
}
