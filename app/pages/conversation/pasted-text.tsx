/** What the pasted text was recognised as, how many bytes there are now, and the way back to the text. */
import { useEffect, useSyncExternalStore } from 'react'
import { openFiles } from '../../shell/conversation/open-files.ts'
import { Recognised } from '../../shell/paste/recognised.tsx'
import { pasteStore } from '../../shell/paste/paste-store.ts'
import { showPasteBox } from '../../shell/paste/show-paste-box.ts'
import type { Visit } from '../../shell/router.ts'
import { Button } from '../../ui/button.tsx'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { bytesNow, onFrameEdit } from './frame-documents.ts'

/** More frames are worth a capture's view, with times and lanes. */
const FEW = 4

interface PastedTextProps {
  readonly visit: Visit
  readonly frames: readonly FoundFrame[]
}

/** While frames are edited, the paste box offers their bytes. */
export function PastedText({ visit, frames }: PastedTextProps) {
  const size = useSyncExternalStore(onFrameEdit, () => frames.reduce((sum, frame) => sum + bytesNow(frame).length, 0))
  const isEdited = useSyncExternalStore(onFrameEdit, () => frames.some((frame) => bytesNow(frame) !== frame.bytes))
  useEffect(() => {
    pasteStore.setState({ edited: isEdited ? () => frames.map(bytesNow) : null })
    return () => pasteStore.setState({ edited: null })
  }, [visit, frames, isEdited])
  return (
    <>
      <div className="paste-found" aria-live="polite">
        <Recognised brief size={size} />
      </div>
      <Button look="line" onClick={showPasteBox}>
        Edit the text
      </Button>
      {frames.length > FEW && (
        <Button
          look="line"
          onClick={() => {
            const { text, file } = pasteStore.getState()
            openFiles([file ?? new File([text], 'Pasted text')])
          }}
        >
          Show timeline
        </Button>
      )}
    </>
  )
}
