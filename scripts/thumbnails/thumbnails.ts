/** The contents of the modules `virtual:thumbnails/NAME`. Each page loads only those that it shows. */
import type { Thumbnails } from '../../app/features/thumbnail/drawing.ts'
import { STORY_STEPS_BY_ERROR } from '../../codec/explain/story-steps.ts'
import { indexStories, resolveStory } from '../stories/load-stories.ts'
import { drawStep } from './draw-story.ts'
import { drawFront } from './front.ts'
import { drawSamples } from './samples.ts'
import { drawUnits } from './units.ts'

/** The build runs the codec once, for the stories and for their thumbnails. */
export { encodeFigures } from '../../app/pages/lesson/figure/preset-frames.ts'
export * from '../stories/load-stories.ts'

/** The steps that explain an error, by their URL. */
export async function drawErrorSteps(): Promise<Thumbnails> {
  const drawn: Record<string, Thumbnails[string]> = {}
  for (const { id, variants } of await indexStories())
    for (const { id: variant, href, steps } of variants)
      for (const step of steps.filter(({ explains }) => explains.some((name) => name in STORY_STEPS_BY_ERROR)))
        drawn[`${href}#${step.id}`] = [drawStep(await resolveStory(`${id}/${variant}`), step.id)]
  return drawn
}

export const THUMBNAIL_MODULES: Readonly<Record<string, () => Promise<unknown>>> = {
  units: drawUnits,
  samples: drawSamples,
  steps: drawErrorSteps,
  front: drawFront,
}
