/** Parses the query that paste-link.ts writes. It is apart, because the decoder reads links before it writes any. */
import { type Format, type FrameSpec, SIDES } from '../../../codec/index.ts'
import type { Formats } from '../../document/source.ts'
import { nameForFrame, readRepeated } from './link.ts'

/** How a link reads one frame. What its spec leaves out is detected. */
export interface LinkedReading {
  readonly spec: Partial<FrameSpec>
  readonly formats: Formats
  /** The paths of the compressed rows that are open. */
  readonly open: readonly string[]
}

export function parseReading(query: URLSearchParams, index = 0): LinkedReading {
  const getAll = (name: string): string[] => readRepeated(query, nameForFrame(index, name))
  const side = SIDES.find((known) => known === getAll('side')[0])
  const [format] = getAll('format') as Format[]
  const numbers = (['apiKey', 'version', 'headerVersion', 'sizeWidth'] as const).flatMap((name) => {
    const [text = ''] = getAll(name)
    return /^\d{1,5}$/.test(text) ? [[name, Number(text)] as const] : []
  })
  return {
    spec: { ...(format !== undefined && { format }), ...(side && { side }), ...Object.fromEntries(numbers) },
    formats: new Map(getAll('as').map(splitLast)),
    open: getAll('open'),
  }
}

/** Splits `PATH~FORMAT` at its last tilde. */
function splitLast(chosen: string): readonly [path: string, format: string] {
  const at = chosen.lastIndexOf('~')
  return [chosen.slice(0, Math.max(0, at)), chosen.slice(at + 1)]
}
