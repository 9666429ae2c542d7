/** Record batches among other bytes, as in a piece from the middle of a frame or a log segment. Their checksums prove them. */
import { int32At } from '../bytes/numbers.ts'
import type { Region } from '../layout/shape.ts'
import type { Tape } from '../layout/tape.ts'
import { readRecordSet } from '../records/decode.ts'
import { findValidBatch } from '../records/unaligned.ts'
import { LOG_OVERHEAD } from '../records/value.ts'
import type { NestedFormat } from './nested-format.ts'
import { note, undecodedShape } from './row-helpers.ts'

/** `earlier` is the number of such rows before it. Each needs a name of its own, because a path identifies a row. */
function addOtherBytes(tape: Tape, start: number, end: number, region: Region, earlier: number): void {
  note(tape, 'not-recognised', start, end, 'a batch', end - start, 'info')
  const shape = undecodedShape(region)
  const name = earlier === 0 ? shape.name : `${shape.name}[${earlier}]`
  tape.leaf(tape.use([{ ...shape, name, words: 'undecoded.other' }]), start, end)
}

export const BATCHES_WITHIN: NestedFormat = {
  name: 'batches-within',
  label: 'Record batches among other bytes',
  group: 'frames',
  // It is the last resort, and does not compete with the frames that hold batches.
  fits: () => false,
  read: (tape, start, end, region) => {
    const { bytes } = tape
    tape.extraSteps += end - start
    for (let at = start, others = 0; at < end;) {
      const batch = findValidBatch(bytes, at, end)
      if (at < batch) addOtherBytes(tape, at, batch, region, others++)
      if (batch === end) break
      at = batch + LOG_OVERHEAD + int32At(bytes, batch + 8)
      readRecordSet(tape, batch, at)
    }
    return { label: 'Record batches among other bytes' }
  },
}
