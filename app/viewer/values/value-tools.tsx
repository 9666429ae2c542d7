/** In the inspector, at and inside a record's key or value: the choice of its schema, and why a key has its partition. */
import { Suspense, useState } from 'react'
import { findTopic, type Layout, recordPartOf } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { showSchemaDialog } from '../../document/schema-store.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import { PendingOverlay } from '../../ui/overlay.ts'

const PartitionDialog = lazyPart(
  async () => (await import('./partition-dialog.tsx')).PartitionDialog,
  'The dialog',
  'message',
)

interface ValueToolsProps {
  readonly document: ByteDocument
  readonly layout: Layout
  readonly row: number
}

export function ValueTools({ document, layout, row: selected }: ValueToolsProps) {
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  const isAlone = layout.subject.format === 'record-value'
  const row = isAlone ? 0 : layout.lineage(selected).find((at) => recordPartOf(layout.shape(at)))
  if (row === undefined || layout.shape(row).struct) return null
  const part = recordPartOf(layout.shape(row)) ?? 'value'
  const listTargets = (): string[] => [
    ...layout.children(row).flatMap((child) => layout.shape(child).schemaUse?.target ?? []),
    `${part}:${findTopic(layout, row) ?? ''}`,
  ]
  return (
    <div className="inspector-inside">
      {part === 'key' && (
        <button type="button" aria-haspopup="dialog" onClick={() => setOpen(true)}>
          Why this partition?
        </button>
      )}
      <button type="button" aria-haspopup="dialog" onClick={() => showSchemaDialog(listTargets())}>
        {part === 'key' ? 'Key schema' : 'Value schema'}
      </button>
      {isOpen && (
        <Suspense fallback={<PendingOverlay onLeave={close} />}>
          <PartitionDialog topics={document.topics} layout={layout} row={row} onClose={close} />
        </Suspense>
      )}
    </div>
  )
}
