/** Offers to name the topic ids that no frame names, as in a capture that begins mid-stream. */
import { Suspense, useState } from 'react'
import { useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import { lazyPart } from '../../../ui/lazy-part.tsx'
import { PendingOverlay } from '../../../ui/overlay.ts'
import { formatCount } from '../../../../codec/index.ts'

const TopicNamesDialog = lazyPart(
  async () => (await import('./topic-names-dialog.tsx')).TopicNamesDialog,
  'The dialog',
  'message',
)

export function TopicNamesNote({ unnamed = [] }: { readonly unnamed: readonly string[] | undefined }) {
  // Live traffic cannot be read again, so a name stays once it is given.
  const given = useConversationState(({ isLive, topicNames }) => (isLive ? 0 : topicNames.size))
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  if (unnamed.length + given === 0) return null
  return (
    <p className="action-note">
      <span>
        {unnamed.length > 0
          ? `No frame gives the name of ${formatCount(unnamed.length, 'topic id')}.`
          : `You have named ${formatCount(given, 'topic id')}.`}
      </span>
      <Button variant="line" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {unnamed.length > 0 ? 'Name topics' : 'Change names'}
      </Button>
      {isOpen && (
        <Suspense fallback={<PendingOverlay onLeave={close} />}>
          <TopicNamesDialog unnamed={unnamed} onClose={close} />
        </Suspense>
      )}
    </p>
  )
}
