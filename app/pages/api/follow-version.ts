/** Reacts to a version step: marks the fields that are new, removed or encoded differently, and moves the selection. */
import {
  changesBetween,
  getMessage,
  messageOfShape,
  SIDES,
  type Change,
  type FieldSchema,
  type Layout,
  type MessageSchema,
} from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { selectionStore } from '../../document/selection.ts'
import type { RowStep, ShownBytes } from '../../document/shown-bytes.ts'
import { schemaLocation } from '../../text/schema-location.ts'
import type { EditorExchange } from './exchange.ts'

/** A step between two versions. */
export interface VersionStep {
  readonly from: number
  readonly to: number
}

/** Marks the rows that a step changed until the next edit, and keeps the selection. Returns a cleanup function. */
export function followVersion(exchange: EditorExchange): () => void {
  const { store, ...sides } = exchange
  const stops = SIDES.map((side) => {
    const follow = (now: DocumentState, before: DocumentState): void => {
      if (now.bytes === before.bytes && now.spec === before.spec) return
      const [from, to] = [before.spec.version, now.spec.version]
      const { api } = exchange
      // A version goes with the user's schema that added it.
      const isStep =
        from !== undefined && to !== undefined && from !== to && from <= api.versions.hi && from >= api.versions.lo
      const { steps } = store.getState()
      if (isStep) store.setState({ steps: { ...steps, [side]: rowSteps(getMessage(api[side]), { from, to }) } })
      else if (steps[side]) store.setState({ steps: { ...steps, [side]: undefined } })
      const { selected, select } = selectionStore.getState()
      if (selected?.document !== sides[side].id) return
      const isGone = isStep && now.layout.row(selected.path) < 0
      const next = isGone ? successorOf(before.layout, now.layout, selected.path, { from, to }) : undefined
      if (next) select(sides[side].id, next.path, 'link', false, next.note)
      // A note is about the frame for which it was written.
      else if (selected.note !== undefined && now.lastEdit === null)
        select(sides[side].id, selected.path, selected.from)
    }
    return sides[side].store.subscribe(follow)
  })
  return () => stops.forEach((stop) => stop())
}

/** Types with a length prefix, which flexible versions encode differently. */
const LENGTH_PREFIXED = /^(string|bytes|records|\[\])/

/** Finds what the step did to a row of the message with this schema. */
function rowSteps(schema: MessageSchema, { from, to }: VersionStep): NonNullable<ShownBytes['stepOf']> {
  const changes = new Map<string, Change[]>()
  const dropped = new Map<string, string[]>()
  for (const change of changesBetween(schema, from, to)) {
    if (!change.wire) continue
    changes.set(change.path, [...(changes.get(change.path) ?? []), change])
    if (change.kind !== 'field-removed') continue
    const [parent, name] = splitPath(change.path)
    dropped.set(parent, [...(dropped.get(parent) ?? []), name])
  }
  const isRewritten = changes.get('')?.some(({ kind }) => kind.endsWith('flexible')) === true
  // Reuse the badge objects, because a row renders again when it gets a different one.
  const added = new Map<string, RowStep>()
  const markAdded = (lo: number): RowStep => {
    const label = to < from ? `not in v${from}` : lo === to ? `new in v${to}` : `since v${lo}`
    if (!added.has(label)) added.set(label, { kind: 'added', label })
    return added.get(label)!
  }
  const encoded = { kind: 'encoded', label: `encoded differently from v${String(from)}` } as const
  return (layout, row, absent) => {
    const { role, field } = layout.shape(row)
    const inSchema = schemaLocation(layout, row)
    const isMessage = messageOfShape(layout.shape(row))?.schema.name === schema.name
    if (!isMessage && inSchema.schema?.name !== schema.name) return undefined
    const path = isMessage ? '' : inSchema.names.join('.')
    if (absent) {
      const isNew = changes.get(path === '' ? absent.name : `${path}.${absent.name}`)?.some(isAddition)
      return isNew ? markAdded(absent.schema.versions?.lo ?? to) : undefined
    }
    // Dropped fields are noted on the row that held them: the message, an element or a struct.
    const gone = isMessage || role === 'element' || field?.type.kind === 'struct' ? dropped.get(path) : undefined
    if (gone) return { kind: 'dropped', label: `v${from} also has ${gone.join(', ')}` }
    if (role !== 'field' || field === undefined) return undefined
    const own = changes.get(path)
    if (own?.some(isAddition)) return markAdded(field.schema.versions?.lo ?? to)
    return own || (isRewritten && LENGTH_PREFIXED.test(field.schema.type)) ? encoded : undefined
  }
}

const isAddition = ({ kind }: Change): boolean => kind === 'field-added'

const splitPath = (path: string): [parent: string, name: string] => {
  const dot = path.lastIndexOf('.')
  return dot < 0 ? ['', path] : [path.slice(0, dot), path.slice(dot + 1)]
}

/** The field that is sent in place of one that another version does not have. */
export interface Successor {
  readonly path: string
  readonly note: string
}

/**
 * The row to select when the new version lacks `path`: the field that replaced it, or else the one that contained it.
 */
function successorOf(before: Layout, after: Layout, path: string, { from, to }: VersionStep): Successor | undefined {
  const row = before.row(path)
  if (row < 0) return undefined
  for (let at = row; at > 0; at = before.parent(at)) {
    const parent = before.path(before.parent(at))
    const above = after.row(parent)
    const { field } = before.shape(at)
    const name = before.name(at)
    const candidates = above < 0 || field === undefined ? [] : replacements(after, above, field.schema, { from, to })
    const [only] = candidates
    if (candidates.length === 1 && only !== undefined)
      return { path: after.path(only), note: `v${String(to)} has ${after.name(only)} in place of ${name}.` }
    if (above >= 0) return { path: parent, note: `v${String(to)} does not have ${name}.` }
  }
  return undefined
}

/** The rows below `parent` that may have replaced `gone`: fields that the old version does not have. */
function replacements(after: Layout, parent: number, gone: FieldSchema, { from }: VersionStep): number[] {
  return after.children(parent).filter((row) => {
    const versions = after.shape(row).field?.schema.versions
    if (!versions || after.shape(row).field?.schema === gone) return false
    return from < versions.lo || from > versions.hi
  })
}
