/** The diagnosis of a side of an API's page, above its bytes; its fixes are edits of the document. Loaded where bytes are broken. */
import type { Side } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { NO_FORMATS } from '../../document/source.ts'
import { isWhole, openExchange } from '../../shell/open-exchange.ts'
import { pasteStore } from '../../shell/paste/paste-store.ts'
import { navigate, PASTE_HREF } from '../../shell/router.ts'
import { DiagnosisPanel, type NextStep } from '../../viewer/diagnosis/diagnosis-panel.tsx'
import { useDiagnosis } from '../../viewer/diagnosis/use-diagnosis.ts'
import { useExchange, type Exchange } from './exchange.ts'

/** The panel of a side. */
export default function BrokenSide({ side }: { readonly side: Side }) {
  const exchange = useExchange()
  const { bytes, layout, spec } = useDocument(exchange[side], (state) => state)
  const state = useDiagnosis(bytes, spec)
  return <DiagnosisPanel {...state} layout={layout} onStep={(next) => follow(next, exchange, side)} />
}

/** Edits the document where the bytes are of its API and side; else goes to where they can be shown. */
function follow(next: NextStep, exchange: Exchange, side: Side): void {
  const frame = { ...next, formats: NO_FORMATS }
  if (!isWhole(frame)) {
    const found = {
      start: 0,
      chunk: 0,
      sure: true,
      candidates: [],
      worst: 'none',
      hasSecrets: false,
      holes: [],
      leftOut: [],
    } as const
    pasteStore.getState().show({ ...found, ...next })
    navigate(PASTE_HREF)
  } else if (frame.spec.apiKey !== exchange.api.apiKey || frame.spec.side !== side) openExchange(frame)
  else {
    exchange.setVersion(frame.spec.version)
    exchange[side].replace({ bytes: next.bytes })
    // What was carried over to the other version has just been replaced.
    exchange.store.setState({ notice: null })
  }
}
