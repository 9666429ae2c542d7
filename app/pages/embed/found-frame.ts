/** Finds the frame of an embed whose URL carries plain hex or base64. */
import {
  findFrames,
  formatInputProblem,
  isInputProblem,
  SIDES,
  type Format,
  type FrameSpec,
} from '../../../codec/index.ts'
import type { DocumentSource } from '../../document/source.ts'
import type { BytesInUrl } from '../../routing/bytes-in-url.ts'
import { namedSpec } from '../../workers/engine.ts'

/** The first frame in the bytes. It runs on the main thread, because a sandboxed iframe cannot start a worker. */
export async function findEmbeddedFrame({ form, text }: BytesInUrl, query: URLSearchParams): Promise<DocumentSource> {
  const { input, frames } = await findFrames(text, { ...(form && { form }), spec: specIn(query) })
  const formats = new Map(query.getAll('as').map((chosen) => splitLast(chosen)))
  for await (const frame of frames) return { bytes: frame.bytes, spec: namedSpec(frame), formats }
  throw new Error(isInputProblem(input) ? formatInputProblem(input) : 'There is no frame in these bytes.')
}

/** Splits `PATH~FORMAT` at its last tilde. */
function splitLast(chosen: string): readonly [path: string, format: string] {
  const at = chosen.lastIndexOf('~')
  return [chosen.slice(0, Math.max(0, at)), chosen.slice(at + 1)]
}

/** The spec that the query gives. What it leaves out is detected. */
function specIn(query: URLSearchParams): Partial<FrameSpec> {
  const side = SIDES.find((known) => known === query.get('side'))
  const format = query.get('format') as Format | null
  const numbers = (['apiKey', 'version', 'headerVersion', 'sizeWidth'] as const).flatMap((name) => {
    const text = query.get(name) ?? ''
    return /^\d{1,5}$/.test(text) ? [[name, Number(text)] as const] : []
  })
  return { ...(format !== null && { format }), ...(side && { side }), ...Object.fromEntries(numbers) }
}
