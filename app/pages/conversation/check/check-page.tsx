/** The page of `wirescope check --open`: each failure and warning with its exchange, and the wrong field selected. */
import { useEffect, useMemo, useState } from 'react'
import {
  type FrameSpec,
  type Layout,
  parseTypedHex,
  responseSpec,
  type ServedDeviation,
  visibleText,
} from '../../../../codec/index.ts'
import { createByteDocument } from '../../../document/create-document.ts'
import { selectionStore } from '../../../document/selection.ts'
import { fetchFromCli } from '../../../features/conversation/tap-token.ts'
import { FramePane } from '../../../features/pane/frame-pane.tsx'
import { PaneView } from '../../../features/pane/pane-view.ts'
import { usePageCommands } from '../../../routing/page-commands.ts'
import { type PaneFrame, useVerdicts } from '../../../viewer/diagnosis/use-verdicts.ts'
import { InspectorSlot } from '../../../viewer/inspector/inspector-slot.tsx'
import { usePageGrowth } from '../use-page-growth.ts'
import './check-page.css'

const REQUEST_SPEC: FrameSpec = { format: 'size+header+body', side: 'request' }
const SPLIT = { name: 'paste-panes', label: 'Width of the request' }
const LABELS = { failed: 'Failed', warning: 'Warning' }
const NOT_SERVED = 'Run wirescope check with --open again, and open the full URL that it prints.'

export function CheckPage() {
  const [deviations, setDeviations] = useState<readonly ServedDeviation[] | 'missing'>()
  useEffect(() => {
    const stop = new AbortController()
    document.title = 'Results of the check · Wirescope'
    fetchFromCli('check', { signal: stop.signal })
      .then((response) => response.json() as Promise<ServedDeviation[]>)
      .then(setDeviations, () => stop.signal.aborted || setDeviations('missing'))
    return () => stop.abort()
  }, [])
  if (typeof deviations !== 'object')
    return (
      <main id="main" className="paste-page is-empty" tabIndex={-1} data-page="check">
        <h1 tabIndex={-1}>{deviations ? 'The results cannot be opened' : 'Opening the results…'}</h1>
        {deviations && (
          <p className="paste-lead" role="alert">
            {NOT_SERVED}
          </p>
        )}
      </main>
    )
  return <Results deviations={deviations} />
}

/** A field that a malformed response lacks has no row, so the last row before its place stands in. */
function findPath(layout: Layout, { path, start }: NonNullable<ServedDeviation['place']>): string {
  if (layout.row(path) >= 0) return path
  let row = layout.rowCount - 1
  while (row > 0 && layout.start(row) > start) row--
  return layout.path(row)
}

function createFrames(deviation: ServedDeviation, index: number): PaneFrame[] {
  const request = createByteDocument({
    id: `check-request-${index}`,
    bytes: parseTypedHex(deviation.request)!,
    spec: REQUEST_SPEC,
  })
  const asked: PaneFrame = {
    shown: { document: request, title: 'Request' },
    name: 'Request',
    keepsSpec: true,
    diagnoses: 'never',
  }
  if (deviation.response === undefined) return [asked]
  const bytes = parseTypedHex(deviation.response)!
  const document = createByteDocument({ id: `check-response-${index}`, bytes, spec: responseSpec(deviation, bytes) })
  return [asked, { shown: { document, title: 'Response' }, name: 'Response', keepsSpec: true, partner: request }]
}

function Results({ deviations }: { readonly deviations: readonly ServedDeviation[] }) {
  const [index, setIndex] = useState(0)
  const deviation = deviations[index]!
  const frames = useVerdicts(useMemo(() => createFrames(deviation, index), [deviation, index]))
  const [view] = useState(() => new PaneView())
  const [chosen, setChosen] = useState(1)
  const current = Math.min(chosen, frames.length - 1)
  const [response, edited] = [frames[1]?.shown.document, frames[current]!.shown.document]
  usePageCommands(useMemo(() => ({ undo: (redo) => (redo ? edited.redo() : edited.undo()) }), [edited]))
  usePageGrowth()
  useEffect(() => {
    const { select, clear } = selectionStore.getState()
    view.preferBoth(true)
    if (response && deviation.place)
      select(response.id, findPath(response.store.getState().layout, deviation.place), 'link')
    return clear
  }, [deviation, response, view])
  const shown = useMemo(
    () => [frames[current]!, ...frames.filter((_, i) => i !== current)].map((one) => one.shown),
    [frames, current],
  )
  const { id, status, expected, sent, actual, cause } = deviation
  const rows = Object.entries({ Expected: expected, Sent: sent, Actual: actual, Cause: cause })
  return (
    <div className="column is-fixed">
      <main id="main" className="paste-page check-page" tabIndex={-1} data-page="check">
        <div className="check-head">
          <h1 tabIndex={-1}>{`${LABELS[status]}: ${id}`}</h1>
          {deviations.length > 1 && (
            <select aria-label="Result" value={index} onChange={({ target }) => setIndex(Number(target.value))}>
              {deviations.map((one, i) => (
                <option key={i} value={i}>{`${i + 1} of ${deviations.length}: ${one.id} (${one.status})`}</option>
              ))}
            </select>
          )}
        </div>
        <dl className="check-texts" tabIndex={0}>
          {rows.map(
            ([name, text]) =>
              text !== undefined && (
                <div key={`${index} ${name}`}>
                  <dt>{name}</dt>
                  <dd>{visibleText(text)}</dd>
                </div>
              ),
          )}
        </dl>
        <FramePane
          frames={frames}
          view={view}
          current={current}
          onCurrent={setChosen}
          split={SPLIT}
          isTabLocal
          isSubject
        />
      </main>
      <InspectorSlot shown={shown} view={view} purpose="decoding" />
    </div>
  )
}
