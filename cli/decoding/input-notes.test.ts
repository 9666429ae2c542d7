import { expect, it } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

it('does not list the header of a logged message as skipped, because it was read', async () => {
  const header = 'RequestHeader(apiKey=HEARTBEAT, apiVersion=4, clientId=a, correlationId=3, headerVersion=2)'
  const body = "HeartbeatRequestData(groupId='g', generationId=1, memberId='m', groupInstanceId=null)"
  const { out } = await runWith(
    ['decode', '--show-secrets'],
    `DEBUG Sending HEARTBEAT request with header ${header} to node 1: ${body}`,
  )
  expect(out).toMatch(/^Heartbeat request v4, correlation id 3/)
  expect(out.slice(out.indexOf('Skipped text:'))).toBe(
    'Skipped text:\n  line 1, column 1: "DEBUG Sending HEARTBEAT request with header" (text around the bytes)\n',
  )
})

it('says in hexadecimal where the text leaves out bytes', async () => {
  const { notes } = await runWith(['decode'], '00 00 00 0f 00 12 00 00 00 00 00 01 ... 68 65 6c 6c 6f')
  expect(notes).toContain('The text omits bytes before 0x000c.')
})

it('says so if the missing bytes are the last ones', async () => {
  const { notes } = await runWith(['decode'], '00 00 00 0f 00 12 00 00 00 00 00 01 ...')
  expect(notes).toContain('The text omits bytes at its end, from 0x000c on.')
})
