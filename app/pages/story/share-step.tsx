/** Shares a step of a story: as a link, an embed or a picture of the diagram so far, of its partitions or of its frames. */
import { useState } from 'react'
import { type Diagram, type Lane, visibleText, withStepTexts, withUsedLanes } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { DiagramPicture, StripPicture } from '../../features/share/diagram-picture.tsx'
import { ShareDialog } from '../../features/share/share-dialog.tsx'
import { closeShare } from '../../features/share/use-share.ts'
import { currentUrl } from '../../routing/browser-history.ts'
import { sourceOf } from './panels.tsx'
import type { ResolvedStep, ResolvedVariant } from './resolved.ts'

/** The arrows of these steps, each step under its title. */
function drawSteps(lanes: readonly Lane[], steps: readonly ResolvedStep[]): Diagram {
  const rows = steps.flatMap((step, i) => step.rows.map((row) => ({ row, steps: [i + 1] })))
  const titles = steps.map(({ title }) => ({ text: title }))
  return { ...withUsedLanes(withStepTexts({ lanes, rows }, titles)), hasRoles: true }
}

interface ShareStepProps {
  readonly title: string
  readonly variant: ResolvedVariant
  /** The index of the current panel. The introduction and the summary share the whole story. */
  readonly at: number
}

export function ShareStep({ title, variant: { lanes, steps, recording }, at }: ShareStepProps) {
  const step = steps[at - 1]
  const [diagram] = useState(() => drawSteps(lanes, step ? steps.slice(0, at) : steps))
  const name = step ? `${recording}-${step.id}` : recording
  const picture = <DiagramPicture name={name} diagram={diagram} caption={title} />
  const drawings = (step?.state ?? [])
    .filter((section) => section.kind === 'strip')
    .map((strip) => ({
      label: `Partition ${visibleText(strip.name)}`,
      picture: <StripPicture name={`${name}-${strip.name}`} strip={strip} caption={step!.title} />,
    }))
  const [shown] = useState(() =>
    (step?.frames ?? []).map((frame, i) => ({
      document: createByteDocument({ id: `shared-${i}`, ...sourceOf(frame) }),
      title: `${frame.title} ${frame.party}`,
    })),
  )
  const what = step ? `It opens this story at the step “${step.title}”.` : 'It opens this story.'
  const embedUrl = Object.assign(new URL(currentUrl().href), { search: 'embed' })
  return (
    <ShareDialog
      shown={shown}
      link={() => ({ href: currentUrl().href, what })}
      onClose={closeShare}
      story={{ title, what, href: embedUrl.href, picture, drawings }}
      canPresent={false}
    />
  )
}
