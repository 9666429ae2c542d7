/** Whether source code is copied with a comment for each field. */
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { hasMoreFields } from '../../../codec/index.ts'
import { bytesOfPart, type OfferedPart } from './list-parts.ts'

/** With more, the code no longer fits a screen. */
const MAX_FIELDS_BY_DEFAULT = 60

/** What the user chose on this page; until then, the size of each part decides. */
export const commentStore = createStore<{ readonly choice: boolean | undefined }>()(() => ({ choice: undefined }))

export const useCommentChoice = (): boolean | undefined => useStore(commentStore, ({ choice }) => choice)

export const isCommentedByDefault = (offered: OfferedPart): boolean =>
  !hasMoreFields(offered.layout, bytesOfPart(offered), MAX_FIELDS_BY_DEFAULT)
