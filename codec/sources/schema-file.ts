/** Reads a schema file, however it is compressed or encoded. */
import { MAX_SCHEMA_BYTES, type SchemaFile } from '../nested/values/types.ts'
import { decompressedName, decompressFile, InputError, openContent } from './read-file.ts'

class TooLargeError extends InputError {}

/** Throws InputError, with the name of the file. */
export async function readSchemaFile(name: string, chunks: AsyncIterable<Uint8Array>): Promise<SchemaFile> {
  const refuse = (reason: string): never => {
    throw new InputError(reason)
  }
  try {
    const content = await openContent(decompressFile(chunks, refuse))
    let text = ''
    for await (const part of content.text ??
      (content.head.length === 0 ? [] : refuse('A schema is text, but this file is binary.')))
      if ((text += part).length > MAX_SCHEMA_BYTES)
        throw new TooLargeError(`${name}: It exceeds the limit of 4 MiB for a schema.`)
    return { name: decompressedName(name), text }
  } catch (error) {
    const lacksName = error instanceof InputError && !(error instanceof TooLargeError)
    throw lacksName ? new InputError(`${name}: ${error.message}`) : error
  }
}

/** Why a file in a folder of schemas is left out, after reading it has failed. */
export function toSkipReason(error: Error): string {
  if (error instanceof TooLargeError) return 'over 4 MiB'
  return error instanceof InputError ? 'not text' : 'unreadable'
}
