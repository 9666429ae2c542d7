import type { ByteDocument } from '../../document/byte-document.ts'
import { chosenTabs, selectionStore } from '../../document/selection.ts'

/** Opens a frame on a field, unless the frame or its partner has an edit or the selection, or the partner's tab was chosen. */
export function selectOnArrival(document: ByteDocument, partner: ByteDocument | undefined, path: string): void {
  const { selected, select } = selectionStore.getState()
  const isUntouched = ({ id, store, original }: ByteDocument): boolean =>
    id !== selected?.document && store.getState().bytes === original.bytes
  const mayLeavePartner = !partner || (isUntouched(partner) && !chosenTabs.has(partner))
  if (isUntouched(document) && mayLeavePartner) select(document.id, path, 'page')
}
