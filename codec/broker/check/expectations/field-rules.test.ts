import { expect, it } from 'vitest'
import { getApi } from '../../../catalog/apis.ts'
import { messageOf } from '../../../frame/header.ts'
import type { FieldSchema } from '../../../schema/types.ts'
import { FIELD_RULES } from './field-rules.ts'

function hasPath(fields: readonly FieldSchema[], [name, ...rest]: readonly string[]): boolean {
  const field = fields.find((one) => one.name === name)
  // The schema ends at a record set.
  return field !== undefined && (rest.length === 0 || name === 'Records' || hasPath(field.fields ?? [], rest))
}

it('each rule names a field of a response, since a misspelt one would never apply', () => {
  const isReal = (place: string): boolean => {
    const [api, ...path] = place.split('.')
    return hasPath(messageOf(getApi(api!)!, 'response').fields, path)
  }
  expect(FIELD_RULES.flatMap(({ at }) => at).filter((place) => !isReal(place))).toEqual([])
})
