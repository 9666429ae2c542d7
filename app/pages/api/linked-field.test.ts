import { expect, it } from 'vitest'
import { decodeAs, hexDecode } from '../../../codec/index.ts'
import { findLinkedField } from './linked-field.ts'

const API_VERSIONS = [18, 3, '0000 01 00000000 00'] as const
const TRUNCATED = [18, 3, '0000 01'] as const
/** A ConsumerGroupHeartbeat whose Assignment is null. */
const HEARTBEAT = [68, 0, '00000000 0000 00 00 00000001 00000001 ff 00'] as const

it.each([
  [API_VERSIONS, 'body.ErrorCode', 'body.ErrorCode', undefined],
  [API_VERSIONS, 'body.ZkMigrationReady', 'body', 'ZkMigrationReady is not in these bytes, because it is optional.'],
  [API_VERSIONS, 'body.SupportedFeatures[0].Name', 'body', 'Name is not in these bytes, because it is optional.'],
  [API_VERSIONS, 'body.ApiKeys[2].ApiKey', 'body.ApiKeys', 'ApiKey is not in these bytes.'],
  [API_VERSIONS, 'body.Zone', 'body', 'Zone is not in the schema that these bytes are decoded with.'],
  [API_VERSIONS, 'body._tags[0].data', 'body._tags', 'data is not in these bytes.'],
  [API_VERSIONS, 'body.undecoded', 'body', 'undecoded is not in these bytes.'],
  [TRUNCATED, 'body.ThrottleTimeMs', 'body', 'ThrottleTimeMs is not in these bytes.'],
  [
    HEARTBEAT,
    'body.Assignment.TopicPartitions',
    'body.Assignment',
    'TopicPartitions is not in these bytes, because it is optional.',
  ],
])('in %j, a link to %s selects %s', ([apiKey, version, hex], wanted, path, note) => {
  const layout = decodeAs(hexDecode(hex.replaceAll(' ', ''))!, { format: 'body', side: 'response', apiKey, version })
  expect(findLinkedField(wanted, () => layout)).toEqual({ path, note })
})

it('does not blame the schema for a truncated header', () => {
  const layout = decodeAs(hexDecode('0012000300000001')!, { format: 'header+body', side: 'request' })
  expect(findLinkedField('header.clientId', () => layout).note).toBe('clientId is not in these bytes.')
})
