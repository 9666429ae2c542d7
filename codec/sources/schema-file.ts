/** Reads a schema file, however it is compressed or encoded. */
import { MAX_SCHEMA_BYTES, type SchemaFile } from '../nested/values/types.ts'
import { decompressedName, decompressFile, describeInvalidUtf8, InputError, openContent } from './read-file.ts'

class TooLargeError extends InputError {}
class EncodingError extends InputError {}

/** The descriptions of Avro and JSON Schema and the comments of Protobuf; or else a string, in which none begins. */
const COMMENT =
  /"(?:doc|description|title|\$comment)"\s*:\s*"(?:[^"\\]|\\.)*"|\/\/.*|\/\*[^]*?(?:\*\/|$)|("(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')/g

/** The first line with U+FFFD outside a comment, from 1; or 0. */
const findReplacedLine = (text: string): number =>
  text
    .replace(COMMENT, (comment, string?: string) => string ?? comment.replaceAll('\ufffd', ''))
    .split('\n')
    .findIndex((line) => line.includes('\ufffd')) + 1

/** Throws InputError, with the name of the file. */
export async function readSchemaFile(name: string, chunks: AsyncIterable<Uint8Array>): Promise<SchemaFile> {
  const refuse = (reason: string): never => {
    throw new InputError(reason)
  }
  try {
    const invalid: number[] = []
    const content = await openContent(decompressFile(chunks, refuse), undefined, {
      onInvalid: (line) => invalid.push(line),
    })
    let text = ''
    for await (const part of content.text ??
      (content.head.length === 0 ? [] : refuse('A schema is text, but this file is binary.')))
      if ((text += part).length > MAX_SCHEMA_BYTES)
        throw new TooLargeError(`${name}: It exceeds the limit of 4 MiB for a schema.`)
    const line = invalid.length > 0 ? findReplacedLine(text) : 0
    if (line > 0) throw new EncodingError(`${name}: ${describeInvalidUtf8(line)}`)
    return { name: decompressedName(name), text }
  } catch (error) {
    const lacksName = error instanceof InputError && !(error instanceof TooLargeError || error instanceof EncodingError)
    throw lacksName ? new InputError(`${name}: ${error.message}`) : error
  }
}

/** Why a file in a folder of schemas is left out, after reading it has failed. */
export function toSkipReason(error: Error): string {
  if (error instanceof TooLargeError) return 'over 4 MiB'
  if (error instanceof EncodingError) return 'not UTF-8'
  return error instanceof InputError ? 'not text' : 'unreadable'
}
