/** Finds the frame of an embed whose URL carries plain hex or base64. */
import { findFrames, formatInputProblem, isInputProblem } from '../../../codec/index.ts'
import type { DocumentSource } from '../../document/source.ts'
import { parseReading } from '../../features/share/linked-reading.ts'
import type { BytesInUrl } from '../../routing/bytes-in-url.ts'
import { namedSpec } from '../../workers/engine.ts'

/** The first frame in the bytes. It runs on the main thread, because a sandboxed iframe cannot start a worker. */
export async function findEmbeddedFrame({ form, text }: BytesInUrl, query: URLSearchParams): Promise<DocumentSource> {
  const { spec, formats } = parseReading(query)
  const { input, frames } = await findFrames(text, { ...(form && { form }), spec })
  for await (const frame of frames) return { bytes: frame.bytes, spec: namedSpec(frame), formats }
  throw new Error(isInputProblem(input) ? formatInputProblem(input) : 'There is no frame in these bytes.')
}
