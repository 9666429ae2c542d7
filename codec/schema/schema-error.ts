/** `SchemaError`. It has its own file so that `resolve.ts` can throw it without importing the parser. */
import { visibleText } from '../bytes/visible-text.ts'

/** A schema that does not follow the language; `path` names the entry that is wrong. */
export class SchemaError extends Error {
  constructor(
    readonly path: string,
    reason: string,
  ) {
    super(visibleText(path === '' ? reason : `${path}: ${reason}`))
    this.name = 'SchemaError'
  }
}
