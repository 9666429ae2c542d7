/** The entry point for users' message schemas. Their compiler is imported with the first file. */
import { setOwnCatalog } from '../catalog/own-catalog.ts'
import type { SchemaFile } from '../nested/values/types.ts'
import type * as Compiler from './compile-messages.ts'

export type MessageCompiler = typeof Compiler

export const loadMessageCompiler = (): Promise<MessageCompiler> => import('./compile-messages.ts')

/** For a worker, which gets only the files of the page's catalog. */
export async function installMessageFiles(files: readonly SchemaFile[]): Promise<void> {
  setOwnCatalog(files.length === 0 ? undefined : (await loadMessageCompiler()).compileMessages(files).catalog)
}
