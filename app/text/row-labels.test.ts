import { expect, test } from 'vitest'
import { withRowLabels } from './row-labels.ts'

test.each([
  ['That is header.apiKey: 18.', 'That is request_api_key: 18.'],
  ['At 0x000e, header.clientId declares 9 bytes', 'At 0x000e, client_id declares 9 bytes'],
  ['none for header._tags at 0x0011', 'none for header.tagged_fields at 0x0011'],
  ['body.Topics[0]._tags[1].size', 'body.Topics[0].tagged_field[1].size'],
  ['the header. Remove my_tags and header.constructor', 'the header. Remove my_tags and header.constructor'],
])('%s', (text, shown) => {
  expect(withRowLabels(text)).toBe(shown)
})
