import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { listFolder } from '../../../cli/process/folders.ts'
import {
  ConversationNotes,
  decodeAs,
  encodeFrame,
  exampleFrame,
  FrameList,
  listApis,
  readConversation,
  SIDES,
  specOf,
  type FrameFacts,
  type Layout,
} from '../../index.ts'
import { chunksOf } from '../../testdata/traffic/found-frames.ts'

type Plain = Pick<FrameFacts, 'topics' | 'groups' | 'records' | 'throttle'> & { readonly errors: readonly number[] }

const NO_ID = 'AAAAAAAAAAAAAAAAAAAAAA'

/** The same facts from the rows of the decoder. Topics are names or ids here. */
function factsOfRows(layout: Layout): Plain {
  const [topics, groups, errors] = [new Set<string>(), new Set<string>(), new Set<number>()]
  let [records, throttle, isControl] = [0, 0, false]
  for (let row = 0; row < layout.rowCount; row++) {
    const { field, name, region, role, code } = layout.shape(row)
    if (role === 'record') {
      row = layout.subtreeEnd(row) - 1
      continue
    }
    const value = layout.isLeaf(row) ? (layout.value(row) as string | number | bigint | null) : null
    if (region === 'batch' && name === 'attributes') isControl = (Number(value) & 32) !== 0
    if (region === 'batch' && name === 'recordCount' && !isControl) records += Number(value)
    const entity = field?.schema.entityType ?? ''
    if (region === 'header' || region === 'batch' || value === null || value === '') continue
    const isKey =
      /^FindCoordinator/.test(layout.subject.schema!.name) && /^(key|coordinatorkeys)/i.test(field?.name ?? '')
    if (/string/i.test(code) && (entity === 'topicName' || field?.name === 'Topics')) topics.add(String(value))
    else if (/^topicid$/i.test(field?.name ?? '') && value !== NO_ID) topics.add(String(value))
    else if (/string/i.test(code) && (isKey || entity === 'groupId' || entity === 'transactionalId'))
      groups.add(String(value))
    else if (field?.name === 'ThrottleTimeMs') throttle = Number(value)
    else if (code === 'int16' && role === 'field' && /errorcode$/i.test(name) && value !== 0) errors.add(Number(value))
  }
  return { topics: [...topics], groups: [...groups], errors: [...errors], records, throttle }
}

const plain = ({ topics, groups, errors, records, throttle }: FrameFacts): Plain => ({
  ...{ topics, groups, records, throttle, errors: errors.map(({ code }) => code) },
})

/** Topics that the list knows by name are compared by their number only: the rows have ids. */
const withoutNames = ({ topics, ...rest }: Plain): object => ({ ...rest, topics: topics.length > 0 })

/** The rows of the older formats have no number of records. */
const hasCount = (apiKey: number, version: number): boolean => version >= (apiKey === 0 ? 3 : 4) || apiKey > 1

describe('facts that are read without rows are those of the rows', () => {
  it('in the examples of all APIs at all versions', { tags: 'landing' }, () => {
    let checked = 0
    for (const api of listApis())
      for (let version = api.versions.lo; version <= api.versions.hi; version++)
        for (const side of SIDES) {
          const list = new FrameList()
          const bytes = exampleFrame(api, side, version)
          const common = {
            connection: list.connect().index,
            isComplete: true,
            correlationId: 1,
            place: 0,
            mark: 0,
            time: 0,
          }
          const index = list.add({
            ...common,
            isResponse: side === 'response',
            apiKey: api.apiKey,
            version,
            size: bytes.length,
          })
          const facts = new ConversationNotes(list)
          // As a response without a request, so that nothing comes from other frames.
          const isCounted = hasCount(api.apiKey, version)
          const read = { ...plain(facts.take(index, bytes)), ...(!isCounted && { records: 0 }) }
          const rows = factsOfRows(decodeAs(bytes, specOf(list, index)))
          const named = new Set([...read.topics, ...rows.topics])
          expect({ api: api.name, version, side, ...withoutNames(read) }).toEqual({
            api: api.name,
            version,
            side,
            ...withoutNames(rows),
          })
          expect(named.size).toBeLessThanOrEqual(2 * Math.max(read.topics.length, rows.topics.length))
          checked++
        }
    expect(checked).toBeGreaterThan(700)
  })

  const folder = new URL('../../testdata/captures/', import.meta.url)
  const captures = listFolder(folder).filter((name) => /\.pcap(ng)?\.gz$/.test(name))
  it.each(captures)('in %s', { tags: 'landing' }, async (name) => {
    const list = new FrameList()
    const notes = new ConversationNotes(list)
    const file = new Uint8Array(gunzipSync(readFileSync(new URL(name, folder))))
    const [read, rows]: object[][] = [[], []]
    await readConversation({ name, chunks: chunksOf(file, 1 << 20) }, list, {
      sink: (index, bytes, gaps) => {
        const facts = notes.take(index, bytes, gaps)
        if (gaps.length > 0 || !list.isComplete(index) || list.apiKey(index) < 0) return
        // Its misaligned fields give no facts.
        if (facts.isMalformed) return
        // A request within a fetch session is also about the topics of the requests before it.
        const layout = decodeAs(bytes, specOf(list, index, bytes))
        const isSession = list.apiKey(index) === 1 && !list.isResponse(index)
        const isCounted = hasCount(list.apiKey(index), list.version(index))
        const compare = (one: Plain): object =>
          isSession ? { groups: one.groups } : withoutNames({ ...one, ...(!isCounted && { records: 0 }) })
        read!.push(compare(plain(facts)))
        rows!.push(compare(factsOfRows(layout)))
      },
    })
    expect(read).toEqual(rows)
  })
})

it('names a broker of a truncated response only if its address is complete', () => {
  const spec = { apiKey: 3, version: 0 }
  const brokers = [1, 2].map((nodeId) => ({ nodeId, host: 'kafka', port: 9092 }))
  const whole = encodeFrame({ side: 'response', ...spec, header: { correlationId: 1 }, body: { brokers } })
  const named = Array.from({ length: whole.length - 8 }, (_, length) => {
    const list = new FrameList()
    const frame = { connection: list.connect().index, isComplete: true, correlationId: 1, place: 0, mark: 0, time: 0 }
    const index = list.add({ ...frame, ...spec, isResponse: true, size: length + 8 })
    return new ConversationNotes(list).take(index, whole.subarray(0, length + 8)).brokers
  })
  expect([...new Set(named.flat())]).toEqual(['1 at kafka:9092', '2 at kafka:9092'])
})
