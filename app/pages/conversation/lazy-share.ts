/** The Share dialog of frames. It is apart from lazy-parts.ts, whose pages import the pane that opens it. */
import { lazyPart } from '../../ui/lazy-part.tsx'

export const ShareFrames = lazyPart(
  async () => (await import('../../features/share/share-frames.tsx')).ShareFrames,
  'The link',
  'message',
)
