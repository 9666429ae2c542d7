/**
 * The URL of frames on the decode page. The fragment has their bytes, a line for each. The query has what the bytes do not
 * say, under the names of `?embed`: a frame's spec, `as` and `open`, with a 2 after each name for the second frame. `frame`
 * is the number of the frame that is shown, and `at` its selected field.
 */
import { bareSpec, sameBytes } from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { linkedRows } from '../../document/opened-rows.ts'
import { sharedBytes } from '../../document/secret-content.ts'
import { bytesHref } from '../../routing/bytes-in-url.ts'
import { nameForFrame } from './link.ts'
import { isWholeFrame } from './open-exchange.ts'

export interface LinkedView {
  /** The index of the frame that is shown. */
  readonly current?: number | undefined
  readonly at?: string | undefined
  readonly showsFields?: boolean | undefined
}

type Parameter = [name: string, value: string]

export const specParameters = ({ spec }: DocumentState): Parameter[] =>
  Object.entries(bareSpec(spec)).map(([name, value]) => [name, String(value)])

export const nestedParameters = ({ opened, formats }: DocumentState, at: string | undefined): Parameter[] => [
  ...linkedRows(opened, at).map(({ path }): Parameter => ['open', path]),
  ...[...formats].map(([path, format]): Parameter => ['as', `${path}~${format}`]),
]

export function pasteHref(frames: readonly DocumentState[], view: LinkedView, showSecrets: boolean): string {
  const { current, at, showsFields } = view
  const query = new URLSearchParams()
  for (const [index, frame] of frames.entries()) {
    const spec = followsFromHeader(frame, frames[0]!) ? [] : specParameters(frame)
    for (const [name, value] of [...spec, ...nestedParameters(frame, at)])
      query.append(nameForFrame(index, name), value)
  }
  if (frames.length > 1 && current !== undefined) query.set('frame', String(current + 1))
  if (at) query.set('at', at)
  if (showsFields) query.set('view', 'fields')
  const url = new URL(bytesHref(...frames.map((frame) => sharedBytes(frame, showSecrets))))
  if (query.size > 0) url.search += `&${query.toString()}`
  return url.href
}

/** Whether a frame is the sound `request` or a sound response to it, and is read as that request's header says. */
function followsFromHeader(frame: DocumentState, request: DocumentState): boolean {
  const areSound = [frame, request].every((one) => isWholeFrame(one) && one.layout.problems.length === 0)
  if (!areSound || request.spec.side !== 'request') return false
  const header = new DataView(request.bytes.buffer, request.bytes.byteOffset)
  if (frame.spec.apiKey !== header.getInt16(4) || frame.spec.version !== header.getInt16(6)) return false
  return frame === request || sameBytes(frame.bytes.subarray(4, 8), request.bytes.subarray(8, 12))
}
