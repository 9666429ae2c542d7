/** The Share dialog for frames that have no page of their own: its link opens them as pasted bytes. */
import { MAX_LINK_BYTES } from '../../document/link-fragment.ts'
import { selectionStore } from '../../document/selection.ts'
import { type LinkedView, pasteHref } from './paste-link.ts'
import { ShareDialog, type ShareDialogProps } from './share-dialog.tsx'

type ShareFramesProps = Omit<LinkedView, 'at'> & Omit<ShareDialogProps, 'link' | 'story' | 'current'>

export function ShareFrames({ shown, current, showsFields, ...dialog }: ShareFramesProps) {
  const frames = shown.map(({ document }) => document.store.getState())
  const isTooLarge = frames.reduce((sum, { bytes }) => sum + bytes.length, 0) > MAX_LINK_BYTES
  const { selected } = selectionStore.getState()
  const withField = shown.findIndex(({ document }) => document.id === selected?.document)
  const view = withField < 0 ? { current, showsFields } : { current: withField, at: selected?.path, showsFields }
  const link = (showSecrets: boolean) => ({
    href: isTooLarge ? undefined : pasteHref(frames, view, showSecrets),
    what: `The link opens ${shown.map(({ title }) => title).join(' and ')} as pasted bytes.`,
    ...(isTooLarge && { omitted: 'These bytes are more than a link can carry (1 MiB).' }),
  })
  return <ShareDialog {...dialog} shown={shown} current={current} link={link} />
}
