/** Says at the foot of the list how many rows came that are not in view, and leads to them. */
import { formatNumber } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'

interface NewRowsProps {
  readonly count: number
  readonly onFollow: () => void
}

export function NewRows({ count, onFollow }: NewRowsProps) {
  const conversation = useConversation()
  const tap = useConversationState(({ state }) => state?.tap)
  const all = count + (tap?.waiting ?? 0)
  if (!tap || all === 0) return null
  return (
    <Button
      variant="solid"
      icon="down"
      className="live-foot"
      onClick={() => {
        if (tap.isPaused) conversation.pause(false)
        onFollow()
      }}
    >{`${formatNumber(all)} new`}</Button>
  )
}
