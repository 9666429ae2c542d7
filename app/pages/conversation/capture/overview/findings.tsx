/** The findings by severity, each with a way to step through its evidence. */
import type { ReactNode } from 'react'
import {
  describeChecked,
  describeNoFindings,
  FINDINGS_CAVEAT,
  formatNumber,
  type Finding,
  formatCount,
  isNothingRead,
  nestFindings,
  visibleText,
} from '../../../../../codec/index.ts'
import { useConversation } from '../../../../features/conversation/conversation-store.ts'
import { ExplainedIn } from '../../../../text/explained-in.tsx'
import { Button } from '../../../../ui/button.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import type { ConversationState, OverviewData } from '../../../../workers/conversation/types.ts'
import { formatCaptureTime } from '../format-time.ts'
import { useFirstRows } from './tables.tsx'

const SEVERITY_LABELS = { error: 'Error', warning: 'Warning', info: 'Info' } as const
const FIRST_FINDINGS = 3
const STILL_ANALYSING = 'Still analysing. The figures below are incomplete.'
/** Matches a setting in a finding's advice, such as `linger.ms` or `acks=all`. */
const SETTING = /\b([a-z][a-z-]*(?:[._][a-z]+)+(?:=\w+)?|[a-z]+=\w+)/

interface FindingsProps {
  readonly overview: OverviewData
  readonly state: ConversationState
  readonly isPartial: boolean
}

export function Findings({
  overview: { findings: all, omittedFindings, isFinal, timeline },
  state,
  isPartial,
}: FindingsProps) {
  const findings = nestFindings(all)
  const conversation = useConversation()
  const [shown, more] = useFirstRows(findings, FIRST_FINDINGS, ({ finding }) => finding.severity === 'error')
  return (
    <section className="findings" aria-labelledby="findings-title">
      <Phrase as="h2" id="findings-title">
        {findings.length === 0 ? describeNoFindings(state.coverage) : formatCount(findings.length, 'finding')}
        {!isFinal && ' so far'}
      </Phrase>
      {findings.length === 0 && (
        <p className="findings-checked">{isPartial ? STILL_ANALYSING : describeScope(state)}</p>
      )}
      {findings.length === 0 && !isNothingRead(state.coverage) && <p className="findings-checked">{FINDINGS_CAVEAT}</p>}
      <ul>
        {shown.map(({ finding, effects }, i) => (
          <li key={finding.id} className={`is-${finding.severity}`}>
            <Severity {...finding} />
            <div>
              <p id={`finding-${String(i)}`}>
                <FindingSentence {...finding} />
              </p>
              <Advice {...finding} />
              {effects.length > 0 && <Effects effects={effects} />}
            </div>
            <small>
              {timeline && <span>{whenOf(finding)}</span>}
              {finding.count > 1 && <b>{`${formatNumber(finding.count)}×`}</b>}
            </small>
            <Button
              variant={i === 0 ? 'solid' : 'line'}
              className="finding-action"
              aria-describedby={`finding-${String(i)}`}
              onClick={() => conversation.showFinding(finding.id)}
            >
              Step through <Icon name="right" />
            </Button>
          </li>
        ))}
      </ul>
      {more}
      {omittedFindings > 0 && (
        <p>{`${formatCount(omittedFindings, 'event')} could not be considered: there are too many different findings.`}</p>
      )}
    </section>
  )
}

function describeScope({ filter, coverage, matches, log }: ConversationState): string {
  if (log?.batches === 0) return 'Nothing was checked: there is no batch.'
  if (filter === '') return describeChecked(coverage)
  return `Checked ${log ? formatCount(log.batches, 'matching batch', 'matching batches') : formatCount(matches, 'matching exchange')}.`
}

function whenOf({ start, end }: Finding): string {
  const [from, to] = [start, end].map((time) => (time < 1e9 ? (time / 1e6).toFixed(1) : formatCaptureTime(time)))
  return `${from === to ? from! : `${from!} to ${to!}`}${end < 1e9 ? ' s' : ''}`
}

export const Severity = ({ severity }: Finding) => (
  <strong className="finding-severity">{SEVERITY_LABELS[severity]}</strong>
)

export const Advice = ({ advice, code }: Finding) => (
  <Phrase as="p" className="finding-advice">
    {visibleText(advice)
      .split(SETTING)
      .map((part, n) => (n % 2 === 1 ? <code key={n}>{part}</code> : part))}{' '}
    <ExplainedIn name={code} isBrief />
  </Phrase>
)

export function Effects({ effects }: { readonly effects: readonly Finding[] }) {
  const conversation = useConversation()
  const [shown, more] = useFirstRows(effects)
  return (
    <details className="finding-effects">
      <summary>{formatCount(effects.length, 'effect')}</summary>
      <ul>
        {shown.map((effect) => (
          <li key={effect.id}>
            <button type="button" onClick={() => conversation.showFinding(effect.id)}>
              <FindingSentence {...effect} />
            </button>
          </li>
        ))}
      </ul>
      {more}
    </details>
  )
}

/** A finding's sentence, with its clients in bold: an id such as "old" would read like a word of the sentence. */
function FindingSentence({ what, clients }: Finding) {
  const names = clients
    .map((name) => ({ name, at: findName(what, name) }))
    .filter(({ at }) => at >= 0)
    .sort((a, b) => a.at - b.at)
  const parts: ReactNode[] = []
  let end = 0
  for (const { name, at } of names) {
    if (at < end) continue
    parts.push(
      visibleText(what.slice(end, at)),
      <b key={at} translate="no">
        {visibleText(name)}
      </b>,
    )
    end = at + name.length
  }
  return <Phrase>{[...parts, visibleText(what.slice(end))]}</Phrase>
}

/** Where a sentence first has the name as a word, or -1. */
function findName(sentence: string, name: string): number {
  const text = ` ${sentence} `
  for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1))
    if (/[ (]/.test(text.charAt(at - 1)) && /^[,.)]* /.test(text.slice(at + name.length))) return at - 1
  return -1
}
