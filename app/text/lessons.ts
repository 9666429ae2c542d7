/** The lessons: the illustrated connection, and the short ones after it (`LESSONS`), which are also called chapters. */

export interface LessonInfo {
  /** Its name in URLs. */
  readonly id: string
  readonly title: string
  /** A summary in one sentence. */
  readonly about: string
  /** The APIs that it helps to understand. */
  readonly apis: readonly string[]
}

/** The ids of the chapters that apply to every API. */
const GENERAL_CHAPTERS: readonly string[] = ['headers', 'classic', 'tags']

/** The chapters that help with an API, followed by the general ones. */
export const lessonsFor = (api: string): readonly LessonInfo[] => [
  ...LESSONS.filter(({ id, apis }) => apis.includes(api) && !GENERAL_CHAPTERS.includes(id)),
  ...LESSONS.filter(({ id }) => GENERAL_CHAPTERS.includes(id)),
]

/** The first lesson, which comes before the chapters. */
export const CONNECTION_LESSON = {
  id: undefined,
  title: 'The illustrated Kafka connection',
  about: 'A producer sends a record, a consumer fetches it: every message between them, with every byte explained.',
} as const

/** The first lesson has no page of its own: it is below the table of contents. */
export const CONNECTION_HREF = 'learn/#connection'

export const LEARN_TITLE = 'Learn the Kafka protocol'

export const LESSONS: readonly LessonInfo[] = [
  {
    id: 'versions',
    title: 'Version negotiation',
    about: 'How a broker responds to a request that is too new for it.',
    apis: ['ApiVersions'],
  },
  {
    id: 'headers',
    title: 'Header versions',
    about: 'One byte more in the newer header, and one exception.',
    apis: ['ApiVersions', 'Metadata', 'ControlledShutdown'],
  },
  {
    id: 'classic',
    title: 'Classic and compact',
    about: 'The same fields with two kinds of lengths.',
    apis: ['Metadata', 'CreateTopics', 'ListOffsets'],
  },
  {
    id: 'tags',
    title: 'Tagged fields',
    about: 'Optional fields that a decoder can skip.',
    apis: ['ApiVersions', 'Fetch', 'Vote'],
  },
  {
    id: 'batch',
    title: 'A record batch from the inside',
    about: 'What all records have in common is written once.',
    apis: ['Produce', 'Fetch', 'ShareFetch'],
  },
  {
    id: 'compression',
    title: 'Compression',
    about: 'The records of a batch as one gzip stream.',
    apis: ['Produce', 'Fetch', 'PushTelemetry'],
  },
  {
    id: 'assignment',
    title: 'An assignment inside SyncGroup',
    about: 'One format nested in the bytes of another.',
    apis: [
      ...['FindCoordinator', 'JoinGroup', 'SyncGroup', 'Heartbeat', 'LeaveGroup', 'OffsetCommit', 'OffsetFetch'],
      ...['DescribeGroups', 'ConsumerGroupHeartbeat', 'ConsumerGroupDescribe'],
    ],
  },
  {
    id: 'marker',
    title: 'A transaction marker',
    about: 'A marker after the records commits or aborts them.',
    apis: ['InitProducerId', 'AddPartitionsToTxn', 'EndTxn', 'TxnOffsetCommit', 'AddOffsetsToTxn', 'WriteTxnMarkers'],
  },
]
