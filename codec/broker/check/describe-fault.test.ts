import { expect, it } from 'vitest'
import { utf8Decode, utf8Encode } from '../../bytes/utf8.ts'
import { encodeFrame } from '../../frame/encode-frame.ts'
import { describeFault } from './describe-fault.ts'
import { Fault } from './outcomes.ts'
import { buildRequest } from './requests.ts'

const SECRET = 'hmac-of-another-team'
const OPTIONS = { version: 1, id: 0, clientId: null }

it.each([0, 3])('masks a token in a response that lacks %i bytes', (missing) => {
  const request = buildRequest('DescribeDelegationToken', { owners: [] }, OPTIONS)
  const body = { tokens: [{ tokenId: 'visible', hmac: utf8Encode(SECRET) }] }
  const whole = encodeFrame({ side: 'response', apiKey: request.apiKey, version: 1, body })
  const exchange = { request, response: whole.subarray(0, whole.length - missing) }
  const shown = describeFault(new Fault('Wrong.', { exchange }), '', true).exchange!.response!
  expect(utf8Decode(shown)).toContain('*'.repeat(SECRET.length))
  expect(utf8Decode(shown)).not.toContain(SECRET)
})

it('says what was sent, also if the response has the records of others', () => {
  const body = { groupId: 'g', topics: null }
  const request = buildRequest('OffsetFetch', body, { ...OPTIONS, version: 2, note: 'for all offsets' })
  const fault = new Fault('Wrong.', { exchange: { request, owner: 'others' } })
  expect(describeFault(fault, '')).toMatchObject({
    sent: 'OffsetFetch v2, for all offsets: GroupId "g", Topics null',
    exchange: undefined,
  })
  expect(describeFault(fault, '', true).exchange?.owner).toBe('others')
})
