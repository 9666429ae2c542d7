/** Names the files that are saved from a conversation. */
import type { ConversationState } from '../../workers/conversation/types.ts'

/** The start of such a name. The first file of a partition's folder can be any, so the partition names it. */
export function savedNameOf(state: ConversationState | null): string {
  const [only, other] = state?.log?.partitions ?? []
  if (only && !other && only.partition >= 0) return only.name
  // Browsers replace these characters, so the page would announce another name than the file has.
  return (state?.name ?? 'kafka').replace(/\.[a-z]+$/i, '').replace(/[:/]/g, '_')
}
