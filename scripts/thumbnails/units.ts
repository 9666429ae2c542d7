/** Which arrows, fields or cells each unit of the course shows. Their values come from its recording or its frames. */
import { readFileSync } from 'node:fs'
import { drawFields, type FieldChoice } from '../../app/features/thumbnail/draw-fields.ts'
import type { Drawing, DrawnCell, Thumbnails } from '../../app/features/thumbnail/drawing.ts'
import { countBytes, int32Hex } from '../../app/pages/exercises/batch.ts'
import { buildCommands } from '../../app/pages/exercises/client-commands.ts'
import { EXERCISES } from '../../app/pages/exercises/exercises.ts'
import { STAGES } from '../../app/pages/exercises/stages.ts'
import { chapterFrame, CHAPTERS } from '../../app/pages/lesson/chapters.ts'
import { recordedExchanges, type RecordedFrame } from '../../app/pages/lesson/recording.ts'
import { Recording } from '../../app/pages/story/resolve/recording.ts'
import type { ResolvedVariant } from '../../app/pages/story/resolved.ts'
import { getUnit } from '../../app/text/course.ts'
import { decodeAs, decodeRequest, formatQuantity, type Layout } from '../../codec/index.ts'
import { resolveStory, STORIES } from '../stories/load-stories.ts'
import { drawArrows } from './draw-arrows.ts'
import { drawAssignment, drawChosen, drawDefault, drawLag, drawLeaders, drawLog, findArrow } from './draw-story.ts'

/** Of the first variant. A story that is not listed gets `drawDefault`. */
export const STORY_DRAWINGS: Readonly<Record<string, (story: ResolvedVariant) => Drawing>> = {
  bootstrap: (story) =>
    drawChosen(story, [
      ['metadata', 'Metadata request'],
      ['metadata', 'Metadata response'],
      ['refused', 'close'],
    ]),
  batching: (story) =>
    drawChosen(story, [
      ['single', 'Produce request', 'record'],
      ['linger', 'Produce request', 'records'],
      ['full', 'Produce request', 'records'],
    ]),
  lag: (story) => drawLag(story, 'lag'),
  evicted: (story) =>
    drawChosen(story, [
      ['heartbeat', 'Heartbeat request'],
      ['heartbeat', 'Heartbeat response'],
      ['leave', 'LeaveGroup request', 'poll'],
      ['commit-fails', 'JoinGroup request'],
    ]),
  crash: (story) => drawLeaders(story, 'acknowledged', 'same-offset'),
  replication: (story) =>
    drawChosen(story, [
      ['produce', 'Produce request', 'Acks'],
      ['copy', 'Fetch response'],
      ['last-follower', 'Fetch request', 'FetchOffset'],
      ['high-watermark', 'Produce response'],
    ]),
  retry: (story) =>
    drawChosen(story, [
      ['sequence', 'Produce request', 'sequence'],
      ['lost', 'close'],
      ['resend', 'Produce request', 'sequence'],
      ['recognised', 'Produce response'],
    ]),
  group: (story) => drawAssignment(story, 'resume'),
  'share-group': (story) =>
    drawChosen(
      story,
      [
        ['acquire', 'ShareFetch response', 'DeliveryCount'],
        ['acknowledge', 'ShareAcknowledge request', 'RELEASE'],
        ['redeliver', 'ShareFetch response', 'DeliveryCount'],
      ],
      false,
    ),
  transaction: (story) => drawLog(story, 'stall', 1, 6),
  compaction: (story) => drawLog(story, 'cleaned', 0, 6),
  'leader-change': (story) =>
    drawChosen(story, [
      ['not-leader', 'Produce request'],
      ['not-leader', 'Produce response', 'LeaderId'],
      ['retry', 'Produce request', 'retry'],
      ['retry', 'Produce response'],
    ]),
  kraft: (story) =>
    drawChosen(story, [
      ['vote', 'Vote request'],
      ['vote', 'Vote response'],
      ['begin', 'BeginQuorumEpoch request'],
    ]),
  sasl: (story) =>
    drawChosen(story, [
      ['handshake', 'SaslHandshake request'],
      ['handshake', 'SaslHandshake response'],
      ['password', 'SaslAuthenticate request', 'password'],
      ['accepted', 'SaslAuthenticate response'],
    ]),
}

const PRODUCED = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const MARKER = 'body.Responses[0].Partitions[0].Records.batch[1].records[0]'
const ASSIGNED = 'body.Assignments[0].Assignment.AssignedPartitions[0]'

const VERSION = { path: 'header.apiVersion', name: 'version' }

const layoutOf = ({ bytes, spec }: RecordedFrame): Layout => decodeAs(bytes, spec)
const chapter = (id: string): RecordedFrame => chapterFrame(CHAPTERS.find((one) => one.id === id)!).frame

const fieldsOf = (layout: Layout, ...choices: (string | FieldChoice)[]): Drawing => ({
  kind: 'fields',
  lines: [{ fields: drawFields(layout, choices.map(toChoice)) }],
})
const toChoice = (choice: string | FieldChoice): FieldChoice => (typeof choice === 'string' ? { path: choice } : choice)

/** The same fields in the last classic and the first flexible version of a request. */
const compareVersions = (...choices: FieldChoice[]): Drawing => ({
  kind: 'fields',
  lines: [chapter('classic'), chapter('headers')].map((frame) => {
    const layout = layoutOf(frame)
    const present = choices.filter(({ path }) => layout.row(path) >= 0)
    return { label: `v${frame.spec.version}`, fields: drawFields(layout, present) }
  }),
})

/** The version that the request asks for, beside the error code of its response. */
function drawVersions(): Drawing {
  const { request } = recordedExchanges('versions')[0]!
  const fields = [
    ...drawFields(layoutOf({ ...request, spec: { ...request.spec, version: 3 } }), [VERSION]),
    ...drawFields(layoutOf(chapter('versions')), [{ path: 'body.ErrorCode', look: 'marked' }]),
  ]
  return { kind: 'fields', lines: [{ fields }] }
}

function drawBatch(layout: Layout): Drawing {
  const batch = layout.row(PRODUCED)
  const records = layout.children(batch).filter((row) => layout.path(row).endsWith(']'))
  const size = (start: number, end: number): string => formatQuantity(end - start, 'byte')
  const cells: DrawnCell[] = [
    { kind: 'header', above: 'header', label: size(layout.start(batch), layout.start(records[0]!)) },
    ...records.map((row, i): DrawnCell => ({
      kind: 'data',
      above: `[${i}]`,
      label: size(layout.start(row), layout.end(row)),
    })),
  ]
  return { kind: 'strip', lines: [{ cells }] }
}

/** The frame of an exercise, once it is solved. */
function solved(id: string): Layout {
  const { around, solution = '' } = EXERCISES.find((one) => one.id === id)!
  const rest = around?.join(` ${solution} `)
  const hex = rest === undefined ? solution : int32Hex(countBytes(rest)) + rest
  return decodeRequest(new Uint8Array(Buffer.from(hex.replaceAll(' ', ''), 'hex')))
}

/** The lesson's record on its way: the arrows with these names. */
export async function drawConnection(...choices: readonly (readonly [arrow: string, clause: string])[]) {
  const { lanes, arrows } = await Recording.read(new Uint8Array(readFileSync('public/captures/ping.pcap')))
  const rows = arrows.map(({ row }) => row)
  const chosen = choices.map(([name, clause]) => ({ row: findArrow(rows, name), clause }))
  // The broker stands between its clients.
  const { from: producer, to: broker } = findArrow(rows, 'Produce request')
  const order = [producer, broker, findArrow(rows, 'Fetch request').from]
  return drawArrows(
    ['producer', 'broker', 'consumer'].map((detail, i) => ({ ...lanes[order[i]!]!, detail })),
    chosen.map(({ row, clause }) => ({
      row: { ...row, from: order.indexOf(row.from), to: order.indexOf(row.to) },
      clause,
    })),
  )
}

export function drawLessonRecord(): Drawing {
  const { request } = recordedExchanges('ping').find((one) => one.request.api === 'Produce')!
  return fieldsOf(layoutOf(request), ...['key', 'value'].map((name) => `${PRODUCED}.records[0].${name}`))
}

export async function drawUnits(): Promise<Thumbnails> {
  const drawings: Record<string, Drawing> = {
    connection: await drawConnection(
      ['Produce request', 'record'],
      ['Produce response', 'BaseOffset'],
      ['Fetch request', 'FetchOffset'],
      ['Fetch response', 'record'],
    ),
    versions: drawVersions(),
    classic: compareVersions({ path: 'body.Topics[0].Name', maxBytes: 3 }),
    tags: fieldsOf(layoutOf(chapter('tags')), 'body._tags[1].tag', 'body._tags[1].size', {
      path: 'body.FinalizedFeaturesEpoch',
      name: 'data',
      maxBytes: 4,
    }),
    headers: compareVersions({ path: 'header.clientId', maxBytes: 2 }, { path: 'header._tags' }),
    batch: drawBatch(layoutOf(chapter('batch'))),
    compression: fieldsOf(
      layoutOf(chapter('compression')),
      { path: `${PRODUCED}.attributes`, clause: 1 },
      {
        path: `${PRODUCED}.compressedRecords`,
        name: 'records',
        maxBytes: 3,
      },
    ),
    assignment: fieldsOf(
      layoutOf(chapter('assignment')),
      { path: `${ASSIGNED}.Topic`, maxBytes: 1 },
      `${ASSIGNED}.Partitions[0]`,
    ),
    marker: fieldsOf(layoutOf(chapter('marker')), `${MARKER}.key.version`, {
      path: `${MARKER}.key.Type`,
      look: 'marked',
    }),
    'header-exercises': fieldsOf(solved('integer'), VERSION, {
      path: 'header.correlationId',
      look: 'blank',
    }),
    'request-exercises': fieldsOf(
      solved('repair'),
      { path: 'size', look: 'blank' },
      'header.apiKey',
      { ...VERSION, look: 'extra' },
      { path: 'body.ClientSoftwareName', look: 'extra' },
    ),
    'batch-exercises': fieldsOf(
      solved('crc'),
      `${PRODUCED}.magic`,
      { path: `${PRODUCED}.crc`, look: 'blank' },
      { path: `${PRODUCED}.attributes`, look: 'extra' },
      { path: `${PRODUCED}.records[0].value`, look: 'extra', maxBytes: 4 },
    ),
    broker: drawStages('broker'),
    'client-stages': drawStages('client-stages'),
    'broker-client': {
      kind: 'text',
      lines: buildCommands().clientCommands.map(({ name }) => [{ text: `kcat -${name[0]!}  # ${name.toLowerCase()}` }]),
    },
  }
  for (const { id } of STORIES) drawings[id] = (STORY_DRAWINGS[id] ?? drawDefault)(await resolveStory(id))
  return Object.fromEntries(Object.entries(drawings).map(([id, drawing]) => [id, [drawing]]))
}

function drawStages(unit: string): Drawing {
  const numbers = getUnit(unit).exercises!.map((stage) => STAGES.findIndex(({ id }) => id === stage) + 1)
  return { kind: 'strip', lines: [{ cells: numbers.map((number) => ({ kind: 'empty', label: String(number) })) }] }
}
