/**
 * Tells ids and counted things from bytes, by the word before them and by their values. Proof overrules all of this.
 * The readers do not take dates, times, ports or secrets for bytes either.
 */
import { skipSpace, type SourceText, trimEnd } from '../model/source-text.ts'

const LABEL_LENGTH = 40
const labelAt = (text: string, at: number): string => text.slice(Math.max(0, at - LABEL_LENGTH), at)

/** What can stand between a label and its value. */
const TO_VALUE = `["'\`]?(?: is| was)?[ \\t]{0,3}[:=#@]?[ \\t]{0,3}[("'\`[{<]{0,2}(?:0x)?$`
/** Words that merely end in "id", unlike `traceid`. */
const BEFORE_NO_ID = '[vV]al|\\b(?:[sS]a|[pP]a|[lL]a|[dD]|[aA]?[vV]o|[gG]r|[hH]ybr|[rR]ap)'
const ID_LABEL = new RegExp(
  `(?:(?:\\b|_)(?:ids?|Ids?|IDs?|uuid|UUID|[tT]race|[sS]pan|[cC]ommit|[sS]ession|sha\\d*|SHA-?\\d*|md5|[hH]ash|[dD]igest|[cC]ontainer|[aA]ddr(?:ess)?|pc|sp|fp|nid|tid|[tT]hread|[rR]evision|[vV]ersion|[bB]uild|[pP]ort)|[a-z](?:Id|ID|(?<!${BEFORE_NO_ID})id)|\\w@|\\bat(?= 0x))${TO_VALUE}`,
)
const TOKEN_LABEL = new RegExp(`(?:token|session|cookie|ticket|bearer|credentials?)${TO_VALUE}`, 'i')
const BYTES_LABEL = new RegExp(
  `(?:bytes?|hex|data|payload|value|key|frame|buf(?:fer)?|body|message|msg|record|packet|raw|request|response|reply|sen[dt]|sending|got|get|receiv\\w+|recv|read|wr[io]te|returns?)\\W{0,6}(?:\\w{1,8}\\W{1,3}){0,2}(?:0x)?$`,
  'i',
)
/** What opens a literal or a wrapper around it, as in `Some(b"`, `[]byte{0x`, `<Buffer ` and `{"type":"Buffer","data":[`. */
const OPENINGS = [
  String.raw`[^\w,;\n]`,
  String.raw`[\w.]{1,40}(?=[([{<!]|::)`,
  String.raw`\b(?:[bBrR]{1,2}(?=\\*["'])|new |0x|u?(?:byte|int8)\b|u8\b|\d{1,9}\))`,
  String.raw`(?:Slow|Fast)?Buffer |type\W{1,12}Buffer\W{1,12}data|0\\?":`,
]
const behindLabel = (labels: string): RegExp => new RegExp(`(?<=(?:${labels})(?:${OPENINGS.join('|')}){1,24})`, 'iy')
/** Other labels of bytes, such as "got" and "key", also stand before tokens. */
const VALUE_LABEL = behindLabel('payload|value|body|bytes|frame|hex')
const DATA_LABEL = behindLabel('payload|value')
const COUNTED_LABEL = new RegExp(
  `(?:partitions?|replicas?|isr|ids|nodes|brokers|leaders?|voters|observers|offsets|ports|versions|epochs|codes|keys|sizes|counts|latenc\\w+|assign\\w+|lags?)${TO_VALUE}`,
  'i',
)

/** Whether the word before an offset says that an id, a hash or an address follows. */
export const isLabelledAsId = (text: string, at: number): boolean => ID_LABEL.test(labelAt(text, at))

/** The same for something that grants access. */
export const isLabelledAsToken = (text: string, at: number): boolean => TOKEN_LABEL.test(labelAt(text, at))

/**
 * Whether the bytes at an offset of a short log are such a token, as text. SASL's tokens are not, and a line that was
 * pasted alone is meant to be read. A long log counts them among its strays.
 */
export function isAccessToken(source: SourceText, at: number, bytes: Uint8Array): boolean {
  const { text, log } = source
  if (log || !isLabelledAsToken(text, at) || bytes.includes(0) || !isReadable(bytes) || isScram(bytes)) return false
  const [first, last] = [skipSpace(text, 0, text.length), trimEnd(text, 0, text.length)]
  return source.lineAt(first) < source.lineAt(last)
}

/** Each message of SCRAM begins with one letter and a comma or an equals sign (RFC 5802). */
const isScram = ([first, second]: Uint8Array): boolean => first! >= 0x61 && (second === 0x2c || second === 0x3d)

/** Whether one of the last words before an offset says that bytes follow. */
export const isLabelledAsBytes = (text: string, at: number): boolean => BYTES_LABEL.test(labelAt(text, at))

/** Whether the word before an offset calls it a value or a frame, whatever literal holds it. */
export const isLabelledAsValue = (text: string, at: number): boolean => matchesAt(VALUE_LABEL, text, at)

/** The same for the words that name an application's data. */
export const isLabelledAsData = (text: string, at: number): boolean => matchesAt(DATA_LABEL, text, at)

function matchesAt(label: RegExp, text: string, at: number): boolean {
  label.lastIndex = at
  return label.test(text)
}

/** Whether the list at an offset has numbers of partitions, brokers or the like. */
export function isCounted(text: string, at: number, values?: Uint8Array): boolean {
  if (COUNTED_LABEL.test(labelAt(text, at))) return true
  if (!values) return false
  const areClose = Math.max(...values.subarray(0, 256)) - Math.min(...values.subarray(0, 256)) < 2 * values.length
  const isRising = values.every((value, i) => i === 0 || value > values[i - 1]!)
  return (isRising || (areClose && new Set(values).size === values.length)) && !isLabelledAsBytes(text, at)
}

const MIN_TEXT_BYTES = 5

/** Whether bytes are readable text, which random numbers hardly ever are. */
export function isReadable(bytes: Uint8Array): boolean {
  const ascii = bytes.filter((byte) => (byte >= 0x20 && byte < 0x7f) || byte === 0x0a || byte === 0x09 || byte === 0x0d)
  const letters = ascii.filter((byte) => byte >= 0x61 && byte <= 0x7a)
  const isJson = (bytes[0] === 0x7b || bytes[0] === 0x5b) && ascii.includes(0x22)
  return (
    bytes.length >= MIN_TEXT_BYTES &&
    ascii.length >= 0.9 * bytes.length &&
    (isJson || letters.length * 2 >= bytes.length)
  )
}
