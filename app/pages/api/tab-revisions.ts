/** The highest revision of each document that this tab has had. A higher one in the storage is another tab's work. */

const keyOf = (document: string): string => `wirescope.revision.1 ${document}`

/** 0 if the tab has had none, or cannot tell. */
export function readTabRevision(document: string): number {
  try {
    return Number(sessionStorage.getItem(keyOf(document))) || 0
  } catch {
    return 0
  }
}

export function noteTabRevision(document: string, revision: number): void {
  try {
    if (revision > readTabRevision(document)) sessionStorage.setItem(keyOf(document), String(revision))
  } catch {
    // If the storage is blocked or full, each history entry keeps its own bytes through a reload.
  }
}
