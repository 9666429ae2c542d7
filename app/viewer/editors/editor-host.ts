/** What an editor needs from the tree or Fields view that contains it. */
import { createContext, useContext, type MouseEvent } from 'react'
import type { Edit, Value } from '../../../codec/index.ts'

export interface EditorHost {
  /** Sets the value at a path; resolves when it is shown or refused. */
  set(path: string, value: Value): Promise<void>
  /** Makes an edit, and then selects `thenSelect` if that path exists. */
  edit(edit: Edit, thenSelect?: string): Promise<void>
  /** Ends typing in a field: the value stays, and its refusal is cleared. */
  settle(): void
  /** Reverts what was typed into a field; resolves when its old value is shown. */
  cancel(path: string): Promise<void>
  /** Returns the focus to the host. With `by`, it also moves to the next or previous row. */
  leaveEditor(by?: 1 | -1): void
  /** Moves the focus to the next editor, or with -1 the previous one; false at the end. */
  editNext(from: string, by: 1 | -1): boolean
  /** For the `onMouseDown` of buttons: keeps the focus in the host. */
  readonly keepFocus: (event: MouseEvent) => void
  /** Called when the editor of `path` has mounted. It gets the focus if the host was waiting for it. */
  onEditorMount(input: HTMLElement | null, path: string): void
}

const Context = createContext<EditorHost | null>(null)
export const EditorHostProvider = Context.Provider

/** The host of the calling editor. */
export function useEditorHost(): EditorHost {
  const host = useContext(Context)
  if (host === null) throw new Error('Editors belong into a tree')
  return host
}
