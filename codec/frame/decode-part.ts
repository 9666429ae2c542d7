/** Reads a part of a message: whole elements of one of its arrays of structs, without their count. */
import { quotedText } from '../bytes/visible-text.ts'
import { getApi } from '../catalog/apis.ts'
import { Layout } from '../layout/layout.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'
import type { NodeShape } from '../layout/shape.ts'
import { ROWS_AT_ONCE, Tape } from '../layout/tape.ts'
import { Decoder } from '../message/decode.ts'
import { type FieldPlan, type MessagePlan, planMessage, type StructPlan } from '../message/plan.ts'
import { resolveMessage } from '../schema/resolve.ts'
import type { ResolvedField } from '../schema/types.ts'
import { inRange } from '../schema/versions.ts'
import type { Format, FrameSpec } from './frame-spec.ts'
import { messageOf } from './header.ts'
import { recordsReader } from './records-reader.ts'

interface Part {
  readonly plan: MessagePlan
  readonly element: FieldPlan
  readonly root: NodeShape
}

const partsByPlan = new WeakMap<MessagePlan, ReadonlyMap<Format, Part>>()

/** The parts of a message by their formats, outer arrays first; none if the spec names no message. */
export function listParts({ side, apiKey = -1, version = -1 }: Partial<FrameSpec>): ReadonlyMap<Format, Part> {
  const api = getApi(apiKey)
  if (!api || !side || !inRange(api.versions, version)) return new Map()
  const plan = planMessage(resolveMessage(messageOf(api, side), version), side)
  if (!partsByPlan.has(plan)) partsByPlan.set(plan, new Map(findParts(plan, plan.root, [])))
  return partsByPlan.get(plan)!
}

function* findParts(plan: MessagePlan, struct: StructPlan, outer: readonly ResolvedField[]): Iterable<[Format, Part]> {
  for (const own of [...struct.fields, ...struct.tagged.values()]) {
    const shape = plan.table[own.shape]!
    const within = [...outer, shape.field!]
    const { element } = own
    if (element?.struct && element.minSize > 0) {
      // The root names its message, for secrets and nested formats, but has none of the message's own fields.
      const message = { ...plan.message, fields: [], tagged: [], flexible: false }
      const root: NodeShape = { ...shape, role: 'root', code: 'none', nullable: false, struct: message, within }
      yield [`part:${within.map(({ name }) => name).join('.')}`, { plan, element, root }]
    }
    const inner = (element ?? own).struct
    if (inner) yield* findParts(plan, inner, within)
  }
}

/** Never throws on bytes; throws RangeError if the message has no such array. Does not open nested formats. */
export function decodePart(bytes: Uint8Array, spec: FrameSpec, rowsAtOnce = ROWS_AT_ONCE): Layout {
  const part = listParts(spec).get(spec.format)
  if (!part) throw new RangeError(`There is no format ${quotedText(spec.format)} in this API, side and version`)
  const { plan, element, root } = part
  const { side, apiKey, version } = spec
  const tape = new Tape(bytes, rowsAtOnce)
  const row = tape.open(tape.use([root]), 0)
  // No size says where the message ends, so more bytes can follow.
  const decoder = new Decoder(tape, 0, bytes.length, recordsReader(side!), Math.max(MAX_FRAME_BYTES, bytes.length))
  while (decoder.remaining > 0) if (!decoder.message(plan, element)) decoder.undecoded()
  tape.close(row, bytes.length)
  const read = (other: Uint8Array, maxRows?: number): Layout => decodePart(other, spec, maxRows)
  return new Layout(tape, { kind: 'part', schema: plan.message.schema, side, apiKey, version, read })
}
