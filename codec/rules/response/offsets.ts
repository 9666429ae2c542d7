/**
 * The offsets rule: a consumer can advance with the records, they lie within the limits that the response states, and a
 * start or an end is a real offset. A gap proves nothing, because compaction leaves gaps.
 */
import { formatQuantity } from '../../bytes/quantities.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import type { Field } from '../field.ts'
import type { Breach, Pair, Report, RulesByField, StructRule } from './breach.ts'
import { contentOf, exists, show, wrongValue } from './breach.ts'

const CONSUMER_REPLICA_ID = -1
const READ_COMMITTED = 1
/** From this version of Fetch, the first batch is whole whatever its size (KIP-74), and is not down-converted. */
const FIRST_WHOLE_BATCH_VERSION = 4
/** The timestamps of ListOffsets for which every log has an offset. */
const LOG_POSITIONS: Readonly<Record<number, string>> = { [-1]: 'latest', [-2]: 'earliest' }

interface Batch {
  readonly field: Field
  readonly first: number
  readonly last: number
  readonly count: number
}

/** The whole batches. One without records is left out, since it also stands in for records that a log omits. */
function listBatches({ elements, layout }: Field): Batch[] {
  const cursor = new BatchCursor()
  return elements.flatMap((field) =>
    cursor.open(layout.bytes, layout.start(field.row), layout.end(field.row)).next() && cursor.count > 0
      ? { field, first: cursor.baseOffset, last: cursor.lastOffset, count: cursor.count }
      : [],
  )
}

const offsetFieldOf = ({ field }: Batch): Field => [field.get('baseOffset'), field.get('offset')].find(exists) ?? field

/** Followers read past the high watermark. So do KRaft's observers, which may have no id, but send the cluster's. */
function isFromConsumer(request: Field): boolean {
  const id = request.get('ReplicaId').value ?? request.get('ReplicaState').get('ReplicaId').value
  return (id ?? CONSUMER_REPLICA_ID) === CONSUMER_REPLICA_ID && !exists(request.get('ClusterId'))
}

function findDisorder(batches: readonly Batch[]): Breach | undefined {
  let next = 0
  for (const batch of batches) {
    const { field, first, last, count } = batch
    if (first < next)
      return {
        field: offsetFieldOf(batch),
        title: `A batch starts at offset ${first}, but the next free offset is ${next}.`,
        label: `Should be at least ${next}`,
        rule: 'Offsets only increase. The broker sets the base offset of each batch when it appends it.',
      }
    if (last - first + 1 < count && Number.isSafeInteger(last))
      return {
        field: field.get('lastOffsetDelta'),
        title: `A batch has ${formatQuantity(count, 'record')}, but its last offset delta is ${last - first}.`,
        label: `Should be at least ${count - 1}`,
        rule: 'Every record has its own offset, and lastOffsetDelta covers them all.',
      }
    next = last + 1
  }
  return undefined
}

function checkProgress({ asked, response }: Pair, batch: Batch, report: Report): void {
  const [offset, start] = [asked?.get('FetchOffset'), response.get('LogStartOffset')]
  if (offset && batch.last < offset.number)
    report({
      field: offsetFieldOf(batch),
      asked: offset,
      title: `The records end at offset ${batch.last}, before the fetch offset ${show(offset)}.`,
      label: 'Before the fetch offset',
      rule: 'The records must reach the fetch offset. The broker sets the base offset of each batch when it appends it.',
    })
  else if (start.number > (offset?.number ?? batch.last))
    report({
      field: start,
      asked: offset,
      title: `The log starts at offset ${show(start)}, but records are returned for an earlier offset.`,
      label: 'After the fetch offset',
      rule: 'A fetch before the log start offset gets OFFSET_OUT_OF_RANGE, and no records.',
      isHarmless: true,
    })
}

/**
 * Kafka notes the limits one by one, and then reads the records. In between, the log can grow by whole batches. For a
 * single response, a likely race is a remark with both readings, and an unlikely one is a warning.
 */
function judgeRace(limit: number, batches: readonly Batch[]): Breach['race'] {
  if (!batches.some(({ first }) => first === limit)) return undefined
  // Only the very first batch of a log can race with 0, which is also what a forgotten field holds.
  return limit === 0 ? 'unlikely' : 'likely'
}

function findExceededLimit({ request, response }: Pair, batches: readonly Batch[]): Breach | undefined {
  const [watermark, stable] = [response.get('HighWatermark'), response.get('LastStableOffset')]
  if (watermark.number < 0)
    return wrongValue(
      watermark,
      'Not an offset',
      'A partition without an error code has a high watermark of 0 or above.',
    )
  const last = batches.at(-1)?.last ?? -1
  const isCommittedOnly = request.get('IsolationLevel').number === READ_COMMITTED && stable.number >= 0
  const limit = (isCommittedOnly ? [watermark, stable] : [watermark]).find(({ number }) => number <= last)
  if (limit)
    return {
      field: limit,
      title: `${limit.name} is ${show(limit)}, but the records reach offset ${last}.`,
      label: `Should be at least ${last + 1}`,
      rule:
        limit === watermark
          ? 'Consumers get only records below the high watermark: it is the next offset, not the last.'
          : 'With read_committed, consumers get only records below the last stable offset.',
      race: judgeRace(limit.number, batches),
    }
  const field = [stable, response.get('LogStartOffset')].find(({ number }) => number > watermark.number)
  return (
    field && {
      field,
      title: `${field.name} is ${show(field)}, above the high watermark ${show(watermark)}.`,
      label: 'Above the high watermark',
      rule: 'Neither the log start offset nor the last stable offset is above the high watermark.',
      race: 'unlikely',
      isHarmless: true,
    }
  )
}

const checkRecords: StructRule = (pair, report) => {
  const { api, request, response } = pair
  const field = response.get('Records')
  const batches = listBatches(field)
  const disorder = findDisorder(batches)
  if (disorder) report(disorder)
  else if (batches.length > 0) checkProgress(pair, batches.at(-1)!, report)
  if (api !== 'Fetch' || !isFromConsumer(request)) return
  const exceeded = findExceededLimit(pair, batches)
  if (exceeded) report(exceeded)
  if (contentOf(field) === null)
    report({
      field,
      code: 'null-records',
      title: 'The records are null.',
      label: 'Should be empty, not null',
      rule: 'A partition without records has an empty record set (length 0), although the schema allows null.',
    })
}

const checkFirstBatch: StructRule = ({ api, response }, report) => {
  if (api !== 'Fetch' || response.version < FIRST_WHOLE_BATCH_VERSION) return
  const partitions = response.get('Responses').elements.flatMap((topic) => topic.get('Partitions').elements)
  const sets = partitions.map((partition) => partition.get('Records')).filter((set) => contentOf(set)?.length)
  if (sets.length === 0 || sets.some(({ elements }) => elements.length > 0)) return
  report({
    field: sets[0]!,
    code: 'nothing-whole',
    title: 'The response has only a partial batch.',
    label: 'No complete batch',
    rule: 'The first batch of a response is complete, even if it exceeds the size limits of the request.',
  })
}

const checkAppended: StructRule = ({ asked, response }, report) => {
  const [offset, start] = [response.get('BaseOffset'), response.get('LogStartOffset')]
  // Old brokers accept an empty message set, which gets no offset.
  if (asked && !contentOf(asked.get('Records'))?.length) return
  if (offset.number < 0)
    report(
      wrongValue(
        offset,
        'Not an offset',
        'Without an error code, the batch was appended and has an offset of 0 or above.',
      ),
    )
  else if (start.number > offset.number) {
    const rule = 'The log cannot start after the batch that was just appended.'
    report({ ...wrongValue(start, 'After the base offset', rule), race: 'unlikely', isHarmless: true })
  }
}

const checkListedOffset: StructRule = ({ asked, response }, report) => {
  if (!asked || asked.get('MaxNumOffsets').number <= 0) return
  const [wanted, found] = [asked.get('Timestamp'), response.get('Timestamp')]
  const [offset, offsets] = [response.get('Offset'), response.get('OldStyleOffsets')]
  const position = LOG_POSITIONS[wanted.number]
  if (position !== undefined && (offset.number < 0 || offsets.value === 0))
    report({
      field: exists(offset) ? offset : offsets,
      asked: wanted,
      title: `The ${position} offset is ${exists(offset) ? show(offset) : 'missing'}.`,
      label: 'Not an offset',
      rule: 'Even an empty log has an earliest and a latest offset of 0 or above. Only a search by time can find none.',
    })
  else if (offset.number >= 0 && found.number >= 0 && found.number < wanted.number) {
    const rule = 'A search by time finds the first record at or after the requested timestamp.'
    report({ ...wrongValue(found, 'Before the requested time', rule), asked: wanted })
  }
}

export const OFFSET_RULES: RulesByField = {
  Records: checkRecords,
  Responses: checkFirstBatch,
  BaseOffset: checkAppended,
  Offset: checkListedOffset,
  OldStyleOffsets: checkListedOffset,
  LowWatermark({ asked, response }, report) {
    const [offset, field] = [asked?.get('Offset'), response.get('LowWatermark')]
    const rule = 'After records were deleted without an error, the log starts at or after the requested offset.'
    if (field.number < Math.max(0, offset?.number ?? 0))
      report({ ...wrongValue(field, 'Too low', rule), asked: offset })
  },
  EndOffset({ response }, report) {
    const field = response.get('EndOffset')
    if (field.number < 0 && response.get('LeaderEpoch').number >= 0)
      report(wrongValue(field, 'Not an offset', 'A leader epoch that was found has an end offset of 0 or above.'))
  },
  LastOffset({ response }, report) {
    const field = response.get('LastOffset')
    if (field.number < response.get('FirstOffset').number)
      report(wrongValue(field, 'Before the first offset', 'A range of offsets ends at or after its first offset.'))
  },
}
