/**
 * Brokers ignore what follows a request's last field. That is harmless if it is padding. But bytes are also left over
 * if a mistake has shifted the fields, and then a broker acts on values that nobody meant.
 */
import { sameBytes, spliced } from '../../bytes/byte-arrays.ts'
import { decodePlain } from '../../frame/decode.ts'
import type { Layout } from '../../layout/layout.ts'
import { allPaths } from '../../layout/all-paths.ts'
import { isBroken, type Problem, type ProblemCode } from '../../layout/problem.ts'
import { isDefault } from '../../message/equal.ts'
import type { Value } from '../../schema/types.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { MAX_SPARE_BYTES } from '../hypotheses/size.ts'

/** With only these problems, our decoder has read the same fields as a broker. */
const LEFT_OVER: readonly ProblemCode[] = ['trailing-bytes', 'partial-batch']

/** Whether a request that brokers accept has other values for them than it has after its fix. */
export function isMisread({ layout, spec, problems, rootCause, explanations }: Diagnosis): boolean {
  const [best] = explanations
  if (spec.side !== 'request' || !best?.fix || best.code !== rootCause?.code) return false
  const isReadToEnd = problems.every(({ code, severity }) => !isBroken(severity) || LEFT_OVER.includes(code))
  const hasPaddingAsRival = best.doubt !== undefined && explanations.some(({ code }) => code === 'surplus-bytes')
  const mayBePadding = hasPaddingAsRival || problems.some((problem) => isLongZeroRun(layout, problem))
  if (!isReadToEnd || mayBePadding) return false
  const read = decodePlain(layout.bytes, spec)
  const meant = decodePlain(spliced(layout.bytes, best.fix.changes), best.fixedSpec ?? best)
  const readRows = new Map(listValues(read))
  return listValues(meant).some(([path, row]) => {
    const [value, { field }, readRow] = [meant.value(row)!, meant.shape(row), readRows.get(path)]
    // A field that the broker does not read keeps its default.
    if (readRow === undefined) return !field || !isDefault(field, value)
    return !isSame(value, read.value(readRow))
  })
}

/** No explanation removes so many bytes, so the best one may only take them into a string. */
const isLongZeroRun = ({ bytes }: Layout, { code, start, end }: Problem): boolean =>
  code === 'trailing-bytes' && end - start > MAX_SPARE_BYTES && bytes.subarray(start, end).every((byte) => byte === 0)

const isSame = (a: Value, b: Value | undefined): boolean =>
  a instanceof Uint8Array && b instanceof Uint8Array ? sameBytes(a, b) : Object.is(a, b)

/** The paths and rows of the values that a request is sent for: no lengths or checksums, and not its version. */
function listValues(layout: Layout): [path: string, row: number][] {
  return [...allPaths(layout)].flatMap((path, row): [string, number][] => {
    const { role, code } = layout.shape(row)
    const isContainer = !layout.isLeaf(row) && /records$/i.test(code)
    const hasValue = (role === 'field' || role === 'element') && !isContainer && layout.value(row) !== undefined
    return hasValue && path !== 'header.apiVersion' ? [[path, row]] : []
  })
}
