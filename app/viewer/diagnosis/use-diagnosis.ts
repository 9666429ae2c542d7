/** The worker's diagnosis of a pane's frame, with what its request adds. */
import { useEffect, useMemo, useState } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { ALL_ROWS, type DescribedDiagnosis, type FrameSpec, isBroken } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import type { DiagnosisContext } from '../../workers/paste-types.ts'
import { diagnoseInWorker } from '../../workers/run-job.ts'
import { Stopped } from '../../workers/worker-client.ts'
import type { PaneFrame } from './use-verdicts.ts'
import type { JudgedState } from './assess-state.ts'

export interface DiagnosisState {
  /** Null until the worker has responded. */
  readonly diagnosis: DescribedDiagnosis | null
  /** Why the diagnosis failed. */
  readonly failure: string | null
}

interface FinishedDiagnosis extends DiagnosisState {
  readonly bytes: Uint8Array
  readonly spec: FrameSpec
  readonly request: DiagnosisContext['request']
}

const NO_DIAGNOSIS: DiagnosisState = { diagnosis: null, failure: null }

/** The rows of a list share one worker, which is not stopped for a row that scrolls away. */
let queue = Promise.resolve()

/**
 * Diagnoses `bytes` in the worker, decoded with `spec`; pass null to skip it. A running diagnosis is aborted when they
 * change, so an unchanged `spec` or `context` has to be the same object.
 */
export function useDiagnosis(
  bytes: Uint8Array | null,
  spec: FrameSpec,
  context: DiagnosisContext,
  { waitsItsTurn = false } = {},
): DiagnosisState {
  const [known, setKnown] = useState<FinishedDiagnosis | null>(null)
  useEffect(() => {
    if (bytes === null) return
    const stop = new AbortController()
    const report = (state: DiagnosisState): void => {
      if (!stop.signal.aborted) setKnown({ ...state, bytes, spec, request: context.request })
    }
    const request = (): Promise<void> =>
      diagnoseInWorker(bytes, spec, waitsItsTurn ? new AbortController() : stop, context).then(
        (diagnosis) => report({ diagnosis, failure: null }),
        (error: unknown) => {
          if (!(error instanceof Stopped)) report({ diagnosis: null, failure: String(error) })
        },
      )
    // Wait until the page has drawn the bytes, because sending them to the worker copies them.
    const timer = setTimeout(() => {
      if (waitsItsTurn) queue = queue.then(() => (stop.signal.aborted ? undefined : request()))
      else void request()
    })
    return () => {
      clearTimeout(timer)
      stop.abort()
    }
  }, [bytes, spec, context, waitsItsTurn])
  const isCurrent = known?.bytes === bytes && known.spec === spec && known.request === context.request
  return isCurrent ? known : NO_DIAGNOSIS
}

interface DiagnosedFrame extends Pick<PaneFrame, 'partner' | 'getCheck' | 'expectedCorrelationId'> {
  readonly shown: Pick<PaneFrame['shown'], 'document'>
}

/** It follows the edits of the request. `state` is null while the frame needs no diagnosis. */
export function useDiagnosisContext(frame: DiagnosedFrame, state: JudgedState | null): DiagnosisContext {
  const { shown, partner, getCheck } = frame
  const other = partner ?? shown.document
  const expectedCorrelationId = useDocument(other, ({ layout }) => {
    const row = partner && frame.expectedCorrelationId !== undefined ? layout.row('header.correlationId') : -1
    return row < 0 ? frame.expectedCorrelationId : Number(layout.value(row))
  })
  const isMalformedResponse =
    state?.spec.side === 'response' && state.layout.problems.some(({ severity }) => isBroken(severity))
  // A fix must not copy values from a sample that merely stands beside the response.
  const hasOwnRequest = (): boolean => partner !== undefined && (getCheck?.() ?? 'request') === 'request'
  const request = useDocument(
    other,
    useShallow(({ bytes, spec }) => (isMalformedResponse && hasOwnRequest() ? { bytes, spec } : undefined)),
  )
  const isMasked = useDocument(shown.document, ({ formats }) => formats.has(ALL_ROWS))
  return useMemo(() => ({ expectedCorrelationId, request, isMasked }), [expectedCorrelationId, request, isMasked])
}
