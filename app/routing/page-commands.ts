/** The commands that the current page registers for the shell's shortcuts and buttons. */
import { useLayoutEffect } from 'react'

export interface PageCommands {
  /** Undoes the last step, or redoes it with `true`. Returns whether there was one. */
  readonly undo?: (redo: boolean) => boolean
  /** Takes a text that was pasted outside any field. Returns false to leave it to a new paste. */
  readonly paste?: (text: string) => boolean
  /** The same for pasted files. */
  readonly pasteFiles?: (files: readonly File[]) => boolean
  /** Takes files that were dropped or pasted, which otherwise open as a new document. */
  readonly openFiles?: (files: readonly File[]) => Promise<void>
  /** Steps `by` versions up or down. */
  readonly stepVersion?: (by: number) => void
  /** Switches between one side and both. */
  readonly toggleBoth?: () => void
  /** Shows both sides again, if `toggleBoth` has left them. */
  readonly restoreBoth?: () => void
  /** Whether the page shows a broker's log, where the shortcuts for requests and responses do nothing. */
  readonly isLog?: boolean
}

const registered = new Set<PageCommands>()

/** The commands of the page that is shown now, and of its parts. */
export const pageCommands = (): PageCommands => Object.assign({}, ...registered) as PageCommands

/** Registers commands while the calling component is mounted. */
export function usePageCommands(commands: PageCommands): void {
  useLayoutEffect(() => {
    registered.add(commands)
    return () => void registered.delete(commands)
  }, [commands])
}
