/** The Sequence tab's code loads when it is first shown. */
import { lazyPart } from '../../../ui/lazy-part.tsx'

export const SequenceTab = lazyPart(async () => (await import('./sequence-tab.tsx')).SequenceTab, 'The sequence')

/** The tab says it if the code cannot be loaded. */
export const SequenceMenus = lazyPart(
  async () => (await import('./sequence-tab.tsx')).SequenceMenus,
  'The sequence',
  () => null,
)
