/** What an ApiVersions response must say. */
import { API, ERROR } from '../../../catalog/api-keys.ts'
import type { Field } from '../../../rules/field.ts'
import { expectOk, Fault, findElement, served } from '../outcomes.ts'
import { type Warn, wrong } from './knowledge.ts'

/** Returns the range of ApiVersions itself. */
function expectKeys(body: Field, isRefusal: boolean, warn: Warn): Field | undefined {
  const apis = body.get('ApiKeys')
  for (const api of apis.elements)
    if (api.get('ApiKey').number < 0) warn(wrong(api.get('ApiKey'), 'An API key cannot be negative.', true))
  const own = findElement(apis, 'ApiKey', API.ApiVersions)
  // After a refusal without it, clients fall back to v0.
  if (!own) warn(new Fault('The list lacks ApiVersions itself.', { at: apis, isMild: isRefusal, key: 'lacks itself' }))
  return own
}

export function expectApiList(body: Field, warn: Warn): void {
  expectOk(body, served('Your broker should support this version'))
  expectKeys(body, false, warn)
}

const NO_REFUSAL = 'The error is not UNSUPPORTED_VERSION, so the client would not retry with an older version.'

export function expectRefusal(body: Field, refused: number, warn: Warn): void {
  if (body.get('ErrorCode').number !== ERROR.UNSUPPORTED_VERSION) throw wrong(body.get('ErrorCode'), NO_REFUSAL)
  const own = expectKeys(body, true, warn)
  if (!own) return
  // The general rules skip a body with an error code, but the client needs this range.
  const [min, max] = [own.get('MinVersion'), own.get('MaxVersion')]
  if (min.number < 0 || min.number > max.number)
    throw wrong(min, 'The client cannot retry: this is not a range of versions.')
  if (max.number >= refused)
    throw wrong(max, 'The client retries with your highest version, so that version must be below the refused version.')
}
