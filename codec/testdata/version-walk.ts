/**
 * A user who edits a frame between its version steps. The oracle is a table of their values by path, shown or not, which
 * each edit renumbers. It knows nothing of origins. For tests only.
 */
import { applyEdit } from '../edit/apply-edit.ts'
import { type Edit, elementRows } from '../edit/edit.ts'
import { changeVersion, type VersionStep } from '../edit/versions/change-version.ts'
import { structsOf, type Subject, valuesOf } from '../edit/versions/convert-values.ts'
import { followElements } from '../edit/versions/follow-elements.ts'
import { writeBytes } from '../edit/write-bytes.ts'
import { decodePlain } from '../frame/decode.ts'
import type { Layout } from '../layout/layout.ts'
import { valueOfRow } from '../message/value.ts'
import type { ResolvedField, ResolvedType, Value } from '../schema/types.ts'
import { layOut } from './example-messages.ts'
import { type Leaf, listLeaves, Numbering } from './numbered-values.ts'

export type Draw = (below: number) => number

export const pick = <T>(all: readonly T[], draw: Draw): T => all[draw(all.length)]!

/** By message: old paths and those that the newest version has for them. */
const MOVED: Readonly<Record<string, readonly [RegExp, string]>> = {
  AddPartitionsToTxnRequest: [/^V3AndBelow/, 'Transactions[0].'],
  AddPartitionsToTxnResponse: [/^ResultsByTopicV3AndBelow/, 'ResultsByTransaction[0].TopicResults'],
  AlterPartitionRequest: [/NewIsr(\[\d+\])$/, 'NewIsrWithEpochs$1.BrokerId'],
  DeleteTopicsRequest: [/^TopicNames(\[\d+\])$/, 'Topics$1.Name'],
  EndQuorumEpochRequest: [/PreferredSuccessors(\[\d+\])$/, 'PreferredCandidates$1.CandidateId'],
  FetchRequest: [/^ReplicaId$/, 'ReplicaState.ReplicaId'],
  FindCoordinatorRequest: [/^Key$/, 'CoordinatorKeys[0]'],
  FindCoordinatorResponse: [/^(NodeId|Host|Port|Error)/, 'Coordinators[0].$1'],
  LeaveGroupRequest: [/^MemberId$/, 'Members[0].MemberId'],
  ListOffsetsResponse: [/\.Offset$/, '.OldStyleOffsets[0]'],
  OffsetFetchRequest: [/^(GroupId|Topics)/, 'Groups[0].$1'],
  OffsetFetchResponse: [/^(ErrorCode|Topics)/, 'Groups[0].$1'],
  UpdateFeaturesRequest: [/AllowDowngrade$/, 'UpgradeType'],
}

const namesTopic = ({ name, schema, type }: ResolvedField): boolean =>
  name === 'TopicId' || (schema.entityType === 'topicName' && type.kind === 'string')

const parentOf = (path: string): string => path.replace(/[^.]*$/, '')

export class VersionWalk {
  /** What the user did, for a failure's message. */
  readonly log: string[]
  readonly #numbering = new Numbering()
  /** By the path in the newest version. A lost value cannot return, and the next step must name it. */
  #own = new Map<string, Leaf & { readonly isLost?: boolean }>()
  readonly #filled = new Set<string>()
  readonly #givenUp = new Set<string>()
  /** Whether the edits since the last step allow the next one to give values up. */
  #mayGiveUp = false
  #steps: readonly VersionStep[] = []
  #layout: Layout

  constructor(
    readonly subject: Subject,
    public version: number,
    count: number,
    readonly draw: Draw,
  ) {
    const body = this.#numbering.struct(structsOf(subject, version).body, count)
    this.#layout = this.#decode(layOut(subject.api, subject.side, version, body).bytes)
    this.log = [`${subject.api[subject.side]} v${version}`]
    this.#adopt('')
  }

  #decode(bytes: Uint8Array): Layout {
    const { api, side } = this.subject
    return decodePlain(bytes, { format: 'size+header+body', side, apiKey: api.apiKey, version: this.version })
  }

  #keyOf(path: string): string {
    const moved = MOVED[this.subject.api[this.subject.side]]
    const own = path.replace(/^body\./, '')
    return moved ? own.replace(...moved) : own
  }

  /** The start of the keys of an array's elements, up to their index. */
  #prefixOf = (array: string): string => this.#keyOf(`${array}[0]`).replace(/\d+\][^[]*$/, '')

  #listShown(): Map<string, Leaf> {
    const leaves = listLeaves(structsOf(this.subject, this.version).body, valuesOf(this.#layout).body)
    return new Map(leaves.filter(({ id }) => id !== 'null').map((leaf) => [this.#keyOf(leaf.path), leaf]))
  }

  /** The shown values under this key are the user's own from now on. */
  #adopt(prefix: string): void {
    for (const [key, leaf] of this.#listShown()) if (key.startsWith(prefix)) this.#own.set(key, leaf)
  }

  /** Changes the version, and lists the laws that this broke. */
  step(version: number): string[] {
    this.log.push(`to v${version}`)
    const frame = { bytes: this.#layout.bytes, version: this.version }
    const change = changeVersion(frame, { ...this.subject, version, steps: this.#steps })
    if (!change) return ['refused']
    this.version = version
    this.#steps = structuredClone(change.steps)
    this.#layout = this.#decode(change.bytes)
    for (const { name } of change.filled ?? []) this.#filled.add(name)

    const faults: string[] = []
    const givenUp = (change.givenUp ?? []).map(({ name }) => name)
    const isNamed = (names: readonly string[], key: string, { path }: Leaf): boolean =>
      names.some((name) => name.split(' ').some((word) => `${key}.${path}`.split(/\W+/).includes(word)))
    const lost = [...this.#own].filter(([, { isLost }]) => isLost)
    for (const [key, leaf] of lost) {
      if (leaf.isUnique && !leaf.isDefault && !isNamed(givenUp, key, leaf)) faults.push(`lost unnamed: ${key}`)
      this.#own.delete(key)
    }
    // The way back to an earlier step tells its losses again.
    if (lost.length > 0 || this.#mayGiveUp) for (const name of givenUp) this.#givenUp.add(name)
    faults.push(...givenUp.filter((name) => !this.#givenUp.has(name)).map((name) => `given up: ${name}`))
    this.#mayGiveUp = false

    const shown = this.#listShown()
    for (const [key, { id, isDefault, isUnique, field }] of shown) {
      const own = this.#own.get(key)
      const isRight = own ? own.id === id || (own.isDefault && isDefault) : isDefault || this.#filled.has(field.name)
      if (!isRight && (isUnique || !own)) faults.push(`${key} is ${id}, not ${own?.id ?? 'its default'}`)
    }
    for (const [key, leaf] of this.#own)
      if (!shown.has(key) && leaf.isUnique && !leaf.isDefault && !isNamed(change.dropped, key, leaf))
        faults.push(`hidden unnamed: ${key}`)
    return faults.slice(0, 5)
  }

  #listRows(accepts: (type: ResolvedType, row: number) => boolean): number[] {
    const layout = this.#layout
    const rows: number[] = []
    for (let row = layout.row('body') + 1; row < layout.rowCount; row++) {
      const { field, role } = layout.shape(row)
      const type = field?.type.kind === 'array' && role === 'element' ? field.type.element : field?.type
      if (type && accepts(type, row)) rows.push(row)
    }
    return rows
  }

  #show(bytes: Uint8Array, edit?: Edit): void {
    const [before, after] = [this.#layout, this.#decode(bytes)]
    this.#steps = followElements(this.#steps, before, after, edit)
    this.#layout = after
  }

  async #apply(edit: Edit): Promise<void> {
    this.log.push(JSON.stringify({ ...edit, value: undefined, values: undefined }))
    this.#show(await applyEdit(this.#layout, edit), edit)
  }

  /** Gives each element of an array another index, or none. */
  #renumber(array: string, indexOf: (old: number) => number | undefined): void {
    const prefix = this.#prefixOf(array)
    const entries = [...this.#own].flatMap(([key, leaf]) => {
      if (!key.startsWith(prefix)) return [[key, leaf] as const]
      const index = indexOf(Number.parseInt(key.slice(prefix.length)))
      return index === undefined
        ? []
        : [[prefix + key.slice(prefix.length).replace(/\d+/, String(index)), leaf] as const]
    })
    this.#own = new Map(entries)
  }

  #makeValue(field: ResolvedField): Value {
    const { type } = field
    const element = type.kind === 'array' ? type.element : type
    return element.kind === 'struct'
      ? this.#numbering.struct(element.struct, 1)
      : this.#numbering.scalar(element, field)
  }

  /** Makes an edit by field. */
  async edit(): Promise<void> {
    const { draw } = this
    const layout = this.#layout
    const arrays = this.#listRows(({ kind }) => kind === 'array')
    const action = pick(['type', 'type', 'insert', 'duplicate', 'remove', 'remove', 'move', 'move', 'clear'], draw)
    if (action === 'type' || arrays.length === 0) return this.#type()
    const row = draw(3) === 0 ? arrays[0]! : pick(arrays, draw)
    const [path, rows, field] = [layout.path(row), elementRows(layout, row), layout.shape(row).field!]
    const [index, to] = [draw(rows.length || 1), draw(rows.length || 1)]
    const follow = draw(2) === 0
    if (action === 'insert' || action === 'duplicate' || rows.length === 0) {
      const at = draw(rows.length + 1)
      const isCopy = action === 'duplicate' && rows.length > 0
      const values = isCopy
        ? [valueOfRow(layout.tape, rows[index]!)]
        : Array.from({ length: 1 + draw(2) }, () => this.#makeValue(field))
      await this.#apply({ op: 'insert', path, index: at, values, follow })
      this.#renumber(path, (old) => (old < at ? old : old + values.length))
      for (const i of values.keys()) this.#adopt(`${this.#prefixOf(path)}${at + i}]`)
    } else if (action === 'remove') {
      await this.#apply({ op: 'remove', path: `${path}[${index}]`, follow })
      this.#renumber(path, (old) => (old === index ? undefined : old < index ? old : old - 1))
    } else if (action === 'move') {
      await this.#apply({ op: 'move', path: `${path}[${index}]`, to, follow })
      const order = [...rows.keys()].toSpliced(index, 1).toSpliced(to, 0, index)
      this.#renumber(path, (old) => order.indexOf(old))
    } else {
      await this.#apply(field.nullable && follow ? { op: 'null', path } : { op: 'set', path, value: [] })
      this.#renumber(path, () => undefined)
    }
  }

  /** Types a new value, often over a key. */
  async #type(): Promise<void> {
    const layout = this.#layout
    const rows = this.#listRows(({ kind }) => /^(string|uuid|int32|int64)$/.test(kind))
    if (rows.length === 0) return
    const row = pick(rows, this.draw)
    const [path, field] = [layout.path(row), layout.shape(row).field!]
    await this.#apply({ op: 'set', path, value: this.#makeValue(field) })
    const [key, shown] = [this.#keyOf(path), this.#listShown()]
    this.#own.set(key, shown.get(key)!)
    if (!namesTopic(field) && !path.startsWith('body.TopicNames[')) return
    for (const [other, leaf] of this.#own)
      if (parentOf(other) === parentOf(key) && namesTopic(leaf.field) && !shown.has(other))
        this.#own.set(other, { ...leaf, isLost: true })
  }

  /** Changes an array in a way that does not tell its rows: by a whole new value, or by deleting an element's bytes. */
  async replaceRows(): Promise<void> {
    const layout = this.#layout
    const arrays = this.#listRows(({ kind }, row) => kind === 'array' && elementRows(layout, row).length > 1)
    if (arrays.length === 0) return
    const row = pick(arrays, this.draw)
    const [path, shown] = [layout.path(row), this.#listShown()]
    const element = pick(elementRows(layout, row), this.draw)
    if (this.draw(2) === 0) {
      this.log.push(`delete the bytes of ${layout.path(element)}`)
      const splice = { start: layout.start(element), end: layout.end(element), bytes: new Uint8Array(0) }
      this.#show(writeBytes(layout, splice).bytes)
    } else await this.#apply({ op: 'set', path, value: (valueOfRow(layout.tape, row) as Value[]).toReversed() })
    const prefix = this.#prefixOf(path)
    const hidden = [...this.#own].filter(([key]) => key.startsWith(prefix) && !shown.has(key))
    this.#renumber(path, () => undefined)
    for (const [key, leaf] of hidden) this.#own.set(`lost ${key}`, { ...leaf, isLost: true })
    this.#adopt(prefix)
    this.#mayGiveUp = true
  }
}