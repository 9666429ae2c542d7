/** The first problem of a frame in a paste's list, from the same evidence as its pane has. */
import { useMemo } from 'react'
import { checkResponse, type Entry, findLead } from '../../../../codec/index.ts'
import { listLayouts } from '../../../document/schema-store.ts'
import { useDocument } from '../../../document/shown-bytes.ts'
import { isGuessed } from '../../../features/paste/chosen-spec.ts'
import type { ShownText } from '../../../features/paste/shown-text.ts'
import { assessState } from '../../../viewer/diagnosis/assess-state.ts'
import { useDiagnosis, useDiagnosisContext } from '../../../viewer/diagnosis/use-diagnosis.ts'
import type { PasteItem } from '../../../workers/paste-types.ts'

/** Undefined for a sound frame, and until the diagnosis is known: the first error is seldom the mistake. */
export function useLead({ index, partner = index }: PasteItem, { found, documents }: ShownText): Entry | undefined {
  const frame = found!.frames[index]!
  const document = documents.of(frame)
  const request = partner < index ? documents.of(found!.frames[partner]!) : undefined
  const state = useDocument(document, (now) => now)
  const asked = useDocument(request ?? document, ({ layout }) => request && layout)
  const { expectedCorrelationId } = frame
  const context = useDiagnosisContext({ shown: { document }, partner: request, expectedCorrelationId }, state)
  const { diagnosis, failure } = useDiagnosis(state.bytes, state.spec, context, { waitsItsTurn: true })
  return useMemo(() => {
    if (!diagnosis && failure === null) return undefined
    const brokenRules = asked && checkResponse(state.layout, asked, { races: 'remark' })
    const assessment = assessState(state, { diagnosis, brokenRules, isGuess: isGuessed(state.spec, frame) })
    return findLead(assessment, listLayouts(state))
  }, [state, asked, diagnosis, failure, frame])
}
