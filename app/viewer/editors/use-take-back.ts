/**
 * Undo and redo of what was typed into the open input. The browser's own history knows nothing of the bytes, so the steps
 * are the document's. All that was typed since the input was entered goes and returns at once, also text that does not fit.
 */
import { useRef, type KeyboardEvent } from 'react'
import { flushSync } from 'react-dom'
import { sameBytes } from '../../../codec/index.ts'
import type { ByteDocument, LastEdit } from '../../document/byte-document.ts'
import { bufferKeys } from '../../ui/input-buffer.ts'
import { undoDirection } from '../../ui/keys.ts'
import { announce } from '../../ui/messages.ts'

interface TakenBack {
  readonly draft: string
  /** The bytes without it. */
  readonly bytes: Uint8Array
}

interface TypedInput {
  readonly path: string
  /** The text in the input, if it is not the document's. */
  readonly draft: string | null
  readonly setDraft: (draft: string | null) => void
  readonly retype: (text: string) => void
}

export function useTakeBack(document: ByteDocument, { path, draft, setDraft, retype }: TypedInput) {
  /** The document's last edit before the typing; undefined while nothing is typed. */
  const editBefore = useRef<LastEdit | null>(undefined)
  const takenBack = useRef<TakenBack>(undefined)
  const getBytes = (): Uint8Array => document.store.getState().bytes

  /** The bytes before the first keystroke; undefined if no keystroke has changed them. */
  const findStart = (): Uint8Array | undefined => {
    const { lastEdit } = document.store.getState()
    const isOwn = editBefore.current !== undefined && lastEdit !== editBefore.current && lastEdit?.path === path
    return isOwn ? lastEdit.layout.bytes : undefined
  }
  const undo = async (input: HTMLInputElement | HTMLTextAreaElement): Promise<void> => {
    await document.flush()
    const start = findStart() ?? getBytes()
    while (!sameBytes(getBytes(), start)) if (!document.undo()) break
    await document.cancel(path)
    takenBack.current = draft === null ? undefined : { draft, bytes: getBytes() }
    flushSync(() => setDraft(null))
    input.select()
    announce('Undone')
  }
  /** The document's own redo would return only the last valid text, which Escape could not cancel. */
  const redo = ({ draft: typed }: TakenBack): void => {
    retype(typed)
    announce('Redone')
  }

  return {
    /** Call it before the first keystroke. */
    begin(): void {
      editBefore.current = document.store.getState().lastEdit
      takenBack.current = undefined
    },
    /** Call it when the input is left. What was typed is then an ordinary change. */
    end(): void {
      editBefore.current = undefined
      takenBack.current = undefined
    },
    /** Returns whether it took the key. In an untouched input it does not, and the page goes on in the same history. */
    onKeyDown(event: KeyboardEvent<HTMLInputElement | HTMLTextAreaElement>): boolean {
      const direction = undoDirection(event)
      const isTouched = draft !== null || findStart() !== undefined
      if (direction === 'undo' && isTouched) bufferKeys(undo(event.currentTarget))
      else if (direction === 'redo' && takenBack.current?.bytes === getBytes()) redo(takenBack.current)
      // The page's redo would replace the typed text.
      else if (direction !== 'redo' || draft === null) return false
      event.preventDefault()
      return true
    },
  }
}
