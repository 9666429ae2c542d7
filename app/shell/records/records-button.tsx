/** Opens the table of a frame's records. Nothing for a frame without batches. */
import { Suspense, useState } from 'react'
import { useDocument } from '../../document/shown-bytes.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { Awaited } from '../../ui/overlay.ts'
import type { FrameRecordsProps } from './frame-records.tsx'

const FrameRecords = lazyPart(
  async () => (await import('./frame-records.tsx')).FrameRecords,
  'The table of records',
  'away',
)

export function RecordsButton(props: FrameRecordsProps) {
  const hasBatches = useDocument(props.document, ({ layout }) =>
    layout.tape.shapes.some(({ role }) => role === 'batch'),
  )
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  if (!hasBatches) return null
  return (
    <>
      <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Record table
      </button>
      {isOpen && (
        <Suspense fallback={<Awaited onLeave={close} />}>
          <FrameRecords {...props} onClose={close} />
        </Suspense>
      )}
    </>
  )
}
