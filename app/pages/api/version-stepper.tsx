/** The version stepper with its menu, and the note below it that says what the version changed. */
import type { KeyboardEvent } from 'react'
import { formatRange, type ApiInfo } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { sourceWithNames } from '../../document/topic-names.ts'
import { compareVersions } from '../../features/compare/compare-menu.tsx'
import { isWholeFrame } from '../../features/share/open-exchange.ts'
import { IconButton } from '../../ui/button.tsx'
import type { MenuItem } from '../../ui/menu-content.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { say } from '../../ui/messages.ts'
import { Phrase } from '../../ui/phrase.tsx'
import { changeSummary } from '../../text/version-changes.ts'
import { useExchange, useVersion, type EditorExchange } from './exchange.ts'
import { describeRelease, describeVersion, groupVersions } from '../../text/version-marks.ts'
import './version-stepper.css'

/** Steps through all versions that Kafka ever gave this API. */
export function VersionStepper({ api }: { readonly api: ApiInfo }) {
  const version = useVersion()
  const { setVersion, stepVersion } = useExchange()
  const { lo, hi } = api.versions
  const onKeyDown = (event: KeyboardEvent): void => {
    const steps: Record<string, number> = { ArrowLeft: version - 1, ArrowRight: version + 1, Home: lo, End: hi }
    const wanted = steps[event.key]
    // The events of the open menu bubble up here too.
    const isOwn = event.currentTarget.contains(event.target as Node)
    if (wanted === undefined || !isOwn || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    setVersion(wanted)
  }
  return (
    <div className="stepper" role="group" aria-label="Version" data-text={`v${version}`} onKeyDown={onKeyDown}>
      <IconButton icon="left" label="Previous version" disabled={version === lo} onClick={() => stepVersion(-1)} />
      <Menu label={`v${version}`} name={`Version: v${version}`} className="stepper-now" Open={VersionMenu} />
      <IconButton icon="right" label="Next version" disabled={version === hi} onClick={() => stepVersion(1)} />
    </div>
  )
}

/** The versions of the API that the connected broker supports: null for none, undefined without a broker. */
function useBrokerRange({ apiKey }: ApiInfo) {
  return useBroker(({ cluster }) =>
    cluster?.apis.length ? (cluster.apis.find((range) => range.apiKey === apiKey) ?? null) : undefined,
  )
}

function compare(exchange: EditorExchange): void {
  const { shownSide } = exchange.store.getState()
  const frame = sourceWithNames(exchange[shownSide])
  if (isWholeFrame(frame))
    compareVersions(frame, exchange[shownSide === 'request' ? 'response' : 'request'].store.getState())
  else say('Only a whole frame can be converted to another version')
}

function VersionMenu(labels: MenuLabels) {
  const exchange = useExchange()
  const { api } = exchange
  const current = useVersion()
  const range = useBrokerRange(api)
  const itemOf = (version: number): MenuItem => {
    const { text, isChange } = describeVersion(api, version)
    const isRefused = range === null || (range && (version < range.minVersion || version > range.maxVersion))
    return {
      code: `v${version}`,
      label: text,
      hint: isRefused ? 'not supported by this broker' : undefined,
      isCurrent: version === current,
      isDimmed: !isChange,
      onSelect: () => exchange.setVersion(version),
    }
  }
  const comparison = { label: 'Compare two versions…', onSelect: () => compare(exchange) }
  const groups = [
    ...groupVersions(api).map(({ title, versions }) => ({ title, items: versions.map(itemOf) })),
    { items: api.versions.hi > api.versions.lo ? [comparison] : [] },
  ]
  return <MenuContent {...labels} groups={groups} />
}

/** The release of the shown version, and what it changed, which opens the comparison with the version before. */
export function VersionNote({ api }: { readonly api: ApiInfo }) {
  const exchange = useExchange()
  const version = useVersion()
  const range = useBrokerRange(api)
  const release = describeRelease(api, version)
  const change = version === api.versions.lo ? undefined : describeVersion(api, version).text
  return (
    <p className="version-changes" data-text={change}>
      {range !== undefined && (
        <Phrase as="b" className="version-support">
          This broker: {range ? `v${formatRange(range)}` : 'not supported'}
        </Phrase>
      )}
      {change === undefined ? (
        <Phrase>{release.replace(/^(?=Kafka [\d.]+$)/, 'Since ')}</Phrase>
      ) : (
        <>
          <Phrase>{release}: </Phrase>
          <button
            type="button"
            translate={describeVersion(api, version).isChange ? 'no' : undefined}
            title={`${changeSummary(api, version)} Click to compare v${version - 1} and v${version}.`}
            onClick={() => compare(exchange)}
          >
            {change}
          </button>
        </>
      )}
    </p>
  )
}
