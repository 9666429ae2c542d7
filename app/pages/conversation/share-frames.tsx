/** Shares the frames that are shown of a conversation. */
import { sharedBytes } from '../../document/secret-content.ts'
import type { ShownBytes } from '../../document/shown-bytes.ts'
import { LINK_LIMIT } from '../../document/link-fragment.ts'
import { ShareDialog } from '../../features/share/share-dialog.tsx'
import { bytesHref } from '../../viewer/copy/copy-forms.ts'

interface ShareFramesProps {
  readonly shown: readonly ShownBytes[]
  readonly onClose: () => void
}

/** Open as long as it is mounted. */
export function ShareFrames({ shown, onClose }: ShareFramesProps) {
  const frames = shown.map(({ document }) => document.store.getState())
  const isTooLarge = frames.reduce((sum, { bytes }) => sum + bytes.length, 0) > LINK_LIMIT
  const link = (showSecrets: boolean) => ({
    href: isTooLarge ? undefined : bytesHref(...frames.map((state) => sharedBytes(state, showSecrets))),
    what: `It opens ${shown.map(({ title }) => title).join(' and ')} as pasted bytes.`,
    ...(isTooLarge && { omitted: 'These bytes are more than a link can carry (1 MiB).' }),
  })
  return <ShareDialog shown={shown} link={link} onClose={onClose} />
}
