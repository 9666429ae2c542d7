/** What the keys and buttons of the shell do on the page that is shown. */
import { useLayoutEffect } from 'react'

export interface PageCommands {
  /** Takes back the last step, or with `true` the last undo; says whether there was one. */
  readonly undo?: (redo: boolean) => boolean
  /** Goes so many versions up or down. */
  readonly stepVersion?: (by: number) => void
  /** Switches between one side and both. */
  readonly toggleBoth?: () => void
  /** Shows both sides again, if `toggleBoth` has left them. */
  readonly restoreBoth?: () => void
}

const offered = new Set<PageCommands>()

/** The commands of the page that is shown now, and of its parts. */
export const pageCommands = (): PageCommands => Object.assign({}, ...offered) as PageCommands

/** Offers commands for as long as the calling component is shown. */
export function usePageCommands(commands: PageCommands): void {
  useLayoutEffect(() => {
    offered.add(commands)
    return () => void offered.delete(commands)
  }, [commands])
}
