/** Lets Compare convert the editor's frames as the editor would, whichever menu opens it. */
import { decodeAs, SIDES } from '../../../codec/index.ts'
import { convertFrame, noteRemake, toldSteps } from '../../features/compare/convert-frame.ts'
import { isWholeFrame } from '../../features/share/open-exchange.ts'
import type { EditorExchange } from './exchange.ts'

function handOver(exchange: EditorExchange): void {
  const { error } = exchange.store.getState()
  for (const side of SIDES) for (const { to } of exchange[side].source().steps ?? []) toldSteps.add(to)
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
