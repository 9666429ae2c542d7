/** Puts a diagnosis into words: its explanations with their doubts, its root cause, or another protocol. */
import { hexDigits } from '../../bytes/hex.ts'
import { formatCount, formatQuantity } from '../../bytes/quantities.ts'
import { visibleText } from '../../bytes/visible-text.ts'
import { type Advice, joinAdvice, toAdvice } from '../../layout/advice.ts'
import { adviseOnProblem } from '../../layout/format-problem.ts'
import type {
  Cause,
  ExplanationDetails,
  Foreign,
  ForeignProtocol,
  Explanation,
  ExplanationCode,
  RootCause,
} from '../diagnosis.ts'
import { isSizeChange, WHOLE_FRAME_CODES } from '../diagnosis.ts'
import { int32At } from '../../bytes/numbers.ts'
import { fieldNameOf } from '../../layout/path.ts'
import { type SentenceContext, SENTENCES, TITLES } from './explanation-texts.ts'
import { withRewriteAdvice } from './format-rewrite.ts'
import { MAX_NEWLINE_BYTES } from '../../nested/values/damage.ts'

const PROTOCOL_NAMES: Record<ForeignProtocol, (facts: ExplanationDetails) => string> = {
  'http-request': (f) => `an HTTP request (${f.line})`,
  'http-response': (f) => `an HTTP response (${f.line})`,
  http2: () => 'the start of an HTTP/2 connection',
  tls: (f) => `a TLS ${f.record} record${f.message === '' ? '' : `, ${f.message}`}, of version ${f.version}`,
  proxy: () => 'the header of the PROXY protocol, in which a load balancer passes on the client address',
  ssh: (f) => `an SSH banner (${f.line})`,
  postgres: (f) => `a PostgreSQL ${f.message}`,
  amqp: (f) => `the header of AMQP ${f.version}`,
  'line-breaks': (f) =>
    `only line breaks, ${formatQuantity(Number(f.count), 'byte')} of CR and LF, as at the end of an HTTP header or from a telnet session`,
  text: (f) => `plain text (${f.line})`,
}

/** Advice that is only an instruction is a remedy. The rest continues the text. */
const ADVICE: Record<ForeignProtocol, string | { readonly remedy: string }> = {
  'http-request': 'A browser, a health check or a metrics scraper is connected to a Kafka port: change its address',
  'http-response': 'The client is connected to a web server or a proxy: check the port of bootstrap.servers',
  http2: 'An HTTP/2 client is connected to a Kafka port: change its address',
  tls: 'One side uses TLS and the other does not: make security.protocol match the listener, or use its other port',
  proxy: 'Kafka does not support it: turn the PROXY protocol off in the load balancer',
  ssh: { remedy: 'Check the port: this one belongs to SSH' },
  postgres: 'A PostgreSQL client is connected to a Kafka port: check its address',
  amqp: 'An AMQP client is connected to a Kafka port: check its address',
  'line-breaks': 'Nothing needs to be fixed, unless a Kafka client should have sent this',
  text: { remedy: 'Check which program sends to this port' },
}

/** The size that Kafka would read, as a sentence; empty where there is none. */
function describeSize({ size, hex, spells, follow }: ExplanationDetails, protocol: ForeignProtocol): string {
  if (size === undefined) return ''
  const text = spells === '' || protocol === 'tls' || protocol === 'postgres' ? '' : `, which spells "${spells}"`
  return ` Kafka would read its first 4 bytes as the size ${size} (0x${hex})${text}, and ${formatQuantity(Number(follow), 'byte')} ${follow === 1 ? 'follows' : 'follow'}.`
}

function adviseOnForeign({ protocol, facts }: Foreign): Advice {
  const text = visibleText(
    `This is not Kafka: it is ${PROTOCOL_NAMES[protocol](facts)}.${describeSize(facts, protocol)}`,
  )
  const advice = ADVICE[protocol]
  return typeof advice === 'string' ? { text: `${text} ${advice}.` } : { text, remedy: `${advice.remedy}.` }
}

/** Sentences about bytes of another protocol. */
export const formatForeign = ({ protocol, facts }: Foreign): string => joinAdvice(adviseOnForeign({ protocol, facts }))

/** The note on a line break after a frame. */
export const formatNewline = (count: number): string =>
  count > MAX_NEWLINE_BYTES
    ? `Padding with zeros (${formatQuantity(count, 'byte')}) follows the frame, as in a buffer that was written in full. It was skipped; a broker would read it as the next size.`
    : `A newline (${formatQuantity(count, 'byte')}) follows the frame, as echo and editors add one. It was skipped; a broker would read it as the start of the next size.`

/** The words for a mistake in the whole frame need no number of places. */
const countPlaces = (code: ExplanationCode, facts: ExplanationDetails = {}): number =>
  WHOLE_FRAME_CODES.has(code) ? 1 : Number(facts.places ?? 1)

/** A few words that name an explanation. */
export function explanationTitle({
  code,
  version,
  also = [],
  facts,
}: Pick<Explanation, 'code' | 'version' | 'also'> & Partial<Pick<Explanation, 'facts'>>): string {
  const counts = new Map<ExplanationCode, number>()
  for (const cause of [{ code, facts }, ...also])
    counts.set(cause.code, (counts.get(cause.code) ?? 0) + countPlaces(cause.code, cause.facts))
  const titles = Array.from(counts, ([one, places], i) => {
    const title = one === 'other-version' ? `${TITLES[one]}: v${version}` : TITLES[one]
    return `${i === 0 ? title : title.replace(/^./, (first) => first.toLowerCase())}${places > 1 ? ` in ${formatCount(places, 'place')}` : ''}`
  })
  return titles.join('; ')
}

/** Explanations whose sentences name a version besides the API. */
const CODES_NAMING_A_VERSION = new Set<ExplanationCode>(['other-version', 'error-35-cut', 'error-35-v0'])

const DOUBTS: Record<NonNullable<Explanation['doubt']>, string> = {
  cut: 'Possible cause, unless the input is truncated: ',
  values: 'Possible cause, although implausible values remain: ',
  others: 'One of several possible causes: ',
  weak: 'Possible cause: ',
}

/** Whether the text of a cause begins by calling it a possible one. It then takes no label such as "Cause". */
export const statesDoubt = (text: string): boolean => Object.values(DOUBTS).some((doubt) => text.startsWith(doubt))

/** The sentences on the first place of a mistake, then on its other places and on the neighbours that fit too. */
function adviseOnCause(code: ExplanationCode, context: SentenceContext): Advice {
  const advice = toAdvice(SENTENCES[code](context))
  const places = countPlaces(code, context.facts)
  const repeats =
    places > 1 ? ` This mistake occurs in ${formatCount(places, 'place')}, and each must be corrected.` : ''
  const { zeros, zerosAt, rest } = context.facts
  const text = advice.text + repeats + describeNeighbours(context.facts)
  if (rest === 'unexplained') return { ...advice, text: `${text} The rest of the frame has another mistake.` }
  if (zeros === undefined) return { ...advice, text }
  const leftovers = `${formatQuantity(Number(zeros), 'zero byte')} at 0x${hexDigits(Number(zerosAt))}`
  return {
    text: `${text} The unused room in the buffer remains as ${leftovers}.`,
    remedy: `${advice.remedy ?? ''} Remove the unused room.`.trim(),
  }
}

function describeNeighbours({ orMissing, orResized, orExtra }: ExplanationDetails): string {
  const either = (names: string | number): string => String(names).replace(/, (?=\w+$)/, ' or ')
  const cases = [
    orMissing && `${either(orMissing)} is missing`,
    orResized && `${either(orResized)} has the wrong width`,
    orExtra && `${either(orExtra)} of another version was written`,
  ].filter(Boolean)
  return cases.length === 0 ? '' : ` The bytes fit about as well if instead ${cases.join(', or if ')}.`
}

/** One mistake of an explanation, in words. */
interface FormattedCause extends Cause, Advice {
  readonly title: string
}

/** The mistakes of an explanation in byte order, and the sentence on the new size, unless one of them has it. */
export function formatCauses(explanation: Explanation): { causes: FormattedCause[]; newSize: string | undefined } {
  const { code, also = [], apiKey, apiName, version, side = 'frame' } = explanation
  const api = apiName === undefined ? 'this API' : `${apiName} v${version}`
  const named = CODES_NAMING_A_VERSION.has(code) ? (apiName ?? api) : api
  const finalSize = sizeAfter(explanation)
  const isOneOfSeveral = also.length > 0
  const causes = [explanation, ...also]
    .sort((a, b) => a.at.offset - b.at.offset)
    .map(({ code: own, at, facts }) => {
      const context = { ...sentenceContext(at, facts, named, side, apiKey), finalSize, isOneOfSeveral }
      const advice = adviseOnCause(own, context)
      return {
        code: own,
        at,
        facts,
        title: explanationTitle({ code: own, version, facts }),
        ...(own === code ? withRewriteAdvice(advice, explanation) : advice),
      }
    })
  const isSizeSaid = finalSize === undefined || causes.some((cause) => cause.code.startsWith('size-'))
  return { causes, newSize: isSizeSaid ? undefined : `The size becomes ${finalSize}.` }
}

/** The remedy is apart only if there is one mistake. */
function adviseOnExplanation(explanation: Explanation): Advice {
  const { causes, newSize } = formatCauses(explanation)
  const doubt = explanation.doubt ? DOUBTS[explanation.doubt] : ''
  const sizeNote = newSize === undefined ? '' : ` ${newSize}`
  if (causes.length > 1) {
    const numbered = causes.map((cause, i) => `(${i + 1}) ${joinAdvice(cause)}`)
    return { text: `${doubt}${causes.length} mistakes. ${numbered.join(' ')}${sizeNote}` }
  }
  const { text, remedy } = causes[0]!
  return remedy === undefined ? { text: doubt + text + sizeNote } : { text: doubt + text, remedy: remedy + sizeNote }
}

/** One sentence or more: what fits, why, and what to do. */
export function formatExplanation(explanation: Explanation): string {
  return joinAdvice(adviseOnExplanation(explanation))
}

/** The new size, where a fix in another place changes it. */
function sizeAfter({ fix }: Explanation): number | undefined {
  const size = fix && fix.changes.length > 1 ? fix.changes.find(isSizeChange)?.bytes : undefined
  return size?.length === 4 ? int32At(size, 0) : undefined
}

function sentenceContext(
  { offset, path }: { offset: number; path: string },
  facts: ExplanationDetails,
  api: string,
  side: string,
  apiKey?: number,
): SentenceContext {
  const at = `0x${hexDigits(offset)}`
  return { facts, at, field: fieldNameOf(path), where: path === '' ? at : `${path} at ${at}`, api, side, apiKey }
}

/** The cause of the problems, as sentences. `best` is the explanation that it comes from, if there is one. */
export function formatRootCause(cause: RootCause, best?: Explanation): string {
  return joinAdvice(adviseOnRootCause(cause, best))
}

/** The same, with the remedy apart. */
export function adviseOnRootCause(cause: RootCause, best?: Explanation): Advice {
  const { code, problem, facts, offset, path } = cause
  if (code === 'foreign') return adviseOnForeign({ protocol: facts.protocol as ForeignProtocol, facts })
  if (problem) {
    const { text, remedy } = adviseOnProblem(problem)
    return { text: pointer(cause) + text, remedy }
  }
  if (best?.code === code) return adviseOnExplanation(best)
  return adviseOnCause(code as ExplanationCode, sentenceContext({ offset, path }, facts, 'this API', 'frame'))
}

/** Says where the mistake is when that is not where the problem was noticed. */
function pointer({ code, offset, path, problem, actual, expected, facts }: RootCause): string {
  const at = `0x${hexDigits(offset)}`
  if (code === 'record-length' && /batchLength$/.test(path))
    return `The length ${actual} at ${at} (${path}) is too small for a message or batch; the minimum is ${expected}. `
  if (code === 'crc' && problem?.covers) {
    const fitsOtherRange = problem.cause?.startsWith('range-') === true
    if (!fitsOtherRange) return 'The CRC does not match. '
    const { start } = problem.covers
    const wrong = problem.cause === 'range-from-epoch' ? ', and not those from partitionLeaderEpoch on' : ''
    return `The checksum must cover everything from byte ${start} (0x${hexDigits(start)}) on${wrong}. `
  }
  if (facts.frames !== undefined)
    return `These bytes are ${facts.frames} frames, each with its own size: decode them one by one. `
  if (code === 'varint-too-long')
    return `From ${at} on, every byte has the continuation bit, but a 32-bit varint has at most 5 bytes. `
  if (code === 'record-count')
    return `Check ${path} (recordCount) at ${at} and lastOffsetDelta: they declare ${expected} records. `
  if (code === 'negative-length' && /clientId$/.test(path))
    return `The client id has the length ${actual}, and only -1 means null. These bytes probably do not begin at the start of a frame. `
  return problem && problem.start === offset ? '' : `Check ${path} at ${at}. `
}
