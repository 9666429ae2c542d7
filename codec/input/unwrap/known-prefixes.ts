/**
 * The prefixes that containers, system logs and loggers put before each line. They have a fixed shape, so they are not
 * taken for a record's key. Each pattern ends with one separator: further white space is the line's own indentation.
 */

const DATE =
  '\\d{4}[-/.]\\d\\d[-/.]\\d\\d|\\d\\d[/.]\\d\\d[/.]\\d{4}|\\d\\d/\\d\\d/\\d\\d|\\d\\d-\\d\\d(?= )|[A-Z][a-z]{2} [ \\d]?\\d'
const CLOCK = '[012]?\\d:[0-5]\\d:[0-6]\\d(?:[.,]\\d{1,9}|:\\d{3})?(?: ?(?:Z|UTC|GMT|[AP]M|[+-]\\d\\d:?\\d\\d))?'
const TIME = `(?:(?:${DATE})[T ,_]{1,2})?${CLOCK}`
const LEVELS = 'TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|FATAL|SEVERE|FINE(?:R|ST)?|TRC|DBG|INF|WRN|ERR'
const LEVEL = `(?:(?:${LEVELS})\\b|\\[ ?(?:${LEVELS}|${LEVELS.toLowerCase()}) ?\\])`
/** With `=`, it is the context of a Kafka client, such as `[Producer clientId=a]`, and belongs to the message. */
const THREAD = '\\[[^\\]=,\\n]{1,80}\\]'
const SOURCE_FILE = '[\\w./-]{1,80}\\.[a-z]{1,5}:\\d{1,6}'
const QUALIFIED_NAME = '[A-Za-z][\\w$]{0,60}(?:(?:\\.|::)[A-Za-z][\\w$]{0,60}){1,12}(?::\\d{1,6})?'
const LOGGER_NAME = `(?:${SOURCE_FILE}:?|${QUALIFIED_NAME}(?::| {1,40}[-:])|[A-Za-z][\\w$]{0,60} {1,40}[-:])`
const GAP = '(?: [-|] |[ \\t]{1,4})'
const END = '(?:[ \\t]|$)'
/** What follows the level: Spring's process id, threads, the logger. */
const AFTER_LEVEL = `(?: {1,3}\\d{1,7} ---)?(?:${GAP}${THREAD}(?=[ \\t])){0,3}(?:${GAP}${LOGGER_NAME}(?=${END})|:| [-|](?= ))?`
const BEFORE_LEVEL = `(?:${THREAD}${GAP}|[\\w.]{1,80} - ){0,2}`
const LOG_FILE = '[\\w./\\\\-]{1,200}\\.(?:log|txt|out|jsonl?)(?:\\.\\d{4}(?:-\\d\\d){2,3}(?=:|-\\d+-)|\\.\\d{1,12})?'
/** Not the start of a time or a date. */
const LINE_NUMBER = '[1-9]\\d{0,8}(?::(?!\\d\\d:\\d\\d[., ])|-(?!\\d\\d-\\d\\d[T ]))'

export interface KnownPrefix {
  /** Sticky. */
  readonly pattern: RegExp
  /** Whether a key can look the same, so that it counts only if it is the same on several lines. */
  readonly mustRepeat?: true
  /** Whether it ends with a line number, so that it counts only if the numbers rise. */
  readonly isNumbered?: true
  /** It names a host as a container's prefix does, but topics often hold such lines as values. */
  readonly isSyslog?: true
  /** Who adds it. A container's prefix tells replicas apart. A logger's prefix can also be the start of a record's value. */
  readonly of?: 'container' | 'logger'
}

const prefix = (pattern: string, traits?: Omit<KnownPrefix, 'pattern'>): KnownPrefix => ({
  pattern: new RegExp(`[ \\t]{0,16}(?:${pattern})`, 'my'),
  ...traits,
})

/** strace and tcpdump print a time of their own, and their readers need it. */
const OWN_TIME =
  '(?:\\d{4}-\\d\\d-\\d\\d )?[\\d:.]{8,18} (?:\\w{1,20}\\(|<\\.\\.\\. |\\+\\+\\+ |--- |\\[[ \\da-f]{1,20}\\] \\w{1,20}\\(|.{0,200}\\b(?:IP6?|IPv[46]|ARP|MPLS|STP|LLDP|ethertype)[ ,].{0,600}(?:length|tcp|UDP| > ))'

const OF_CONTAINER = { of: 'container' } as const
const REPEATED_CONTAINER = { of: 'container', mustRepeat: true } as const
const OF_LOGGER = { of: 'logger' } as const

/** A more specific pattern comes before one that matches only its start. */
export const KNOWN_PREFIXES: readonly KnownPrefix[] = [
  // docker compose pads the container's name with at least one more space. A web page can collapse them.
  prefix(
    '[A-Za-z][\\w.-]{0,80}[-_]\\d{1,3} {2,60}\\|(?: |$)|[\\w-]{1,80}\\.\\d{1,3}\\.\\w{12,25}@\\S{1,80} {1,60}\\|(?: |$)',
    OF_CONTAINER,
  ),
  // A short name can consist of hex digits, as "db" does. Bytes have no bar behind them.
  prefix('(?![\\da-fA-F]{4,} )[A-Za-z][\\w.-]{0,80}(?: {2,60}|[-_]\\d{1,3} )\\|(?: |$)', REPEATED_CONTAINER),
  // grep, with line numbers or file names. Lines of context have hyphens for the colons.
  prefix(`(?:${LOG_FILE}[:-])?${LINE_NUMBER}`, { isNumbered: true }),
  prefix(`${LOG_FILE}[:-]`, { mustRepeat: true }),
  // kubectl logs --prefix, stern, and the test runner of CodeCrafters
  prefix(
    '\\[pod/[\\w.-]{1,253}/[\\w.-]{1,63}\\](?: |$)|(?:remote: )?\\[(?:your_program|tester::#\\w{1,9}|stage-\\d{1,3})\\](?: |$)',
    OF_CONTAINER,
  ),
  prefix('[a-z][a-z\\d-]{0,60}-[a-z\\d]{8,10}-[a-z\\d]{5} [a-z][a-z\\d-]{0,62}(?: |$)', REPEATED_CONTAINER),
  // journalctl, syslog and Heroku
  prefix(
    `${TIME} (?!${LEVEL})(?:[\\w.-]{1,64} )?[\\w./@-]{1,64}\\[[\\w.]{1,20}\\]:(?: |$)|[A-Z][a-z]{2} [ \\d]\\d ${CLOCK} (?!${LEVEL})[\\w.-]{1,64} [\\w./@-]{1,64}:(?: |$)`,
    { of: 'container', isSyslog: true },
  ),
  // The log files of Kubernetes nodes, and "gh run view --log"
  prefix(
    `${TIME} std(?:out|err) F(?: |$)|[^\\t\\n]{1,80}\\t[^\\t\\n]{1,80}\\t\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{7}Z(?: |$)`,
  ),
  // Log4j, Logback, Spring, zap, tracing, AWS Lambda, Python's logging and klog
  prefix(`\\[?${TIME}\\]?(?:\\t[\\da-f-]{36})?${GAP}${BEFORE_LEVEL}${LEVEL}\\]?${AFTER_LEVEL}${END}`, OF_LOGGER),
  prefix(
    `(?:${THREAD} )?${LEVEL}(?: {1,2}${THREAD})? {1,2}${QUALIFIED_NAME} -(?: |$)|(?:${LEVELS}):[a-z_][\\w.]{0,80}:|[IWEF]\\d{4} ${CLOCK} {1,7}\\d{1,7} ${SOURCE_FILE}\\](?: |$)`,
    OF_LOGGER,
  ),
  // A time alone, as from kubectl, docker and Go's logger. Before a tab or a bar, it is a key.
  prefix(
    `(?!${OWN_TIME})(?:\\[[\\w-]{1,30}\\] )?(?:\\[${TIME}\\]:?|${TIME}:?)(?: ${SOURCE_FILE}:)?(?: (?![|:,;] )|$)`,
    OF_LOGGER,
  ),
]

const ANY_TIME = new RegExp(TIME, 'g')

/** What is the same in all prefixes of one container. docker compose widens its padding when another one starts. */
export const nameContainer = (prefix: string): string => prefix.replace(ANY_TIME, '').replace(/\s+/g, '')

const MONTHS = 'JanFebMarAprMayJunJulAugSepOctNovDec'
const TIME_PARTS =
  /(?:(?:(\d{4})[-/.](\d\d)[-/.](\d\d)|([A-Z][a-z]{2}) ([ \d]?\d))[T ,_]{1,2})?(\d\d?):(\d\d):(\d\d)(?:[.,:](\d{1,9}))?(?: ?([AP])M| ?([+-])(\d\d):?(\d\d))?/g
const FRACTION = 9

/**
 * The first time in a prefix that has a fraction of a second, or else the first, in microseconds since 1970. Without a zone it counts as UTC. A missing year is 1970, and
 * a missing or ambiguous date is its first day, so only differences are meaningful then.
 */
export function parsePrefixTime(prefix: string): number | undefined {
  const times = [...prefix.matchAll(TIME_PARTS)]
  const parts = times.find((time) => time[FRACTION] !== undefined) ?? times[0]
  if (!parts) return undefined
  const [, year = 1970, month, day, monthName = 'Jan', dayOfName = 1, hours, minutes, seconds, fraction = ''] = parts
  const [half, sign, zoneHours = 0, zoneMinutes = 0] = parts.slice(10)
  const monthIndex = month === undefined ? Math.max(0, MONTHS.indexOf(monthName)) / 3 : Number(month) - 1
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (half === 'P' ? 12 : 0)
  const zone = (Number(zoneHours) * 60 + Number(zoneMinutes)) * (sign === '-' ? -1 : 1)
  const time = Date.UTC(
    Number(year),
    monthIndex,
    Number(day ?? dayOfName),
    hour,
    Number(minutes) - zone,
    Number(seconds),
  )
  return time * 1000 + Number(fraction.padEnd(6, '0').slice(0, 6))
}
