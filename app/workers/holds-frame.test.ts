import { expect, it } from 'vitest'
import { hexDecode } from '../../codec/index.ts'
import { holdsFrame } from './engine.ts'

const REQUEST = '0000001c000300090000000100046d696e650002076f72646572730001000000'
const RESPONSE = '0000000c000000020000000000000000'
const LONGER_RESPONSE = '0000001600000007000000000002001200000004000300000009'
const request = hexDecode(REQUEST)!

it.each([
  REQUEST,
  RESPONSE,
  '0000001b000300090000000100046d696e6502076f72646572730001000000',
  `00000020${REQUEST.slice(8)}`,
  `00000010${REQUEST.slice(8)}`,
  `00000000${REQUEST.slice(8)}`,
  `1c000000${REQUEST.slice(8)}`,
  REQUEST.slice(8),
  REQUEST.slice(0, -10),
  REQUEST.replace('00030009', '03e70009'),
  '0000000a0012000000000001ffff',
  '0000000e0012000000000001ffff',
  '00000006000000070000',
  `00000010${RESPONSE.slice(8)}`,
  `0c000000${RESPONSE.slice(8)}`,
  `0000001a${LONGER_RESPONSE.slice(8)}`,
  `16000000${LONGER_RESPONSE.slice(8)}`,
  `00000000${LONGER_RESPONSE.slice(8)}`,
  LONGER_RESPONSE.slice(0, -6),
  `b'${REQUEST.replace(/../g, '\\x$&')}'`,
  `sent [${request.join(', ')}]`,
  btoa(String.fromCharCode(...request)),
  '{"requestHeader":{"requestApiKey":3,"requestApiVersion":1,"correlationId":5,"clientId":"c"},"request":{"topics":null}}',
])('%s holds a frame', async (text) => expect(await holdsFrame(text)).toBe(true))

it.each([
  '',
  'orders',
  'my.topic-with-a-long-name',
  'Hello World!',
  '30000',
  '1700000000000',
  '9223372036854775807',
  '0000000000000001',
  '123e4567-e89b-12d3-a456-426614174000',
  '00000000-0000-0000-0000-000000000000',
  '00000000-0000-0000-0000-000000000001',
  '0000000c-0000-0002-0000-000000000000',
  'AAAAAAAAAAAAAAAAAAAAAQ',
  'MkU3OEVBNTcwNTJENDM2Qk',
  '{"id":1,"item":"kettle"}',
  '[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]',
  '00 00 75 30',
  '00 00 00 04 73 68 6f 70',
  '00 00 00 06 6f 72 64 65 72 73',
  '00 06 6f 72 64 65 72 73',
  '00 00 00 01 00 06 6f 72 64 65 72 73',
  '00 00 00 02 00 00 00 00 00 00 00 01',
  'ff'.repeat(16),
  '00'.repeat(16),
  '00000000010c6b6574746c6502',
  '0000000c',
  'GET / HTTP/1.1\r\n\r\n',
  'org.apache.kafka.common.errors.NotLeaderOrFollowerException',
])('%s holds none', async (text) => expect(await holdsFrame(text)).toBe(false))
