/** Links to the fields that carry an error code. */
import {
  apiHelp,
  type ApiInfo,
  clientVersion,
  findErrorField,
  listApisReturning,
  stableVersion,
} from '../../../codec/index.ts'
import { exampleHref } from './concepts.ts'

export interface ErrorOccurrence {
  readonly api: ApiInfo
  /** What the error means in this API, if the API's help explains it. */
  readonly why: string | undefined
  /** Opens the API with the field selected. */
  readonly href: string
}

/** The APIs that return the error with this name. */
export const findOccurrences = (error: string): ErrorOccurrence[] =>
  listApisReturning(error).map((api) => {
    const why = apiHelp(api.apiKey).errors.find(({ name }) => name === error)?.why
    const version = clientVersion(api)
    const path = findErrorField(api, version, error) ?? 'body'
    // The URL of the default version has no number.
    const example = { api: api.name, path, ...(version !== stableVersion(api) && { version }) }
    return { api, why, href: exampleHref({ ...example, side: 'response' }) }
  })
