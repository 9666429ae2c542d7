/** A request that is edited and stepped as the editor does it. For tests only. */
import { getApi } from '../catalog/apis.ts'
import { applyEdit } from '../edit/apply-edit.ts'
import type { Edit } from '../edit/edit.ts'
import { changeVersion, type StepReport, type VersionStep } from '../edit/versions/change-version.ts'
import type { Subject } from '../edit/versions/convert-values.ts'
import type { VersionedFrame } from '../edit/versions/edit-history.ts'
import { followElements } from '../edit/versions/follow-elements.ts'
import { type LengthPolicy, writeBytes } from '../edit/write-bytes.ts'
import { decodeAs } from '../frame/decode.ts'
import type { Layout } from '../layout/layout.ts'
import type { StructValue, Value } from '../schema/types.ts'
import { layOut } from './example-messages.ts'

export class SteppedFrame {
  readonly subject: Subject
  steps: readonly VersionStep[] = []
  /** By the last step. */
  givenUp: StepReport['givenUp']
  layout: Layout

  constructor(
    name: string,
    public version: number,
    body: StructValue,
  ) {
    this.subject = { api: getApi(name)!, side: 'request' }
    this.layout = layOut(this.subject.api, 'request', version, body)
  }

  get frame(): VersionedFrame {
    return { bytes: this.layout.bytes, version: this.version }
  }

  #decode(bytes: Uint8Array): Layout {
    const { api, side } = this.subject
    return decodeAs(bytes, { format: 'size+header+body', side, apiKey: api.apiKey, version: this.version })
  }

  #show(bytes: Uint8Array, edit?: Edit): this {
    const after = this.#decode(bytes)
    this.steps = followElements(this.steps, this.layout, after, edit)
    this.layout = after
    return this
  }

  step(version: number): this {
    const { bytes, steps, givenUp } = changeVersion(this.frame, { ...this.subject, version, steps: this.steps })!
    Object.assign(this, { version, steps, givenUp })
    this.layout = this.#decode(bytes)
    return this
  }

  async edit(edit: Edit): Promise<void> {
    this.#show(await applyEdit(this.layout, edit), edit)
  }

  set(path: string, value: Value): Promise<void> {
    return this.edit({ op: 'set', path, value })
  }

  /** Replaces `length` bytes, as in the grid. */
  write(start: number, length: number, bytes: readonly number[], policy?: LengthPolicy): this {
    const splice = { start, end: start + length, bytes: Uint8Array.from(bytes) }
    return this.#show(writeBytes(this.layout, splice, policy).bytes)
  }

  start(path: string): number {
    return this.layout.start(this.layout.row(path))
  }

  /** The values of all fields with this name. */
  list(name: string): unknown[] {
    const { layout } = this
    const rows = Array.from({ length: layout.rowCount }, (_, row) => row)
    return rows.filter((row) => layout.shape(row).name === name).map((row) => layout.value(row))
  }
}