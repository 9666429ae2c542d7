/** What editors and editing commands need from the tree, Fields view or comparison that contains them. */
import { createContext, useContext, type KeyboardEvent, type MouseEvent } from 'react'
import type { Edit, Value } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { markSelectionIncidental } from '../../document/selection.ts'
import { isCharacter } from '../../ui/keys.ts'

export interface EditorHost {
  readonly document: ByteDocument
  /** Sets the value at a path; resolves when it is shown or refused. */
  set(path: string, value: Value): Promise<void>
  /** Makes an edit, and then selects `thenSelect` if that path exists. */
  edit(edit: Edit, thenSelect?: string): Promise<void>
  /** Shows the new content at `path`, and focuses its first input. Returns whether it has one. */
  editFirstValue(path: string): boolean
  /** Returns the focus to the host. With `by`, it also moves to the next or previous row. */
  leaveEditor(by?: 1 | -1): void
  /** Moves the focus to the next editor, or with -1 the previous one. Returns its path; undefined at the end. */
  editNext(from: string, by: 1 | -1): string | undefined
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

/**
 * The keys of an editor that is a switch or a list: Tab and Escape work as in an input, and no letter becomes a
 * shortcut of the page.
 */
export function handleSwitchKey(event: KeyboardEvent, host: EditorHost, path: string): void {
  const { key, shiftKey, currentTarget } = event
  if (key === 'Escape') host.leaveEditor()
  const isLetter = isCharacter(event) && key !== ' ' && currentTarget instanceof HTMLButtonElement
  const hasMoved = key === 'Tab' && host.editNext(path, shiftKey ? -1 : 1) !== undefined
  if (hasMoved || key.startsWith('Arrow')) markSelectionIncidental()
  if (key === 'Escape' || isLetter || hasMoved) event.preventDefault()
}

/** Whether the input of a value has the focus. */
export const isTyping = (): boolean => document.activeElement?.matches('[data-editor]') === true
