/** The folders of the stories under `learn/`, in reading order. The router needs them before any story is loaded. */
export const STORY_IDS: readonly string[] = [
  'replication',
  'retry',
  'group',
  'transaction',
  'leader-change',
  'kraft',
  'share-group',
  'sasl',
  'compaction',
]
