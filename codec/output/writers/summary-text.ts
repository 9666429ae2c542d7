/** A summary for people: the labels and columns of its tables, which the site shares, and all of it as text or Markdown. */
import { visibleText } from '../../bytes/visible-text.ts'
import { quoteFilterValue } from '../../analysis/filter/filter-fields.ts'
import { type AssignedTopic, formatAssignment } from '../../analysis/model/members.ts'
import { sumOf } from '../../bytes/lists.ts'
import { rankByMention } from '../../analysis/findings/evidence.ts'
import { nestFindings } from '../../analysis/findings/finding.ts'
import type { Summary, SummaryFinding } from '../../analysis/summary/summary.ts'
import type { TrafficFigures, TrafficTables } from '../../analysis/summary/traffic.ts'
import { formatRounded, formatCount, formatDuration, formatSize } from '../../bytes/quantities.ts'
import {
  describeChecked,
  describeCoverage,
  describeNoFindings,
  FINDINGS_CAVEAT,
  isNothingRead,
} from '../../conversation/coverage.ts'
import { inTable } from '../frame/field-lines.ts'

interface FigureColumn {
  readonly key: keyof TrafficFigures
  readonly title: string
  readonly about: string
  readonly format: (value: number) => string
}

const millis = (value: number): string => formatDuration(value * 1000)

export const FIGURE_COLUMNS: readonly FigureColumn[] = [
  { key: 'requests', title: 'Requests', about: 'Requests sent', format: formatRounded },
  { key: 'bytes', title: 'Bytes', about: 'Requests and responses together', format: formatSize },
  { key: 'errors', title: 'Errors', about: 'Failed requests, without routine error codes', format: formatRounded },
  {
    key: 'p50Ms',
    title: 'p50',
    about: 'Median latency, without long polls and time queued behind them. Omitted where long polls dominate',
    format: millis,
  },
  { key: 'p99Ms', title: 'p99', about: '99th percentile of the same', format: millis },
  {
    key: 'longPolls',
    title: 'Long polls',
    about: 'Requests that waited for records or group members',
    format: formatRounded,
  },
  {
    key: 'queuedMs',
    title: 'Queued',
    about: 'Total time spent behind long polls on the same connection',
    format: (value) => (value === 0 ? '–' : millis(value)),
  },
  { key: 'produced', title: 'Produced', about: 'Records in Produce requests', format: formatRounded },
  { key: 'fetched', title: 'Fetched', about: 'Records in Fetch responses or log files', format: formatRounded },
  { key: 'recordsPerBatch', title: 'Records/batch', about: 'Mean number of records in a batch', format: formatRounded },
  {
    key: 'compressionRatio',
    title: 'Compression',
    about: 'Uncompressed size divided by size on the wire',
    format: (value) => `${value.toFixed(1)}×`,
  },
]

export const formatFigure = (figures: TrafficFigures, { key, format }: FigureColumn): string =>
  figures[key] === null ? '–' : format(figures[key])

export interface LabelledRow {
  readonly name: string
  readonly detail: string
  /** The filter that selects the exchanges of this row. */
  readonly filter: string
  readonly figures: TrafficFigures
  /** For a client: a few sentences on what it does. */
  readonly lines?: readonly string[]
}

export interface LabelledTable {
  /** In the singular. */
  readonly title: string
  readonly rows: readonly LabelledRow[]
}

export function labelTables({ clients, apis, topics, brokers }: TrafficTables): LabelledTable[] {
  const row = (
    figures: TrafficFigures,
    name: string,
    detail: string,
    key: string,
    values: readonly string[],
  ): LabelledRow => ({
    figures,
    name,
    detail,
    filter: values.map((value) => `${key}=${quoteFilterValue(value)}`).join(' || '),
  })
  return [
    {
      title: 'Client',
      rows: clients.map((one) => ({
        ...row(one, one.id || '(no client id)', [one.software, one.version].join(' ').trim(), 'client', [one.id]),
        lines: one.activity,
      })),
    },
    {
      title: 'API',
      rows: apis.map((one) => row(one, one.name, '', 'api', [one.apiKey < 0 ? String(one.apiKey) : one.name])),
    },
    {
      title: 'Topic',
      rows: topics.map((one) =>
        row(one, one.name, one.clusters ? `total of ${one.clusters.length} clusters` : '', 'topic', [one.name]),
      ),
    },
    {
      title: 'Broker',
      rows: brokers.map((one) => {
        const addresses = one.addresses.join(', ')
        return row(
          one,
          one.id === null ? addresses : `Broker ${String(one.id)}`,
          one.id === null ? '' : addresses,
          'broker',
          one.addresses,
        )
      }),
    },
  ]
}

interface Grid {
  readonly title: string
  /** The first row has the column titles. */
  readonly rows: readonly (readonly string[])[]
  /** Columns from this one on are numbers. */
  readonly firstNumber: number
  readonly omitted: number
  /** Sentences below the table, each for a row. */
  readonly notes?: readonly string[]
}

type Paint = (ink: 'dim' | 'bold' | 'error' | 'warning', text: string) => string

/** JSON has all rows. */
const MAX_ROWS = 50
const TEXT_WIDTH = 110
const MAX_ASSIGNMENT_WIDTH = 80

/** A long one is reduced to its totals and its first topics. */
function formatShortAssignment(topics: readonly AssignedTopic[]): string {
  const whole = formatAssignment(topics)
  if (whole.length <= MAX_ASSIGNMENT_WIDTH) return whole
  const count = sumOf(topics, ({ partitions }) => partitions.length)
  const totals = `… (${formatCount(count, 'partition')} of ${formatCount(topics.length, 'topic')})`
  const start = whole.slice(0, MAX_ASSIGNMENT_WIDTH - totals.length)
  return (/^.*[,;] /.exec(start)?.[0] ?? start) + totals
}

function gridsOf(summary: Summary): Grid[] {
  const tables = labelTables(summary).map(({ title, rows }) => ({
    title: `${title}s`,
    rows: [
      [title, ...FIGURE_COLUMNS.map((column) => column.title)],
      ...rows
        .slice(0, MAX_ROWS)
        .map(({ name, detail, figures }) => [
          detail === '' ? name : `${name} (${detail})`,
          ...FIGURE_COLUMNS.map((column) => formatFigure(figures, column)),
        ]),
    ],
    firstNumber: 1,
    omitted: Math.max(0, rows.length - MAX_ROWS),
    notes: [
      ...new Set(
        rows.slice(0, MAX_ROWS).flatMap(({ name, lines = [] }) => (lines[0] ? `${name}: ${lines.join(' ')}` : [])),
      ),
    ],
  }))
  const seconds = (time: number | null): string => (time === null ? 'end' : `${time.toFixed(3)} s`)
  const groups = summary.groups.map(({ cluster, group, protocol, assignments, omitted }) => ({
    title: `Group ${group} (${protocol} protocol${cluster === undefined ? '' : `, cluster ${cluster}`})`,
    rows: [
      ['Client', 'Member', 'Partitions', 'From', 'To'],
      ...assignments
        .slice(-MAX_ROWS)
        .map(({ client, member, topics, from, to }) => [
          client,
          member,
          formatShortAssignment(topics),
          seconds(from),
          seconds(to),
        ]),
    ],
    firstNumber: 3,
    omitted: omitted + Math.max(0, assignments.length - MAX_ROWS),
  }))
  return [...tables, partitionGrid(summary), ...groups].filter(({ rows }) => rows.length > 1)
}

/** The partitions that findings name and the busiest, without those that only Metadata names. A row for each consumer. */
function partitionGrid({ partitions, findings, coverage }: Summary): Grid {
  const isCounted = !coverage.truncated['omitted-records']
  const used = partitions.filter(({ records, consumers }) => records > 0 || consumers.length > 0)
  const rankOf = rankByMention(findings.map(({ message }) => message))
  const ranked = used.toSorted(
    (a, b) => rankOf(`${a.topic}-${a.partition}`) - rankOf(`${b.topic}-${b.partition}`) || b.records - a.records,
  )
  const shown = new Set(ranked.slice(0, MAX_ROWS))
  const figure = (value: number | null | undefined): string => (typeof value === 'number' ? formatRounded(value) : '–')
  const rows = used
    .filter((one) => shown.has(one))
    .flatMap(({ cluster, topic, partition, leader, produced, fetched, share, logEndOffset, consumers }) => {
      const own = [
        figure(isCounted ? produced : null),
        figure(isCounted ? fetched : null),
        share === null ? '–' : `${(100 * share).toFixed(0)}%`,
        figure(logEndOffset),
      ]
      return Array.from({ length: Math.max(1, Math.min(consumers.length, MAX_ROWS)) }, (_, i) => {
        const { client, group, position, committed, lag } = consumers[i] ?? {}
        return [
          i > 0 ? '' : `${topic}-${partition}${cluster === undefined ? '' : ` (cluster ${cluster})`}`,
          i > 0 ? '' : leader === null ? '–' : `Broker ${leader}`,
          [client, group && group !== client && `(${group})`].filter(Boolean).join(' ') || '–',
          ...(i === 0 ? own : ['', '', '', '']),
          ...[position, committed, lag].map(figure),
        ]
      })
    })
  return {
    title: 'Partitions',
    rows: [
      [
        'Partition',
        'Leader',
        'Consumer',
        'Produced',
        'Fetched',
        'Share',
        'Log end',
        'Position',
        'Committed',
        'Unfetched',
      ],
      ...rows,
    ],
    firstNumber: 3,
    omitted: used.length - shown.size,
  }
}

function textGrid({ title, rows, firstNumber }: Grid, paint: Paint): string {
  const cells = rows.map((row) => row.map(visibleText))
  const widths = cells[0]!.map((_, i) => Math.max(...cells.map((row) => row[i]!.length)))
  const [head, ...lines] = cells.map(
    (row) =>
      `  ${row.map((cell, i) => (i < firstNumber ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join('  ')}`,
  )
  return [paint('bold', visibleText(title)), paint('dim', head!), ...lines].join('\n')
}

function markdownGrid({ title, rows, firstNumber }: Grid): string {
  const [head, ...body] = rows.map((row) => row.map(inTable))
  const lines = [head!, head!.map((_, i) => (i < firstNumber ? '---' : '---:')), ...body].map(
    (row) => `| ${row.join(' | ')} |`,
  )
  return [`## ${inTable(title)}`, '', ...lines].join('\n')
}

/** ` (3 times, 9.3 s to 21.0 s)`. */
function whenOf({ count: times, start, end }: SummaryFinding): string {
  const [from, to] = [start, end].map((time) => time?.toFixed(1))
  const parts = [
    times > 1 && formatCount(times, 'time'),
    from && (from === to ? `at ${from} s` : `${from} s to ${to!} s`),
  ]
  return parts.some(Boolean) ? ` (${parts.filter(Boolean).join(', ')})` : ''
}

const wrap = (text: string): string[] =>
  visibleText(text).match(new RegExp(`\\S.{0,${TEXT_WIDTH}}(?= |$)|\\S+`, 'g')) ?? []

/** JSON has all effects. */
const MAX_EFFECTS = 8

/** An effect is shown without its advice: that of the cause holds. */
const listEffects = (effects: readonly SummaryFinding[]): string[] => [
  ...effects
    .slice(0, MAX_EFFECTS)
    .map(({ message, advice }) => message.slice(0, message.length - advice.length).trim()),
  ...(effects.length > MAX_EFFECTS ? [`${formatCount(effects.length - MAX_EFFECTS, 'more effect')}.`] : []),
]

function textFinding(finding: SummaryFinding, effects: readonly SummaryFinding[], paint: Paint): string {
  const { severity, code, message, filter, path } = finding
  const evidence = filter === null ? [] : [paint('dim', `See ${path ? `${path} in ` : ''}--filter '${filter}'`)]
  return [
    `${paint(severity === 'info' ? 'dim' : severity, severity)} ${paint('bold', code)}${whenOf(finding)}`,
    ...wrap(message),
    ...evidence,
    ...listEffects(effects).flatMap((text) =>
      wrap(text).map((line, i) => paint('dim', `${i === 0 ? '-' : ' '} ${line}`)),
    ),
  ].join('\n  ')
}

const markdownFinding = (finding: SummaryFinding, effects: readonly SummaryFinding[]): string =>
  [
    `- **${finding.severity}** \`${finding.code}\`${whenOf(finding)}: ${inTable(finding.message)}`,
    ...listEffects(effects).map((text) => `  - ${inTable(text)}`),
  ].join('\n')

export function formatSummary(summary: Summary, format: 'text' | 'markdown', paint: Paint = (_, text) => text): string {
  const { clients, brokers, duration, findings, omittedFindings, coverage } = summary
  const isText = format === 'text'
  const totals = [
    formatCount(
      clients.reduce((sum, { requests }) => sum + requests, 0),
      'request',
    ),
    formatCount(clients.length, 'client'),
    formatCount(brokers.length, 'broker'),
    ...(duration === null ? [] : [formatDuration(duration * 1e6)]),
  ]
  const blocks = [
    totals.join(', '),
    ...describeCoverage(coverage),
    !isText && '## Findings',
    findings.length === 0 &&
      `${isNothingRead(coverage) ? '' : `${describeNoFindings(coverage)}. `}${describeChecked(coverage)}`,
    findings.length === 0 && !isNothingRead(coverage) && FINDINGS_CAVEAT,
    ...nestFindings(findings).map(({ finding, effects }) =>
      isText ? textFinding(finding, effects, paint) : markdownFinding(finding, effects),
    ),
    omittedFindings > 0 &&
      `${formatCount(omittedFindings, 'event')} could not be considered: there are too many different findings.`,
    ...gridsOf(summary).flatMap((grid) => [
      isText ? textGrid(grid, paint) : markdownGrid(grid),
      grid.notes?.map((note) => (isText ? `  ${wrap(note).join('\n    ')}` : `- ${inTable(note)}`)).join('\n'),
      grid.omitted > 0 && `${formatCount(grid.omitted, 'more row')} not shown; see --format json.`,
    ]),
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}
