/** The texts in the Schema view's boxes that are not applied yet. They outlast a view, a page and a reload of the tab. */
import { createStore } from 'zustand/vanilla'

const KEY = 'wirescope.schema-drafts.1'

interface Drafts {
  /** By the name of the message. */
  readonly texts: ReadonlyMap<string, string>
  /** The message whose box was closed last. Its Edit button gets the focus, also on a new visit. */
  readonly closed?: string | undefined
}

function readTexts(): Map<string, string> {
  try {
    return new Map(JSON.parse(sessionStorage.getItem(KEY)!) as [string, string][] | null)
  } catch {
    return new Map()
  }
}

export const schemaDrafts = createStore<Drafts>()(() => ({ texts: readTexts() }))

function change(texts: Drafts['texts'], closed?: string): void {
  schemaDrafts.setState({ texts, closed })
  try {
    sessionStorage.setItem(KEY, JSON.stringify([...texts]))
  } catch {
    // Without storage, they last until a reload.
  }
}

export const writeDraft = (message: string, text: string): void =>
  change(new Map(schemaDrafts.getState().texts).set(message, text))

export const closeDraft = (message: string): void =>
  change(new Map([...schemaDrafts.getState().texts].filter(([name]) => name !== message)), message)
