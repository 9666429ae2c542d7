/** A finding as a story: its sentence on top, the arrows of its evidence, and beside them one step at a time. */
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import {
  type EvidenceRow,
  findById,
  type Finding,
  formatFollowed,
  type FrameRange,
  type SequenceRow,
  visibleText,
} from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { closeShare, useShare } from '../../../features/share/use-share.ts'
import type { ShowSource } from '../../../features/state/state-value.tsx'
import { useStateQuery } from '../../../features/state/use-state-query.ts'
import { inPageLink, isNoStep, type LinkTo, Stepper, stepsOfKey } from '../../../features/story/stepper.tsx'
import { type Band, StoryDiagram } from '../../../features/story/story-diagram.tsx'
import { currentUrl } from '../../../routing/browser-history.ts'
import { Icon } from '../../../ui/icons.tsx'
import { announce } from '../../../ui/messages.ts'
import { usePageKeys } from '../../../ui/use-page-keys.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { EncryptedNote } from '../capture/file-head.tsx'
import { Advice, Effects, Severity } from '../capture/overview/findings.tsx'
import { FindingStep } from './finding-step.tsx'
import { ShareFinding } from './share-finding.tsx'
import './finding-story.css'

interface FindingStoryProps {
  readonly state: ConversationState
  readonly onOpenFrame: ShowSource
}

/** A click on a fold shows this many of its frames. */
const UNFOLDED_FRAMES = 12

/** Finds the open finding in the overview, which is computed again only if it can be out of date. */
export function FindingStory(props: FindingStoryProps) {
  const conversation = useConversation()
  const id = useConversationState((open) => open.finding)
  const overview = useConversationState((open) => open.overview)
  // Until the analysis has ended, the id can be that of another finding. Live traffic has no end.
  const isProvisional = useConversationState((open) => open.overview?.isFinal === false && !open.isLive)
  const files = useConversationState((open) => open.files)
  const finding = isProvisional ? undefined : findById(overview?.findings ?? [], id)
  const needsOverview = !(overview?.isFinal === true && finding)
  useEffect(() => {
    if (!needsOverview) return undefined
    conversation.watchOverview(true)
    return () => conversation.watchOverview(false)
  }, [conversation, files, needsOverview])
  if (overview && finding) return <OpenFinding key={id} {...props} finding={finding} all={overview.findings} />
  const { withoutKey = 0 } = props.state
  const isMissing = overview !== null && (overview.isFinal || props.state.tap !== undefined)
  return (
    <div className="finding-missing">
      <h1 tabIndex={-1}>{isMissing ? `There is no finding ${visibleText(id)}` : 'Looking for the finding…'}</h1>
      {isMissing && withoutKey > 0 && <EncryptedNote count={withoutKey} />}
      <a {...inPageLink(hrefOf(''), () => conversation.showFinding(''))}>All findings</a>
    </div>
  )
}

/** The URL of a step; without a finding, that of the overview. */
function hrefOf(finding: string, step = 1): string {
  const search = new URLSearchParams(currentUrl().search)
  for (const name of ['finding', 'step']) search.delete(name)
  if (finding !== '') search.set('finding', finding)
  if (step > 1) search.set('step', String(step))
  return `${currentUrl().pathname}?${search.toString()}`
}

/** Neighbouring rows that prove the same steps share a band. */
function bandsOf(rows: readonly EvidenceRow[]): Band[] {
  const bands: { steps: readonly number[]; rows: SequenceRow[] }[] = []
  for (const { row, steps } of rows) {
    const last = bands.at(-1)
    if (last && String(last.steps) === String(steps)) last.rows.push(row)
    else bands.push({ steps, rows: [row] })
  }
  return bands
}

interface OpenFindingProps extends FindingStoryProps {
  readonly finding: Finding
  readonly all: readonly Finding[]
}

function OpenFinding({ finding, all, state, onOpenFrame }: OpenFindingProps) {
  const conversation = useConversation()
  const { id, evidence } = finding
  const at = useConversationState(({ findingStep }) => Math.max(1, Math.min(findingStep, evidence.length)))
  const [unfolded, setUnfolded] = useState<readonly FrameRange[]>([])
  const diagram = useStateQuery(JSON.stringify([evidence, unfolded]), () =>
    conversation.callSequence((run) => run.drawFinding(evidence, unfolded)),
  )
  const bands = useMemo(() => bandsOf(diagram?.rows ?? []), [diagram])
  const titles = evidence.map(({ title }) => visibleText(title))
  const texts = evidence.map(({ text }) => visibleText(text))
  const siblings = all.filter(({ cause }) => cause === finding.cause)
  const effects = all.filter(({ cause }) => cause === id)
  const next = siblings[siblings.indexOf(finding) + 1]
  const noun = finding.cause === null ? 'finding' : 'effect'
  const root = useRef<HTMLDivElement>(null)
  const side = useRef<HTMLDivElement>(null)
  const isSharing = useShare(diagram !== undefined)

  const go = (step: number): void => {
    if (titles[step - 1] === undefined) return
    // The part that has the focus is about to be replaced.
    if (document.activeElement?.closest('.story-panel')) side.current?.focus({ preventScroll: true })
    conversation.showFinding(id, step)
    announce(`Step ${step}. ${titles[step - 1]!}. ${texts[step - 1]!}`)
    side.current?.scrollTo(0, 0)
  }
  const linkToFinding = (other: string) => inPageLink(hrefOf(other), () => conversation.showFinding(other))
  const linkTo: LinkTo = (step) =>
    step > evidence.length
      ? linkToFinding(next?.id ?? finding.cause ?? '')
      : inPageLink(hrefOf(id, step), () => go(step))
  usePageKeys((event) => {
    const by = stepsOfKey(event.key)
    if (by === undefined) return
    event.preventDefault()
    // Read the store, not `at`: several keystrokes can arrive before the next render.
    go(Math.min(conversation.store.getState().findingStep, evidence.length) + by)
  }, isNoStep)
  useLayoutEffect(() => {
    root.current!.querySelector<HTMLElement>('.story-stepper .button-solid')!.focus({ preventScroll: true })
  }, [])
  const unfold = (row: SequenceRow): void => {
    if (!row.range) return
    const [first, last] = row.range
    // The fold at the top opens from its end, which is next to the evidence.
    const isTop = row === diagram?.rows[0]?.row
    const range: FrameRange = isTop
      ? [Math.max(first, last + 1 - UNFOLDED_FRAMES), last]
      : [first, Math.min(last, first + UNFOLDED_FRAMES - 1)]
    setUnfolded([...unfolded, range])
  }
  const showSequence = (): void => {
    conversation.follow(formatFollowed({ kind: 'finding', name: id }))
    const [proof] = evidence[at - 1]?.frames ?? []
    if (proof) conversation.selectFrame(proof.frame)
  }

  const onward = next ? `Next ${noun}` : finding.cause === null ? 'All findings' : 'The cause'
  return (
    <div ref={root} className="story-page is-live finding-story" aria-busy={!diagram}>
      <header className={`story-head is-${finding.severity}`}>
        <div className="finding-place">
          <a {...linkToFinding('')}>
            <Icon name="left" />
            <Phrase> {state.tap ? 'All findings' : visibleText(state.name)}</Phrase>
          </a>
          <Phrase as="span">
            {finding.cause === null ? 'Finding' : 'Effect'} {siblings.indexOf(finding) + 1} of {siblings.length}
          </Phrase>
          {finding.cause === null ? <Severity {...finding} /> : <a {...linkToFinding(finding.cause)}>Its cause</a>}
          {state.brokers > 0 && (
            <button type="button" className="finding-link" onClick={showSequence}>
              Show in the whole sequence
            </button>
          )}
        </div>
        <h1 className="finding-sentence" tabIndex={-1}>
          <Claims what={visibleText(finding.what)} texts={texts} at={at} linkTo={linkTo} />
        </h1>
        <Advice {...finding} />
        {effects.length > 0 && <Effects effects={effects} />}
      </header>
      <Stepper at={at} first={1} titles={titles} next={at === evidence.length ? onward : 'Next'} linkTo={linkTo} />
      <div ref={side} className="story-side" role="region" aria-label="Step" tabIndex={0}>
        <FindingStep key={at} finding={finding} number={at} diagram={diagram} onOpenFrame={onOpenFrame} />
      </div>
      {diagram && bands.length > 0 && (
        <StoryDiagram
          lanes={diagram.lanes}
          bands={bands}
          titles={titles}
          at={at}
          go={go}
          linkTo={linkTo}
          isEven
          onUnfold={unfold}
        >
          <Phrase>
            {bands.some(({ rows }) => rows[0]!.time !== undefined) && 'Times are in seconds. '}
            Other requests are hidden.{' '}
          </Phrase>
          {unfolded.length > 0 && (
            <button type="button" className="finding-link" onClick={() => setUnfolded([])}>
              Fold again.
            </button>
          )}
        </StoryDiagram>
      )}
      {diagram && bands.length === 0 && <StepList texts={texts} at={at} linkTo={linkTo} />}
      {isSharing && diagram && (
        <ShareFinding finding={finding} diagram={diagram} hasLink={!state.tap} onClose={closeShare} />
      )}
    </div>
  )
}

interface ClaimsProps {
  readonly what: string
  /** One for each step. */
  readonly texts: readonly string[]
  readonly at: number
  readonly linkTo: LinkTo
}

/** Stands in for the diagram if there are no arrows, as in a log. */
const StepList = ({ texts, at, linkTo }: Omit<ClaimsProps, 'what'>) => (
  <ol className="story-steps finding-steps" aria-label="All steps">
    {texts.map((text, i) => (
      <li key={i}>
        <a {...linkTo(i + 1)} aria-current={i + 1 === at && 'step'}>
          {text}
        </a>
      </li>
    ))}
  </ol>
)

/** A sentence of the finding that is also the text of a step links to that step. */
function Claims({ what, texts, at, linkTo }: ClaimsProps) {
  if (texts.length === 1) return <Phrase>{what}</Phrase>
  return what.split(/(?<=\.)( )/).map((claim, i) => {
    const step = claim === ' ' ? 0 : texts.findIndex((text) => text.includes(claim)) + 1
    return step === 0 ? (
      <Phrase key={i}>{claim}</Phrase>
    ) : (
      <a key={i} {...linkTo(step)} aria-current={step === at && 'step'}>
        {claim}
      </a>
    )
  })
}
