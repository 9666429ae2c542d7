/** Share on an exercise's page: the unsolved exercise, and the learner's frames once there is an answer. */
import { ShareUrl } from '../../features/share/share-dialog.tsx'
import { ShareFrames } from '../../features/share/share-frames.tsx'
import { closeShare, useShare } from '../../features/share/use-share.ts'
import { useView } from '../../ui/view-store.ts'
import type { JudgedFrame } from '../../viewer/diagnosis/use-verdicts.ts'

const EXERCISE = {
  label: 'Unsolved exercise',
  framesLabel: 'My answer',
  what: 'It opens this exercise, without your answer.',
}

interface ShareAttemptProps {
  readonly frames: readonly JudgedFrame[]
  readonly hasAnswer: boolean
}

export function ShareAttempt({ frames, hasAnswer }: ShareAttemptProps) {
  const isSharing = useShare()
  const isPicture = useView(({ pictured }) => pictured !== null)
  if (!isSharing) return null
  if (!hasAnswer && !isPicture) return <ShareUrl what="It opens this exercise." onClose={closeShare} />
  return (
    <ShareFrames shown={frames.map(({ shown }) => shown)} page={EXERCISE} canPresent={false} onClose={closeShare} />
  )
}
