/** The Sequence tab's code loads when it is first shown. */
import { lazyPart } from '../../../ui/lazy-part.tsx'

const load = () => import('./sequence-tab.tsx')

export const SequenceTab = lazyPart(async () => (await load()).SequenceTab, 'The sequence')

/** The tab says it if the code cannot be loaded. */
export const SequenceMenus = lazyPart(
  async () => (await load()).SequenceMenus,
  'The sequence',
  () => null,
)
