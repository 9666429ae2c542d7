/** Says at the foot of the list how many rows came that are not in view, and leads to them. */
import { formatNumber } from '../../../../codec/index.ts'
import { useConversation } from '../../../shell/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import type { TapState } from '../../../workers/conversation/types.ts'

interface NewRowsProps {
  readonly tap: TapState
  readonly count: number
  readonly onFollow: () => void
}

export function NewRows({ tap: { isPaused, waiting }, count, onFollow }: NewRowsProps) {
  const conversation = useConversation()
  const all = count + waiting
  if (all === 0) return null
  return (
    <Button
      look="solid"
      icon="down"
      className="live-foot"
      onClick={() => {
        if (isPaused) conversation.pause(false)
        onFollow()
      }}
    >
      {formatNumber(all)} new
    </Button>
  )
}
