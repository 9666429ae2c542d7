/**
 * A story: its diagram beside one panel at a time. All panels are always in the HTML, and story.css chooses among them, so that
 * the whole story reads without JavaScript and on paper.
 */
import { Suspense, useEffect, useMemo, useRef } from 'react'
import { storyCaptureHref } from '../../features/conversation/samples.ts'
import { isLookingUp } from '../../features/course/look-up.ts'
import { markDone, markOpened } from '../../features/course/progress.ts'
import { linksAround, UnitPlace } from '../../features/course/unit-parts.tsx'
import { ShowSourceContext } from '../../features/state/state-value.tsx'
import { closeShare, useShare } from '../../features/share/use-share.ts'
import { Stepper } from '../../features/story/stepper.tsx'
import { StoryDiagram } from '../../features/story/story-diagram.tsx'
import { getUnit } from '../../text/course.ts'
import type { StoryInfo, VariantInfo } from '../../text/stories.ts'
import { Button } from '../../ui/button.tsx'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { announce } from '../../ui/messages.ts'
import { PendingOverlay } from '../../ui/overlay.ts'
import { EndPanel, IntroPanel, showSourceIn, StepPanel } from './panels.tsx'
import type { ResolvedVariant } from './resolved.ts'
import { shortenRows } from './shorten-rows.ts'
import { useSlide } from './use-slide.ts'
import { useStepping } from './use-stepping.ts'
import { pageTitle } from '../../text/page-title.ts'
import '../../ui/segmented.css'

const ShareStep = lazyPart(async () => (await import('./share-step.tsx')).ShareStep, 'The link', 'message')

interface StoryViewProps {
  readonly story: StoryInfo
  readonly info: VariantInfo
  readonly variant: ResolvedVariant
  /** An embed is always presented, and is no part of the reader's course. */
  readonly isEmbedded: boolean
}

/** Back and Next go through a story's variants before they leave it. `search` keeps the mode. */
function linksToVariants({ variants }: StoryInfo, info: VariantInfo, search: string) {
  const [before, after] = [variants[variants.indexOf(info) - 1], variants[variants.indexOf(info) + 1]]
  return {
    ...(before && { back: `${before.href}${search}#end` }),
    ...(after && { next: after.href + search, nextLabel: 'Next variant' }),
  }
}

export function StoryView({ story, info, variant, isEmbedded }: StoryViewProps) {
  const { steps, lanes, recording } = variant
  const unit = getUnit(story.id)
  const page = useRef<HTMLElement>(null)
  const side = useRef<HTMLDivElement>(null)
  const anchors = ['intro', ...steps.map(({ id }) => id), 'end']
  const titles = ['Introduction', ...steps.map(({ title }, i) => `Step ${i + 1}: ${title}`), 'Summary']
  const { isHydrated, at, isPresenting, go, linkTo, present } = useStepping(info.href, anchors, isEmbedded, (index) => {
    const text = document.getElementById(anchors[index]!)?.querySelector('.story-text p')?.textContent ?? ''
    announce(`${titles[index]!}. ${text}`)
    // The panel that has the focus is about to be hidden.
    if (document.activeElement?.closest('.story-panel')) side.current?.focus({ preventScroll: true })
    side.current?.scrollTo(0, 0)
    scrollTo(0, Math.min(scrollY, document.querySelector<HTMLElement>('.story-head')!.offsetHeight))
  })
  const isSlide = useSlide(page, isPresenting, at)
  const isInSite = isHydrated && !isEmbedded
  useEffect(() => {
    document.title = pageTitle({ page: 'story', variant: info, step: steps[at - 1]?.title })
  }, [steps, at, info])
  useEffect(() => {
    if (!isInSite || isLookingUp()) return
    const step = steps[at - 1]
    markOpened(unit, step && { href: `${info.href}#${step.id}`, step: at, steps: steps.length })
    if (at > steps.length) markDone(unit)
  }, [isInSite, unit, info, steps, at])
  // Before hydration, without JavaScript and in an embed, the state's values are plain text.
  const showSource = useMemo(() => (isInSite ? showSourceIn(variant) : undefined), [isInSite, variant])
  const bands = useMemo(() => shortenRows(steps).map((rows, i) => ({ steps: [i + 1], rows })), [steps])
  const isSharing = useShare()
  const captureHref = storyCaptureHref(recording)
  const classes = [
    'story-page',
    isHydrated && 'is-live',
    (isPresenting || isEmbedded) && 'is-presenting',
    isSlide && 'is-slide',
  ]
  const siteSearch = isPresenting ? '?present' : ''
  const search = isEmbedded ? '?embed' : siteSearch
  return (
    <main ref={page} id="main" className={classes.filter(Boolean).join(' ')} tabIndex={-1}>
      <header className="story-head">
        <h1 tabIndex={-1}>{unit.name}</h1>
        <UnitPlace unit={unit} />
        {story.variants.length > 1 && (
          <nav className="segmented" aria-label="Variants">
            {story.variants.map(({ id, label, href }) => (
              <a key={id} href={href + search} aria-current={id === info.id && 'page'}>
                {label}
              </a>
            ))}
          </nav>
        )}
        <p className="story-source">
          A real recording: <a href={captureHref}>{`${recording}.pcap`}</a>
        </p>
        {isEmbedded ? (
          <a className="story-present" href={`${info.href}#${anchors[at]!}`} target="_blank" rel="noopener">
            Open in Wirescope
          </a>
        ) : (
          <Button variant="line" className="story-present" onClick={() => present(!isPresenting)}>
            {isPresenting ? 'Exit' : 'Present'}
          </Button>
        )}
      </header>
      <Stepper
        at={at}
        titles={titles.slice(1, -1)}
        label={steps[at - 1] ? undefined : titles[at]}
        linkTo={linkTo}
        around={{ ...(!isEmbedded && linksAround(unit)), ...linksToVariants(story, info, search) }}
      />
      <div ref={side} className="story-side" role="region" aria-label="Story" tabIndex={0}>
        <IntroPanel story={story} variant={variant} linkTo={linkTo} isCurrent={at === 0} />
        <ShowSourceContext value={showSource}>
          {steps.map((step, i) => (
            <StepPanel key={step.id} step={step} lanes={lanes} number={i + 1} isCurrent={at === i + 1} />
          ))}
        </ShowSourceContext>
        <EndPanel story={story} info={info} variant={variant} captureHref={captureHref} isCurrent={at > steps.length} />
      </div>
      <StoryDiagram
        lanes={lanes}
        bands={bands}
        titles={steps.map(({ title }) => title)}
        at={at}
        go={go}
        linkTo={linkTo}
      >
        Times are in seconds. Other requests are <a href={captureHref}>hidden</a>.
      </StoryDiagram>
      {isSharing && (
        <Suspense fallback={<PendingOverlay onLeave={closeShare} />}>
          <ShareStep title={info.title} variant={variant} at={at} />
        </Suspense>
      )}
    </main>
  )
}
