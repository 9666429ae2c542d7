/** Decides whether the strings of JSON records are base64 or text. The REST proxy prints either, and does not say which. */
import { isUtf8 } from '../../bytes/utf8.ts'
import { decodeBase64 } from '../model/base64-decoder.ts'
import { findMember, isNullLiteral, type Literal } from '../strings/literal.ts'
import { isBase64 } from '../printed/printed-bytes.ts'

/** Letters in the case of a word or a name, then perhaps a number. A Q without a U is the byte 01 rather than a word. */
const WORD = /^(?!.*[Qq][^Uu])(?:[A-Z]+|[A-Z]?[a-z]+(?:[A-Z][a-z]+)*|[\da-f]{8,})?\d*$/
/** Fewer characters decode to text by chance. */
const MIN_TEXT_LENGTH = 12
const MAX_CHECKED_LENGTH = 64

/** Padding, zero bytes as in a registry prefix, or text inside: nothing else looks like that. */
function provesBase64(content: string): boolean {
  if (/^AAAA|=$|\\u003d$/i.test(content)) return true
  if (content.length < MIN_TEXT_LENGTH) return false
  const outcome = decodeBase64(content, 0, Math.min(content.length, MAX_CHECKED_LENGTH))
  const bytes = 'sink' in outcome ? outcome.sink.view() : undefined
  return bytes !== undefined && bytes.every((byte) => byte >= 0x20) && isUtf8(bytes, 0, bytes.length)
}

export function judgeStrings(text: string, records: readonly Literal[]): { isBase64: boolean; isGuess: boolean } {
  const listParts = (record: Literal): Literal[] =>
    [findMember(record, 'key'), findMember(record, 'value')].filter(
      (part): part is Literal => part !== undefined && !isNullLiteral(text, part),
    )
  const encoded = records.map(listParts).filter((parts) => parts.every((part) => isBase64(text, part)))
  // A minority that is not base64 is damaged.
  if (encoded.length * 2 <= records.length) return { isBase64: false, isGuess: false }
  const contents = encoded.flat().flatMap(({ start, end }) => text.slice(start + 1, end - 1) || [])
  // Other tools print the same members, and a timestamp, which the REST proxy does not.
  const isOtherTool = records.some((record) => findMember(record, 'timestamp'))
  if (contents.length === 0) return { isBase64: true, isGuess: false }
  if (contents.some(provesBase64)) return { isBase64: true, isGuess: isOtherTool }
  const isAllEncoded = encoded.length === records.length
  const isText = isOtherTool || !isAllEncoded || contents.every((content) => WORD.test(content))
  return { isBase64: !isText, isGuess: isAllEncoded }
}
