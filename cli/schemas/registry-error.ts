/** Why a schema registry gave no schema. */
export class RegistryError extends Error {
  constructor(
    reason: string,
    /** What fails: one schema for good, one schema for now, or every request. */
    readonly scope: 'schema' | 'temporary' | 'registry',
    readonly status?: number,
  ) {
    super(reason)
  }
}
