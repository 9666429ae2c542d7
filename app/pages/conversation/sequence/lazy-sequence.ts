/** The Sequence tab's code loads when it is first shown. */
import { lazyPart } from '../../../ui/lazy-part.tsx'

export const SequenceTab = lazyPart(async () => (await import('./sequence-tab.tsx')).SequenceTab, 'The sequence')

/** If the code cannot be loaded, the menus show nothing, because the tab reports the failure. */
export const SequenceMenus = lazyPart(
  async () => (await import('./sequence-tab.tsx')).SequenceMenus,
  'The sequence',
  () => null,
)
