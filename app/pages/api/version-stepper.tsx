/** The version stepper: one cell a version, one tab stop, arrows to step. */
import { useLayoutEffect, useMemo, useRef, type KeyboardEvent } from 'react'
import { describeLifetime, formatRange, type ApiInfo } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { compareVersions } from '../../shell/compare/compare-menu.tsx'
import { isWhole } from '../../shell/open-exchange.ts'
import { IconButton } from '../../ui/button.tsx'
import { changesInShort, changeSummary } from './change-words.ts'
import { useExchange, useVersion } from './exchange.ts'
import { versionMarks, versionWords, type VersionMark } from './version-marks.ts'
import './version-stepper.css'

/** Steps through all versions that Kafka ever gave this API. */
export function VersionStepper({ api }: { api: ApiInfo }) {
  const version = useVersion()
  const exchange = useExchange()
  const { setVersion, stepVersion } = exchange
  const marks = useMemo(() => versionMarks(api), [api])
  const titles = useMemo(
    () => marks.map((mark, i) => (i > 0 ? changeSummary(api, mark.version) : undefined)),
    [api, marks],
  )
  const track = useRef<HTMLDivElement>(null)
  const cells = useRef<HTMLDivElement>(null)
  const { lo, hi } = api.versions
  const apis = useBroker(({ cluster }) => (cluster?.apis.length ? cluster.apis : undefined))
  const range = apis?.find(({ apiKey }) => apiKey === api.apiKey)
  const isSupported = (mark: VersionMark): boolean =>
    apis ? range !== undefined && mark.version >= range.minVersion && mark.version <= range.maxVersion : !mark.gone

  useLayoutEffect(() => {
    const box = track.current
    const cell = cells.current?.querySelector<HTMLElement>('[aria-checked="true"]')
    if (!box || !cell) return
    // Not scrollIntoView: that would scroll the page as well.
    const left = cell.getBoundingClientRect().left - box.getBoundingClientRect().left + box.scrollLeft
    const room = cell.offsetWidth * 1.5
    if (left - room < box.scrollLeft) box.scrollLeft = left - room
    else if (left + cell.offsetWidth + room > box.scrollLeft + box.clientWidth)
      box.scrollLeft = left + cell.offsetWidth + room - box.clientWidth
  }, [version, marks])

  const go = (wanted: number): void => {
    const next = Math.min(Math.max(wanted, lo), hi)
    setVersion(next)
    cells.current?.querySelector<HTMLElement>(`[data-version="${next}"]`)?.focus({ preventScroll: true })
  }
  const compare = (): void => {
    const frame = exchange[exchange.store.getState().shownSide].store.getState()
    if (isWhole(frame)) compareVersions(frame)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const steps: Record<string, number> = {
      ArrowLeft: version - 1,
      ArrowDown: version - 1,
      ArrowRight: version + 1,
      ArrowUp: version + 1,
      Home: lo,
      End: hi,
    }
    const wanted = steps[event.key]
    if (wanted === undefined || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    go(wanted)
  }
  return (
    <div className="stepper">
      <div className="stepper-row">
        <IconButton
          icon="left"
          label="Previous version"
          tabIndex={-1}
          disabled={version === lo}
          onClick={() => stepVersion(-1)}
        />
        <div ref={track} className="stepper-track">
          <div ref={cells} className="stepper-cells" role="radiogroup" aria-label="Version" onKeyDown={onKeyDown}>
            {marks.map((mark, index) => (
              <button
                key={mark.version}
                type="button"
                role="radio"
                aria-checked={mark.version === version}
                aria-label={
                  versionWords(mark) + (apis ? `, ${isSupported(mark) ? '' : 'not '}supported by this broker` : '')
                }
                tabIndex={mark.version === version ? 0 : -1}
                data-version={mark.version}
                title={[`Kafka: ${describeLifetime(api.apiKey, mark.version)}.`, titles[index]].join(' ').trim()}
                className={cellClass({ ...mark, gone: !isSupported(mark) }, marks[index - 1])}
                onClick={() => setVersion(mark.version)}
              >
                {mark.version}
              </button>
            ))}
          </div>
        </div>
        <IconButton
          icon="right"
          label="Next version"
          tabIndex={-1}
          disabled={version === hi}
          onClick={() => stepVersion(1)}
        />
        {hi > lo && (
          <button
            type="button"
            className="text-button"
            aria-label="Compare versions"
            title="The same values at two versions, side by side"
            onClick={compare}
          >
            Compare
          </button>
        )}
      </div>
      <p className="version-changes" title={titles[version - lo]}>
        {apis && <b className="version-support">This broker: {range ? `v${formatRange(range)}` : 'not supported'}</b>}
        {version > lo && (
          <b>
            v{version - 1} to v{version}
          </b>
        )}
        {version > lo && shortWords(api, version).map((words) => <span key={words}> {words}</span>)}
        {lo === hi && <span>the only version</span>}
      </p>
    </div>
  )
}

function cellClass(mark: VersionMark, before: VersionMark | undefined): string {
  return [
    'stepper-cell',
    mark.differs && 'is-different',
    mark.gone && 'is-gone',
    mark.flexible && before?.flexible === false && 'begins-flexible',
  ]
    .filter(Boolean)
    .join(' ')
}

/** What a version changes, in a few words for each change. */
function shortWords(api: ApiInfo, version: number): readonly string[] {
  const changes = changesInShort(api, version)
  return changes.length === 0 ? ['same wire format'] : changes
}
