/** The panels beside a story's diagram: its introduction, each step with its state and bytes, and its ending. */
import { type ReactNode, useMemo } from 'react'
import { base64Decode, frameParts, type Lane, type Layout } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { Prose } from '../../features/article/prose.tsx'
import { isWholeFrame, openExchange } from '../../features/share/open-exchange.ts'
import { OpenLink } from '../../features/share/open-link.tsx'
import { UnitEnd } from '../../features/course/unit-parts.tsx'
import type { ShowSource } from '../../features/state/state-value.tsx'
import { StateSectionView } from '../../features/state/state-view.tsx'
import { StepArrows, StepFrame } from '../../features/story/step-parts.tsx'
import type { LinkTo } from '../../features/story/stepper.tsx'
import { listDescribedSettings } from '../../text/reference/settings.ts'
import { getUnit } from '../../text/course.ts'
import type { StoryInfo, VariantInfo } from '../../text/stories.ts'
import { Phrase } from '../../ui/phrase.tsx'
import type { StoryFrame, ResolvedFrame, ResolvedStep, ResolvedVariant } from './resolved.ts'

interface PanelState {
  readonly isCurrent: boolean
}

const Panel = ({ id, isCurrent, children }: PanelState & { readonly id: string; readonly children: ReactNode }) => (
  <div id={id} className={isCurrent ? 'story-panel is-current' : 'story-panel'}>
    {children}
  </div>
)

function Paragraphs({ texts, lanes }: { readonly texts: readonly string[]; readonly lanes: readonly Lane[] }) {
  const clients = lanes.filter(({ kind }) => kind === 'client').map(({ name }) => name)
  return texts.map((text) => (
    <p key={text}>
      <Prose text={text} names={clients} />
    </p>
  ))
}

interface IntroProps extends PanelState {
  readonly story: StoryInfo
  readonly variant: ResolvedVariant
  readonly linkTo: LinkTo
}

export const IntroPanel = ({ story, variant, linkTo, isCurrent }: IntroProps) => (
  <Panel id="intro" isCurrent={isCurrent}>
    <div className="story-text">
      <h2>{getUnit(story.id).about}</h2>
      <Paragraphs texts={variant.intro} lanes={variant.lanes} />
    </div>
    <div className="story-aside">
      <div className="story-part">
        <h3>Steps</h3>
        <Phrase as="p" className="visually-hidden">
          The parties: {variant.lanes.map(({ name, detail }) => `${name}, ${detail}`).join('; ')}.
        </Phrase>
        <ol className="story-steps">
          {variant.steps.map(({ id, title }, i) => (
            <li key={id}>
              <a {...linkTo(i + 1)}>{title}</a>
            </li>
          ))}
        </ol>
      </div>
    </div>
  </Panel>
)

interface StepProps extends PanelState {
  readonly step: ResolvedStep
  readonly number: number
  readonly lanes: readonly Lane[]
}

export const StepPanel = ({ step: { id, title, text, rows, state, frames }, number, lanes, isCurrent }: StepProps) => (
  <Panel id={id} isCurrent={isCurrent}>
    <div className="story-text">
      <Phrase as="h2">
        <span className="story-number">{number}. </span>
        {title}
      </Phrase>
      <Paragraphs texts={[text]} lanes={lanes} />
      <StepArrows rows={rows} lanes={lanes} />
    </div>
    <div className="story-aside">
      {state.length > 0 && (
        <div className="story-state">
          {state.map((section, i) => (
            <StateSectionView
              key={i}
              section={section}
              note={i === 0 ? 'after this step; inferred values are in italics' : ''}
              isBrief
            />
          ))}
        </div>
      )}
      {frames.map((frame, i) => (
        <FrameBytes key={i} frame={frame} />
      ))}
    </div>
  </Panel>
)

export const sourceOf = ({ base64, spec, formats }: StoryFrame) => ({
  bytes: base64Decode(base64)!,
  spec,
  formats: new Map(formats),
})

/** Opens the frame that a value of the state comes from, at its field. */
export const showSourceIn =
  ({ sources }: ResolvedVariant): ShowSource =>
  (frame, path, batch) => {
    const stored = sources[frame]
    const source = stored && sourceOf(stored)
    if (source && isWholeFrame(source))
      openExchange(
        source,
        stored.partner && sourceOf(stored.partner),
        batch ? stored.records[batch.batchStart]?.[batch.index] : path,
      )
  }

const partsAt = (layout: Layout, paths: readonly string[]) =>
  paths.map((path) => layout.row(path)).flatMap((row) => frameParts(layout, layout.node(row), true))

/** Shows a step's fields in their frame. Nothing is masked: the recordings have only throwaway credentials. */
function FrameBytes({ frame }: { readonly frame: ResolvedFrame }) {
  const { source, ...excerpt } = useMemo(() => {
    const source = sourceOf(frame)
    const document = createByteDocument({ id: 'figure', ...source })
    const { layout } = document.store.getState()
    return { source, document, outlined: partsAt(layout, frame.fields), context: partsAt(layout, frame.context) }
  }, [frame])
  const partner = useMemo(() => frame.partner && sourceOf(frame.partner), [frame])
  const { side } = frame.spec
  const [request, response] = side === 'response' ? [partner, source] : [source, partner]
  return (
    <StepFrame
      {...excerpt}
      title={frame.title}
      party={frame.party}
      showsSecrets
      link={(selected) => (
        <OpenLink request={request} response={response} side={side} path={selected ?? frame.fields[0]}>
          Open the whole frame
        </OpenLink>
      )}
    />
  )
}

interface EndProps extends PanelState {
  readonly story: StoryInfo
  readonly info: VariantInfo
  readonly variant: ResolvedVariant
  readonly captureHref: string
}

const hasReferenceEntry = (name: string): boolean => listDescribedSettings().some((setting) => setting.name === name)

export function EndPanel({ story, info, variant: { ending, lanes }, captureHref, isCurrent }: EndProps) {
  const nextVariant = story.variants[story.variants.indexOf(info) + 1]
  const otherVariants = story.variants.filter((one) => one !== info && one !== nextVariant)
  return (
    <Panel id="end" isCurrent={isCurrent}>
      <div className="story-text">
        <h2>What to remember</h2>
        <Paragraphs texts={ending.text} lanes={lanes} />
      </div>
      <div className="story-aside">
        <div className="story-part">
          <h3>The settings that control it</h3>
          <dl className="story-settings">
            {ending.settings.map(([name, effect]) => (
              <div key={name}>
                <dt>
                  <code>{hasReferenceEntry(name) ? <a href={`reference/settings/#${name}`}>{name}</a> : name}</code>
                </dt>
                <dd>
                  <Prose text={effect} />
                </dd>
              </div>
            ))}
          </dl>
        </div>
      </div>
      <UnitEnd unit={getUnit(story.id)} nextVariant={nextVariant}>
        {otherVariants.map(({ id, label, href }) => (
          <a key={id} href={href}>{`Variant: ${label}`}</a>
        ))}
        <a href={captureHref}>Open this capture</a>
      </UnitEnd>
    </Panel>
  )
}
