/**
 * Decodes applications' record keys and values in a layout. It runs after nested formats and secrets are known, and
 * only for layouts that are displayed: diagnosis and filters decode without it.
 */
import { uint16At } from '../bytes/numbers.ts'
import { utf8Decode } from '../bytes/utf8.ts'
import { Graft, shapeIndex } from '../layout/graft.ts'
import { Layout } from '../layout/layout.ts'
import { hasSecrets } from '../layout/secrets.ts'
import type { NodeShape } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'
import { childRows } from '../message/value.ts'
import { decodeNested } from '../nested/decode-nested.ts'
import { findNumberHeader } from '../nested/plain-formats.ts'
import { chosenTopic, surroundings } from '../nested/batch-topic.ts'
import type { RecordHeader } from '../records/value.ts'
import { isAvroContainer } from '../nested/avro/container.ts'
import { isSchemaHeader, readPrefix } from '../nested/registry/framing.ts'
import { startsLikeMsgpackMap } from '../nested/values/msgpack.ts'
import { type BatchPlace, type Precedent, Precedents } from '../nested/values/precedents.ts'
import { type ResolvedValue, resolveValue, type ValueContext } from '../nested/values/resolve.ts'
import { findStoreKeyType } from '../nested/values/self-describing.ts'
import { secrecyOfFormat } from '../nested/secrets/echoed-secrets.ts'
import { NO_SCHEMAS, type RecordPart, type Schemas } from '../nested/values/types.ts'
import {
  addHeaderRows,
  addValueRows,
  createValueFormat,
  describeValue,
  hasGuessedSchema,
  noteValueProblem,
  type PrintedContext,
  RECORD_VALUE,
} from '../nested/values/value-rows.ts'
import { opened } from './nested-formats.ts'

export interface ValueOptions {
  readonly schemas?: Schemas
  /** Topic names by id, for versions that send only the id. */
  readonly topicNames?: ReadonlyMap<string, string> | undefined
  /** The record around a key or value that is laid out alone. */
  readonly printed?: PrintedContext | undefined
  /** Records of the same topics, from this frame and earlier ones. */
  readonly precedents?: readonly Precedent[] | undefined
  /** Values stay closed after this many rows were added. */
  readonly maxRows?: number
}

const MAX_ROWS = 2 ** 22

/** The layout with rows for registry prefixes, Avro and Protobuf. Its edits and decompressed batches have them too. */
export function openValues(layout: Layout, options: ValueOptions = {}, origin = layout.origin): Layout {
  const { subject } = layout
  const isAlone = subject.format === RECORD_VALUE
  let tape = isAlone
    ? decodeNested(
        layout.bytes,
        createValueFormat(options.schemas ?? NO_SCHEMAS, options.printed, chosenTopic(layout, 0)),
      ).tape
    : new ValuePass(layout, options, origin).run()
  // Formats can be chosen for the new rows too.
  const isForNewRows = ([path, name]: [string, string]): boolean =>
    path.includes('payload') || (isAlone && secrecyOfFormat(name) !== undefined)
  const hasLostMarks = isAlone && hasSecrets(layout)
  if (tape !== layout.tape && (hasLostMarks || [...(subject.formats ?? [])].some(isForNewRows)))
    tape = opened(new Layout(tape, subject, layout.origin), subject.formats).tape
  return new Layout(
    tape,
    {
      ...subject,
      read: (bytes, rowsAtOnce) => openValues(subject.read(bytes, rowsAtOnce), options, origin),
      openValues: (other, from) => openValues(other, options, from),
      ...(options.topicNames && { topicNames: options.topicNames }),
    },
    layout.origin,
  )
}

const PARTS: Readonly<Record<string, RecordPart>> = {
  'record.key': 'key',
  'record.value': 'value',
  'message.key': 'key',
  'message.value': 'value',
}

/** Whether rows of this shape are keys or values that are not null. */
export const recordPartOf = ({ role, words = '' }: NodeShape): RecordPart | undefined =>
  role === 'field' ? PARTS[words] : undefined

/** The topic of the records at a row: its name, or its id if the name is unknown. */
export function findTopic(layout: Layout, row: number, names = layout.subject.topicNames): string | undefined {
  if (layout.origin) return findTopic(layout.origin.layout, layout.origin.row, names)
  const around = layout.subject.kind === 'records' ? undefined : surroundings(layout, row)
  const topic = chosenTopic(layout, row) ?? around?.get('Topic') ?? around?.get('Name') ?? around?.get('TopicId')
  return typeof topic === 'string' ? (names?.get(topic) ?? topic) : undefined
}

function readHeaders(layout: Layout, record: number): RecordHeader[] {
  return childRows(layout.tape, record).flatMap((row) => {
    if (layout.shape(row).role !== 'recordHeader') return []
    const [, key, ...rest] = childRows(layout.tape, row)
    if (key === undefined || rest.length === 0) return []
    return [{ key: utf8Decode(layout.content(key)!), value: layout.content(rest.at(-1)!) ?? null }]
  })
}

const mayStartPrefix = (byte: number): boolean => byte <= 3 || byte === 0xc3

class ValuePass {
  #graft: Graft | undefined
  #addedRows = 0
  #topic: string | undefined
  /** The parts that should have a schema id in the current batch. */
  #framed: readonly RecordPart[] = []
  readonly #precedents = new Map<string | undefined, Precedents>()
  /** By the index of a shape. */
  readonly #parts: readonly (RecordPart | undefined)[]
  readonly #missingIds = new Set<string | number>()
  readonly #shapes = new Map<string, NodeShape>()
  readonly #chosen: ReadonlySet<number>
  readonly #schemas: Schemas

  constructor(
    readonly layout: Layout,
    readonly options: ValueOptions,
    readonly origin: Layout['origin'],
  ) {
    this.#schemas = options.schemas ?? NO_SCHEMAS
    this.#chosen = new Set([...(layout.subject.formats?.keys() ?? [])].map((path) => layout.row(path)))
    this.#parts = layout.tape.shapes.map(recordPartOf)
    if (origin) this.#topic = findTopic(origin.layout, origin.row, options.topicNames)
  }

  run(): Tape {
    const { layout } = this
    const { tape } = layout
    const { maxRows = MAX_ROWS } = this.options
    const parts = this.#parts
    if (parts.every((part) => part === undefined)) return tape
    if (this.origin) this.#enterBatch(0, this.origin.layout.start(this.origin.row))
    for (let row = 0; row < tape.length; row++) {
      const { role } = tape.shape(row)
      if (!this.origin && (role === 'batch' || role === 'message')) this.#enterBatch(row, layout.start(row))
      if (role !== 'record' && role !== 'message') continue
      if (this.#addedRows > maxRows) return this.#finishEarly(row)
      const end = tape.subtreeEnd(row)
      const headers = this.#mayHaveKnownHeader(row, end) ? readHeaders(layout, row) : undefined
      for (let child = row + 1; child < end; child = tape.subtreeEnd(child)) {
        const part = parts[shapeIndex(tape, child)]
        if (part) this.#openPart(child, part, headers)
        else if (headers && tape.shape(child).role === 'recordHeader') this.#openHeader(child)
      }
      row = end - 1
    }
    return this.#graft?.finish() ?? tape
  }

  /** Finds the topic of the records below a row, and which of their parts should have a prefix. */
  #enterBatch(batch: number, start: number): void {
    const { layout } = this
    const schemas = this.#schemas
    const { topicNames, precedents: known = [] } = this.options
    const candidates = this.#listPrefixCandidates(batch)
    const mayHavePrefixes = candidates.length + known.length + this.#precedents.size > 0
    const needsTopic = mayHavePrefixes || schemas.all.length + schemas.bound.size > 0
    if (!this.origin) this.#topic = needsTopic ? findTopic(layout, batch, topicNames) : undefined
    if (!mayHavePrefixes) return
    const precedents = this.#precedents.get(this.#topic) ?? new Precedents(this.#topic, known)
    this.#precedents.set(this.#topic, precedents)
    const place: BatchPlace = { frame: 0, start }
    for (const { part, row, headers } of candidates)
      precedents.learn(place, part, layout.bytes.subarray(layout.start(row), layout.end(row)), headers, schemas)
    this.#framed = precedents.partsAt(place, schemas)
  }

  /** The keys and values below a row that may name a schema. */
  #listPrefixCandidates(batch: number): { part: RecordPart; row: number; headers: RecordHeader[] }[] {
    const { layout } = this
    const { tape } = layout
    const candidates = []
    let headers: RecordHeader[] = []
    for (let row = batch, end = tape.subtreeEnd(batch); row < end; row++) {
      if (tape.shape(row).role === 'record')
        headers = this.#mayHaveKnownHeader(row, tape.subtreeEnd(row)) ? readHeaders(layout, row) : []
      const part = this.#parts[shapeIndex(tape, row)]
      if (!part || !this.#isClosed(row)) continue
      if (headers.length > 0 || mayStartPrefix(tape.bytes[tape.start(row)]!)) candidates.push({ part, row, headers })
    }
    return candidates
  }

  #finishEarly(row: number): Tape {
    const tape = this.#graft!.finish()
    const [start, end] = [this.layout.start(row), tape.bytes.length]
    tape.note({
      code: 'values-closed',
      severity: 'info',
      start,
      end,
      row: 0,
      path: `${this.layout.path(row)}.value`,
      expected: this.#addedRows,
      actual: '',
    })
    return tape
  }

  /** Whether a header's name starts with `__`, `ap` or `ka`. This runs for each record on each keystroke. */
  #mayHaveKnownHeader(record: number, end: number): boolean {
    const { tape } = this.layout
    for (let row = end - 1; tape.depthOf(row) > tape.depthOf(record); row--) {
      const { words } = tape.shape(row)
      if (words === 'record.headerCount') break
      if (words !== 'header.key') continue
      const at = tape.start(row)
      const start = uint16At(tape.bytes, at)
      if (tape.bytes[at] === 0x5f || start === 0x6170 || start === 0x6b61) return true
    }
    return false
  }

  #isClosed(row: number): boolean {
    const { secret, carries } = this.layout.shape(row)
    return this.layout.isLeaf(row) && secret !== true && carries === undefined && !this.#chosen.has(row)
  }

  #openPart(row: number, part: RecordPart, headers: RecordHeader[] | undefined): void {
    const { layout } = this
    const schemas = this.#schemas
    const start = layout.start(row)
    const first = layout.bytes[start]!
    const expectsPrefix = this.#framed.includes(part)
    const isPlain = !mayStartPrefix(first) && !headers && !expectsPrefix && schemas.all.length === 0
    const end = layout.end(row)
    const mayBeWindowed = part === 'key' && findStoreKeyType(layout.bytes, start, end) !== undefined
    const isKnown =
      mayBeWindowed || isAvroContainer(layout.bytes, start) || startsLikeMsgpackMap(layout.bytes, start, end)
    if ((isPlain && !isKnown) || !this.#isClosed(row)) return
    if (mayBeWindowed) this.#topic ??= findTopic(layout, row, this.options.topicNames)
    const context: ValueContext = { schemas, part, topic: this.#topic, headers, expectsPrefix }
    const value = resolveValue(layout.bytes.subarray(start, end), context)
    const hasRows = value.framing !== undefined || value.type !== undefined
    if (!hasRows && !value.problem) return
    const write = (tape: Tape): void => {
      if (this.#isNewProblem(value)) noteValueProblem(tape, start, end, value.problem)
      if (hasRows) addValueRows(tape, start, end, value, context)
    }
    this.#open(row, hasRows ? describeValue(value) : undefined, write, hasGuessedSchema(value))
  }

  #isNewProblem({ problem, framing }: ResolvedValue): boolean {
    // The decompressed content reports its own problems.
    if (framing?.isCompressed === true) return false
    if (problem?.code !== 'schema-missing') return true
    const isNew = !this.#missingIds.has(problem.actual)
    this.#missingIds.add(problem.actual)
    return isNew
  }

  #openHeader(header: number): void {
    const { layout } = this
    const [, key, , row] = childRows(layout.tape, header)
    const content = row !== undefined && this.#isClosed(row) ? layout.content(row) : undefined
    if (row === undefined || !content) return
    const name = layout.value(key!) as string
    const number = findNumberHeader(name, content.length)
    if (number)
      return this.#open(row, number.name, (tape) =>
        number.read(tape, layout.start(row), layout.end(row), 'record', new Map()),
      )
    const framing = isSchemaHeader(name) ? readPrefix(content) : undefined
    if (!framing) return
    this.#open(row, `schema id ${framing.id}`, (tape) =>
      addHeaderRows(tape, layout.start(row), layout.end(row), framing),
    )
  }

  #open(row: number, carries: string | undefined, write: (tape: Tape) => void, isGuessedSchema = false): void {
    const shape = this.layout.shape(row)
    this.#graft ??= new Graft(this.layout.tape)
    this.#graft.leaf(row, (tape) => {
      const before = tape.length
      write(tape)
      this.#addedRows += tape.length - before
      if (carries === undefined) return shape
      const key = `${shape.words ?? ''} ${carries}`
      if (!this.#shapes.has(key))
        this.#shapes.set(key, { ...shape, carries, format: RECORD_VALUE, ...(isGuessedSchema && { isGuessedSchema }) })
      return this.#shapes.get(key)!
    })
  }
}
