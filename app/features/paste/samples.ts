/** Opens a sample text, with its schema. */
import { schemaStore } from '../../document/schema-store.ts'
import { loadSchemaLibrary } from '../schemas/start-schemas.ts'
import { activePaste } from './active-paste.ts'
import { PASTE_SAMPLES, type PasteSample } from './sample-texts.ts'

/** A text that still starts with this much of a sample is that sample. */
const SAMPLE_PREFIX_LENGTH = 18

/**
 * Resolves to the sample's text. Its schema is borrowed only until another text replaces it, in which the same ids
 * would mean other schemas.
 */
export async function loadSample({ text, schema }: PasteSample): Promise<string> {
  if (!schema) return text
  const library = await loadSchemaLibrary()
  await library.borrow({ files: [schema], bindings: [], origin: 'sample' })
  const stop = activePaste.subscribe((now, before) => {
    if (now.text === before.text || now.text.startsWith(text.slice(0, SAMPLE_PREFIX_LENGTH))) return
    stop()
    if (library.originOf(schema.name) === 'sample') void library.returnBorrowed()
  })
  return text
}

/** Borrows the schema again if a text that the user returns to is a sample, or has the frames of the one with `title`. */
export function reloadSample(text: string, title?: string): void {
  const sample = PASTE_SAMPLES.find((one) => one.text === text || one.title === title)
  if (sample) void loadSample({ ...sample, text })
}

/** The title of the sample whose schema is in use. */
export const nameBorrowedSample = (): string | undefined =>
  PASTE_SAMPLES.find(({ schema }) => schemaStore.getState().sources.files.some(({ text }) => text === schema?.text))
    ?.title
