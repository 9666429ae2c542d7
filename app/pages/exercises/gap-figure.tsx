/** The place that an exercise asks to fill: a slot for the typed bytes, between the given fields around it. */
import { type ReactNode, useMemo } from 'react'
import { decodeAs, hexEncode, parseTypedHex } from '../../../codec/index.ts'
import { leafAt, nextLeaf, previousLeaf } from '../../viewer/grid/leaves.ts'
import { buildFrame, findGapOffset, REQUEST_SPEC } from './check.ts'
import type { Exercise } from './exercises.ts'

const FIELDS_BEFORE = 3
const FIELDS_AFTER = 2
const MAX_FIELD_BYTES = 6

const shorten = (bytes: Uint8Array): string =>
  hexEncode(bytes.subarray(0, MAX_FIELD_BYTES), ' ') + (bytes.length > MAX_FIELD_BYTES ? ' …' : '')

/** The given bytes are laid out as in the solution, so they keep their meaning whatever is typed. */
function findFieldsAround(exercise: Exercise) {
  const layout = decodeAs(buildFrame(exercise, exercise.solution!)!, REQUEST_SPEC)
  const start = findGapOffset(exercise.around![0])
  const end = start + parseTypedHex(exercise.solution!)!.length
  const toField = (row: number) => ({
    offset: layout.start(row),
    // An array's count is only called `length`.
    name: /\w+\.length$/.exec(layout.path(row))?.[0] ?? layout.name(row),
    region: layout.shape(row).region,
    // The gap can be the start of a field, such as a string's length.
    bytes: layout.bytes.subarray(
      layout.start(row) < start ? layout.start(row) : Math.max(end, layout.start(row)),
      layout.end(row),
    ),
  })
  const gap = leafAt(layout, start)
  const before = []
  for (let row = previousLeaf(layout, gap); row >= 0; row = previousLeaf(layout, row)) before.unshift(toField(row))
  const after = []
  for (let row = leafAt(layout, end); row >= 0; row = nextLeaf(layout, row)) after.push(toField(row))
  // The first field is the size, which would give the solution's length away.
  return { before: before.slice(1), after, region: layout.shape(gap).region }
}

type GivenField = ReturnType<typeof findFieldsAround>['before'][number]

const renderField = ({ offset, name, region, bytes }: GivenField) => (
  <span key={offset} translate="no" data-region={region}>
    {name} <code>{shorten(bytes)}</code>{' '}
  </span>
)

/** `children` is the text box that fills the slot. */
export function GapFigure({ exercise, children }: { readonly exercise: Exercise; readonly children: ReactNode }) {
  const { before, after, region } = useMemo(() => findFieldsAround(exercise), [exercise])
  return (
    <figure className="exercise-gap" aria-label="The place of the missing bytes">
      <i>…</i>
      {before.slice(-FIELDS_BEFORE).map(renderField)}
      <span className="exercise-slot" data-region={region}>
        your bytes {children}{' '}
      </span>
      {after.slice(0, FIELDS_AFTER).map(renderField)}
      {after.length > FIELDS_AFTER && <i>…</i>}
    </figure>
  )
}
