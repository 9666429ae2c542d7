/** The code that steps through a finding loads when one is first opened. */
import { lazyPart } from '../../../ui/lazy-part.tsx'

export const FindingStory = lazyPart(async () => (await import('./finding-story.tsx')).FindingStory, 'The finding')
