/** What the console consumer's output looks like, both as raw bytes and as text. The order is that of DefaultMessageFormatter. */
import { findNumberHeader } from '../../nested/plain-formats.ts'
import { matchAt } from '../strings/literal.ts'

export const LABEL = /(CreateTime|LogAppendTime|Partition|Offset|Delivery|Epoch):(-?\d{1,19}|NOT_PRESENT)|NO_TIMESTAMP/y
export const NO_HEADERS = 'NO_HEADERS'
/** The first header's name. Its value can be anything. */
export const HEADERS_START = /NO_HEADERS\t|[A-Za-z_][\w.-]{0,200}:(?! )/y
/** Names that frameworks give to headers, and nobody to keys. `kafka-1:9092` in a sentence is an address. */
export const KNOWN_HEADER =
  /(?:__[\w.]+|(?:kafka|spring|retry_topic|ce|apicurio|x|dd|uber)[._-][\w.-]+|trace(?:parent|state)|b3|content-?type|correlation[._-]?id):(?!\d{2,5}[ \r\n])/iy
/** Lines among the records that are none: the trailer, the consumer's own log, a shell prompt. */
export const OTHER_LINE =
  /(?:\^C)?Processed a total of \d+ messages|(?:\^C)?\[\d{4}-\d\d-\d\d [\d:,.]+\] (?:WARN|ERROR|INFO) |.{0,2000} \(org\.apache\.kafka\.[\w.$]+\)$|\S{0,80}[$%] |\^C\s*$/my

const NEXT_HEADER = /,([\w.-]{1,200}):/y
const STACK_FRAME = /(?<=\n\t{0,20})\t{1,20}(?:at |\.\.\. \d|Suppressed: |Caused by: )/y
/** A binary header with the value 9, as an int32 or int64, ends in a tab byte, which is not the separator. */
const NINE = /(?:\0{3}|\0{7})\t(?=[\t,])/y
const NUMBER_SIZES = [4, 6, 8]

/**
 * The tab after the headers that start at `start`, or -1. Their values are printed raw, whatever the deserializers of key
 * and value are, so a binary number or a stack trace can have tabs of its own.
 */
export function findHeadersEnd(text: string, start: number, end: number): number {
  let at = skipNumber(text, start, text.slice(start, text.indexOf(':', start)))
  for (; at < end; at++) {
    const next = text[at] === ',' ? matchAt(NEXT_HEADER, text, at) : null
    if (next) at = skipNumber(text, at + 1, next[1]!) - 1
    else if (text[at] === '\t' && !matchAt(NEXT_HEADER, text, at + 1) && !matchAt(STACK_FRAME, text, at)) return at
  }
  return -1
}

/** The offset after a header's name, and after its value if that is a binary number. */
function skipNumber(text: string, start: number, name: string): number {
  const at = start + name.length + 1
  if (text.charCodeAt(at) > 1) return at
  return at + (NUMBER_SIZES.find((size) => findNumberHeader(name, size)) ?? matchAt(NINE, text, at)?.[0].length ?? 0)
}
