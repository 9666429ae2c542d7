/** Warnings about the files that were given last. They name a file, so they would seem to be about a later one of that name. */
import { type Message, sayRetractably, warn } from '../../ui/messages.ts'

let retractions: (() => void)[] = []
/** The files that were opened despite these warnings. */
let openedFiles: readonly File[] | undefined

export function warnOfFiles(text: string, actions: Message['actions'] = []): void {
  retractions.push(sayRetractably(text, (shown) => warn(shown, { actions })))
}

/** Call it when other input is given. */
export function retractFileWarnings(): void {
  for (const retract of retractions) retract()
  retractions = []
  openedFiles = undefined
}

/** Says that the present warnings are about these files. */
export const keepFileWarnings = (files: readonly File[]): void => void (openedFiles = files)

/** Call it when a URL has led to these files. */
export function retractWarningsOfOtherFiles(files: readonly File[]): void {
  if (files !== openedFiles) retractFileWarnings()
}
