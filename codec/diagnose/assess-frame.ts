/** Says all that is wrong with a diagnosed frame, given its request if there is one. */
import type { Layout } from '../layout/layout.ts'
import { checkResponse, type ResponseMismatch } from '../rules/response/check-response.ts'
import { assess, type Assessment, type FrameEvidence } from './assessment.ts'
import type { Diagnosis } from './diagnosis.ts'
import { describeDiagnosis } from './wording/describe-diagnosis.ts'

/** How a response breaks the pairing rule, which only its whole connection shows. */
export type OutOfTurn = Pick<ResponseMismatch, 'title' | 'rule' | 'path'>

interface FrameSurroundings extends Pick<FrameEvidence, 'decompressed' | 'spec' | 'showSecrets'> {
  readonly request?: Layout | undefined
  readonly outOfTurn?: OutOfTurn | undefined
}

export function assessFrame(
  diagnosis: Diagnosis,
  { request, outOfTurn, ...known }: FrameSurroundings = {},
): Assessment {
  const { layout, sure } = diagnosis
  const mismatches = request ? checkResponse(layout, request, { races: 'remark' }) : []
  if (outOfTurn && !mismatches.some(({ kind }) => kind === 'pairing')) {
    const { title, rule, path } = outOfTurn
    // In a capture, the correlation id follows the size.
    const field = { path, start: 4, end: 8, label: 'Out of turn' }
    mismatches.unshift({ kind: 'pairing', code: 'response-pairing', title, rule, ...field })
  }
  return assess({ ...known, layout, diagnosis: describeDiagnosis(diagnosis), isGuess: !sure, mismatches })
}
