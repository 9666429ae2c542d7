import { expect, test } from 'vitest'
import { titleOfType } from './type-title.ts'

test.each([
  ['string?', undefined, 'string, nullable'],
  ['compact_string?', 'compact_nullable_string', 'compact_string, nullable'],
  ['array?', '[]Topic', '[]Topic, nullable'],
  ['array', '[]Topic', '[]Topic'],
  ['int32', undefined, undefined],
])('the tooltip of %s', (label, name, title) => expect(titleOfType(label, name)).toBe(title))
