/** Lets Compare convert the editor's frames as the editor would, whichever menu opens it. */
import { decodeAs, SIDES } from '../../../codec/index.ts'
import { convertFrame, noteRemake, noteEditorSteps } from '../../features/compare/convert-frame.ts'
import { isWholeFrame } from '../../features/share/open-exchange.ts'
import type { EditorExchange } from './exchange.ts'

function handOver(exchange: EditorExchange): void {
  const { conversions, error } = exchange.store.getState()
  for (const side of SIDES) {
    const { bytes, spec } = exchange[side].source()
    const { steps = [] } = conversions[side] ?? {}
    const last = steps.at(-1)?.to
    noteEditorSteps(bytes, last?.failed === false && last.version === spec.version ? steps : [])
  }
  const asked = exchange.request.source()
  if (!error || !exchange.isError() || !isWholeFrame(asked)) return
  noteRemake(exchange.response.source().bytes, (version) => {
    const converted = convertFrame(asked, version)
    return converted && error.fail(decodeAs(converted.bytes, converted.spec))
  })
}

/** Returns the function that stops it. */
export function followForCompare(exchange: EditorExchange): () => void {
  const update = (): void => handOver(exchange)
  const stops = [exchange, exchange.request, exchange.response].map(({ store }) => store.subscribe(update))
  update()
  return () => stops.forEach((stop) => stop())
}
