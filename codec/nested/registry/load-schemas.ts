/** The entry point for loading users' schemas. Parsers and readers are imported with the first schema. */
import { NO_SCHEMAS, type Schemas, type SchemaSources } from '../values/types.ts'

/** Never rejects because of the files: see `problems`. */
export const loadSchemas = async (sources: SchemaSources): Promise<Schemas> =>
  sources.files.length === 0 ? NO_SCHEMAS : (await import('./compile.ts')).compileSchemas(sources)
