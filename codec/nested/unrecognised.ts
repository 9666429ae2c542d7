/** The reading of bytes that fit nothing: one row, and a problem that names the choices. It is in no menu. */
import type { NestedFormat } from './nested-format.ts'
import { note, undecodedShape } from './payload-rows.ts'

export const UNRECOGNISED: NestedFormat = {
  name: 'unrecognised',
  label: 'Not recognised',
  group: 'plain',
  fits: () => false,
  read: (tape, start, end, region) => {
    note(tape, 'not-recognised', start, end, '', '')
    if (end > start) tape.leaf(tape.use([undecodedShape(region)]), start, end)
    return { label: 'Not recognised' }
  },
}
