/**
 * The course: the one table that gives its units their order and their names. A new story is one more row.
 * Keep it out of the first scripts. The router gets the stories' ids from the build, as `virtual:story-ids`.
 */

interface UnitRow {
  /** The folder under `learn/`, except for exercises. Progress is stored under it, so it must not change. */
  readonly id: string
  readonly kind: 'lesson' | 'chapter' | 'story' | 'exercises' | 'stages' | 'project'
  /** Its one name, on its card, on its page and in the search. For a story, its question. */
  readonly name: string
  /** One line about it. For a story, its subject in Kafka's terms. */
  readonly about: string
  /** Whether its card takes two of the five columns. */
  readonly isWide?: true
  /** For a chapter: the APIs that it helps to understand. */
  readonly apis?: readonly string[]
  /** For exercises and stages: their folders under `exercises/`, in order. */
  readonly exercises?: readonly string[]
  /** All its folders under `exercises/`, if some have nothing to solve. */
  readonly pages?: readonly string[]
}

interface PartRow {
  /** Its anchor on `learn/`. */
  readonly id: string
  readonly name: string
  readonly about: string
  readonly units: readonly UnitRow[]
}

const story = (id: string, name: string, about: string): UnitRow => ({ id, kind: 'story', name, about })

const chapter = (id: string, name: string, about: string, apis: string): UnitRow => ({
  id,
  kind: 'chapter',
  name,
  about,
  apis: apis.split(' '),
})

const exercises = (id: string, name: string, about: string, ids: string): UnitRow => ({
  id,
  kind: 'exercises',
  name,
  about,
  exercises: ids.split(' '),
})

const wide = (row: UnitRow): UnitRow => ({ ...row, isWide: true })

const FIRST_STAGES = {
  'broker-correlation-id': 'Correlation id',
  'broker-unsupported-version': 'Unsupported version',
  'broker-api-versions': 'ApiVersions',
  'broker-metadata': 'Metadata',
  'broker-describe-topic-partitions': 'DescribeTopicPartitions',
  'broker-produce': 'Produce',
  'broker-fetch': 'Fetch',
}

const CLIENT_STAGES = {
  'broker-metadata-v4': 'Metadata v4',
  'broker-produce-v3': 'Produce v3',
  'broker-fetch-v4': 'Fetch v4',
  'broker-offsets': 'Offsets beyond 0',
  'broker-list-offsets': 'ListOffsets',
  'broker-init-producer-id': 'InitProducerId',
}

/** The stages of "Write a broker", by their folders under `exercises/`. */
export const STAGE_NAMES: Readonly<Record<string, string>> = { ...FIRST_STAGES, ...CLIENT_STAGES }

// prettier-ignore
const TABLE: readonly PartRow[] = [
  {
    id: 'first-connection',
    name: 'The first connection',
    about: 'What a client says first, and to whom.',
    units: [
      wide({
        id: 'connection',
        kind: 'lesson',
        name: 'The illustrated Kafka connection',
        about: 'A producer sends a record, and a consumer fetches it. Every byte of their messages is explained.',
      }),
      chapter('versions', 'Version negotiation', 'How a client finds out which versions a broker supports.', 'ApiVersions'),
      story('bootstrap', 'Why does bootstrap work, but producing fail?', 'Bootstrap servers and advertised listeners'),
      exercises('header-exercises', 'Read and write a header', 'Find a request’s id, then write an integer and a string.', 'correlation-id integer string'),
    ],
  },
  {
    id: 'chapters',
    name: 'The bytes',
    about: 'How strings, arrays and optional fields become bytes.',
    units: [
      chapter('classic', 'Classic and compact', 'Older and newer versions write lengths in different ways.', 'Metadata CreateTopics ListOffsets'),
      chapter('tags', 'Tagged fields', 'Optional fields that a decoder can skip.', 'ApiVersions Fetch Vote'),
      chapter('headers', 'Header versions', 'Newer headers are one byte longer, with one exception.', 'ApiVersions Metadata ControlledShutdown'),
      wide(exercises('request-exercises', 'Write a request by hand', 'Start with a single length, and end with a whole request.', 'array-count compact-string varint tagged-field repair api-versions')),
    ],
  },
  {
    id: 'producing',
    name: 'Producing',
    about: 'How a record gets from a producer to three brokers.',
    units: [
      chapter('batch', 'A record batch from the inside', 'What all records have in common is written once.', 'Produce Fetch ShareFetch'),
      story('batching', 'What do linger.ms and batch.size do, and which partition does a key get?', 'Batching, keys and size limits'),
      chapter('compression', 'Compression', 'The records of a batch are compressed together.', 'Produce Fetch PushTelemetry'),
      story('replication', 'What does acks=all wait for?', 'Replication, in-sync replicas and the high watermark'),
      story('retry', 'Why is a retried record stored once?', 'Retries and the idempotent producer'),
    ],
  },
  {
    id: 'consuming',
    name: 'Consuming',
    about: 'How consumers keep their place and share the work.',
    units: [
      story('lag', 'Where does a consumer start, and what is lag?', 'Positions, committed offsets and lag'),
      story('group', 'What happens when a second consumer joins?', 'Consumer groups and their rebalance protocols'),
      chapter('assignment', 'An assignment inside SyncGroup', 'A consumer’s partitions travel as a message inside a message.',
        'FindCoordinator JoinGroup SyncGroup Heartbeat LeaveGroup OffsetCommit OffsetFetch DescribeGroups ConsumerGroupHeartbeat ConsumerGroupDescribe'),
      story('evicted', 'Why is my consumer thrown out of its group?', 'The poll interval and the session timeout'),
      story('share-group', 'How is a record acquired, released and delivered again?', 'Share groups, Kafka’s queues'),
    ],
  },
  {
    id: 'log',
    name: 'Inside the log',
    about: 'How transactions and compaction change what is stored.',
    units: [
      story('transaction', 'Why does a consumer wait, and why do offsets skip?', 'Transactions, markers and fencing'),
      chapter('marker', 'A transaction marker', 'A special record says whether a transaction committed or aborted.',
        'InitProducerId AddPartitionsToTxn EndTxn TxnOffsetCommit AddOffsetsToTxn WriteTxnMarkers'),
      story('compaction', 'What does the cleaner leave of a batch?', 'Log compaction and tombstones'),
      wide(exercises('batch-exercises', 'Edit a batch by hand', 'Delete a key, write a negative number and compute a checksum.', 'tombstone zigzag crc')),
    ],
  },
  {
    id: 'cluster',
    name: 'The cluster',
    about: 'How a cluster chooses leaders and survives failures.',
    units: [
      story('leader-change', 'How does a client find the new leader?', 'Partition leaders and leader epochs'),
      story('crash', 'What is lost when a leader crashes?', 'Lost records, in-sync replicas and log truncation'),
      story('kraft', 'How is a controller elected, and how does a new topic reach the brokers?', 'KRaft: the quorum and the metadata log'),
    ],
  },
  {
    id: 'security',
    name: 'Security',
    about: 'How a client logs in.',
    units: [
      wide(story('sasl', 'What crosses the wire in PLAIN and SCRAM?', 'Authentication with SASL')),
    ],
  },
  {
    id: 'write-a-broker',
    name: 'Write a broker',
    about: 'Use what you have learned, in any programming language.',
    units: [
      {
        id: 'broker',
        kind: 'stages',
        name: 'Seven stages, from a header to Fetch',
        about: 'Your program responds to a request, and the page checks the response.',
        exercises: Object.keys(FIRST_STAGES),
        pages: ['broker', ...Object.keys(FIRST_STAGES)],
      },
      {
        id: 'client-stages',
        kind: 'stages',
        name: 'Six stages that real clients need',
        about: 'Add older versions, real offsets and two more APIs.',
        exercises: Object.keys(CLIENT_STAGES),
      },
      {
        id: 'broker-client',
        kind: 'project',
        name: 'A real client',
        about: 'The client kcat writes records to your broker and reads them back.',
        pages: ['broker-client'],
      },
    ],
  },
]

export interface Unit extends UnitRow {
  /** Its place in the course, from 1. */
  readonly number: number
  readonly part: Omit<PartRow, 'units'>
  /** The URL of its first page, from the root of the site. */
  readonly href: string
}

export const exerciseHref = (id: string): string => `exercises/${id}/`

/** A unit's folders under `exercises/`, in order. */
export const pagesOf = ({ pages, exercises }: UnitRow): readonly string[] => pages ?? exercises ?? []

function firstHref(row: UnitRow): string {
  const [page] = pagesOf(row)
  return page === undefined ? `learn/${row.id}/` : exerciseHref(page)
}

export const UNITS: readonly Unit[] = TABLE.flatMap(({ units, ...part }) =>
  units.map((row) => ({ ...row, part, href: firstHref(row) })),
).map((unit, i) => ({ ...unit, number: i + 1 }))

export const PARTS = TABLE.map((part) => ({ ...part, units: UNITS.filter((unit) => unit.part.id === part.id) }))

export const unitsOfKind = (...kinds: Unit['kind'][]): readonly Unit[] =>
  UNITS.filter(({ kind }) => kinds.includes(kind))

/** Throws if the table has no such unit. */
export function getUnit(id: string): Unit {
  const unit = UNITS.find((one) => one.id === id)
  if (!unit) throw new RangeError(`The course has no unit ${id}. Add its row to app/text/course.ts.`)
  return unit
}

export const unitAfter = ({ number }: Unit): Unit | undefined => UNITS[number]
export const unitBefore = ({ number }: Unit): Unit | undefined => UNITS[number - 2]

/** The chapters that apply to every API. */
const GENERAL_CHAPTERS: readonly string[] = ['classic', 'tags', 'headers']

/** The chapters that help with an API, followed by the general ones. */
export const chaptersFor = (api: string): readonly Unit[] => [
  ...UNITS.filter(({ id, apis }) => apis?.includes(api) && !GENERAL_CHAPTERS.includes(id)),
  ...GENERAL_CHAPTERS.map(getUnit),
]
