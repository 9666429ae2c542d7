/** Puts the message schemas of `--schemas` into use, and says what they decide. */
import { formatSchemaProblems, loadMessageCompiler, type SchemaFile, setOwnCatalog } from '../../codec/index.ts'
import type { UsedMessages } from '../process/command.ts'

export async function useMessageSchemas(
  files: readonly SchemaFile[],
): Promise<UsedMessages & { readonly notes: string[] }> {
  if (files.length === 0) return { files, notes: [], hasBadFile: false, hasSoundFile: false }
  const { compileMessages, describeUnmasked, describeUnused, describeUsed, limitProblems } = await loadMessageCompiler()
  const compiled = compileMessages(files)
  const { catalog, used, unused, problems } = compiled
  setOwnCatalog(catalog)
  return {
    files: used.map(({ source }) => source),
    notes: [
      ...describeUsed(compiled),
      describeUnused(compiled) ?? [],
      ...formatSchemaProblems(limitProblems(problems)),
      describeUnmasked(used) ?? [],
    ].flat(),
    hasBadFile: problems.some(({ severity }) => severity === 'error'),
    hasSoundFile: used.length + unused.length > 0,
  }
}
