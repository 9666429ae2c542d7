/** A row of a request, or of its response, as a rule's condition sees it: its value, its neighbours and its elements. */
import { int32At } from '../bytes/numbers.ts'
import type { Layout } from '../layout/layout.ts'
import { LOG_OVERHEAD } from '../records/value.ts'
import type { Value } from '../schema/types.ts'

export class Field {
  #elements: readonly Field[] | undefined
  #value: Value | undefined

  /** `row` is -1 if this version lacks the field. */
  constructor(
    readonly layout: Layout,
    readonly row: number,
    private readonly owner?: Field,
  ) {}

  /** The struct around it, also for an element of an array. */
  get parent(): Field {
    return this.owner ?? this
  }
  get body(): Field {
    return this.owner?.body ?? this
  }
  get name(): string {
    return this.layout.shape(this.row).name
  }
  get version(): number {
    return this.layout.subject.version ?? 0
  }
  /** Undefined if the field is absent. For an array: the number of its elements, or null. */
  get value(): Value | undefined {
    return this.row < 0 ? undefined : (this.#value ??= this.layout.value(this.row))
  }
  /** NaN, which fails every comparison, if the field is absent or null. */
  get number(): number {
    const { layout, row } = this
    if (row < 0) return NaN
    // Most conditions compare a number, and a request can have thousands: these need no DataView and no bigint.
    const { code } = layout.shape(row)
    const start = layout.start(row)
    if (code === 'int32') return int32At(layout.bytes, start)
    if (code === 'int16') return ((layout.bytes[start]! << 24) >> 16) | layout.bytes[start + 1]!
    if (code === 'int64') return int32At(layout.bytes, start) * 2 ** 32 + (int32At(layout.bytes, start + 4) >>> 0)
    return Number(this.value ?? NaN)
  }

  /** An array's elements, the complete batches and messages of a record set, or the records of a batch. */
  get elements(): readonly Field[] {
    if (this.#elements) return this.#elements
    const { layout, row } = this
    const elements: Field[] = []
    const end = row < 0 ? 0 : layout.subtreeEnd(row)
    for (let child = row + 1; child < end; child = layout.subtreeEnd(child)) {
      const { role } = layout.shape(child)
      if (
        role === 'element' ||
        role === 'record' ||
        ((role === 'batch' || role === 'message') && isWhole(layout, child))
      )
        elements.push(new Field(layout, child, this.owner))
    }
    return (this.#elements = elements)
  }

  /** A field of this struct, tagged or not. */
  get(name: string): Field {
    return new Field(this.layout, this.row < 0 ? -1 : findChild(this.layout, this.row, name), this)
  }

  sibling(name: string): Field {
    return this.parent.get(name)
  }
}

function isWhole(layout: Layout, batch: number): boolean {
  const length = layout.end(batch) - layout.start(batch) - LOG_OVERHEAD
  return length >= 0 && length === int32At(layout.bytes, layout.start(batch) + 8)
}

function findChild(layout: Layout, row: number, name: string): number {
  const end = layout.subtreeEnd(row)
  for (let child = row + 1; child < end; child = layout.subtreeEnd(child)) {
    const shape = layout.shape(child)
    const found = shape.role === 'tag' ? findChild(layout, child, name) : shape.name === name ? child : -1
    if (found >= 0) return found
  }
  return -1
}
