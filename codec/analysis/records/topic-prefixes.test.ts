import { expect, it } from 'vitest'
import { loadSchemas } from '../../nested/registry/load-schemas.ts'
import { TopicPrefixes } from './topic-prefixes.ts'

it.each([
  [true, 128],
  [false, 1000],
])('with areRemembered %s, searches %i of 1000 batches without a prefix', async (areRemembered, expected) => {
  const text = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'
  const schemas = await loadSchemas({ files: [{ name: 'order.avsc', text }], areRemembered })
  const prefixes = new TopicPrefixes('events')
  const places = Array.from({ length: 1000 }, (_, frame) => ({ frame, start: 0 }))
  expect(places.filter((place) => prefixes.wantsBatch(place, schemas))).toHaveLength(expected)
})
