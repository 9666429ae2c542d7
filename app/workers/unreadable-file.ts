/** A folder's file that the page could not get. A stand-in goes to the reader, which names it and knows what a log lacks. */

const STAND_IN_TYPE = 'application/x-wirescope-unreadable'

/** In place of the browser's own message, which blames permissions or the network. See "snapshot state" in the File API. */
export const CHANGED_FILE =
  'a browser cannot read a file that has changed since it was chosen. Open a copy, or use wirescope serve'

export const NOT_SAVED = `Nothing was saved, because ${CHANGED_FILE}.`

/** Its content is the reason. */
export const createStandIn = (name: string, reason = CHANGED_FILE): File =>
  new File([reason], name, { type: STAND_IN_TYPE })

export const isStandIn = ({ type }: File): boolean => type === STAND_IN_TYPE

/** The files of a dropped folder are named by their paths. */
export const isInFolder = (file: File): boolean =>
  isStandIn(file) || (file.webkitRelativePath || file.name).includes('/')

export const isReadError = (error: unknown): boolean =>
  error instanceof DOMException && ['NotReadableError', 'NotFoundError'].includes(error.name)
