import { screen, waitFor, within } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { expect, test } from 'vitest'
import { fill, fillIn, find, findAll, inspector, renderApp, row, textOf, type } from '../../testing/render-app.tsx'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const steps = () => findAll('.node-steps li', inspector())
const expand = (user: UserEvent) => user.click(screen.getByRole('button', { name: 'More details' }))

/** Selects a row of the example, and opens the inspector's details. */
async function openProduce(path: string) {
  const user = await renderApp(`api/Produce/?v=9&values=example&side=request&at=${path}`)
  await expand(user)
  return user
}

test('a compact string is taken apart: length, one less, text', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const expectTexts = (selector: string, texts: unknown[]) =>
    waitFor(() => expect(findAll(selector, inspector()).map(textOf)).toEqual(texts))
  await user.click(find('.row-name', row('request', 'body.TopicData[0].Name')))
  await expectTexts('.crumbs', ['orders / Name'])
  await expectTexts('.run-big', ['07', '6f 72 64 65 72 73'])
  await expand(user)
  await expectTexts('.crumbs', ['RequestTopicDataordersName'])
  await expectTexts('.run-big', ['07', '6f 72 64 65 72 73'])
  await expectTexts(
    '.node-steps li',
    [/Varint 00000111 = 7/, /7 − 1.*6 bytes/, /UTF-8/].map((step) => expect.stringMatching(step) as unknown),
  )
})

test('the steps follow what is typed', async () => {
  const user = await openProduce('body.TimeoutMs')
  await waitFor(() => expect(textOf(steps()[0]!)).toContain('117 × 256 + 48 = 30000'))
  await type(user, 'request', 'body.TimeoutMs', '258')
  await waitFor(() => expect(textOf(steps()[0]!)).toContain('1 × 256 + 2 = 258'))
})

test('a negative number is shown in two’s complement', async () => {
  await openProduce('body.Acks')
  await waitFor(() => expect(textOf(steps().at(-1)!)).toContain('65535 − 2¹⁶ = −1'))
})

test('a checksum names the bytes that it covers and whether it holds', async () => {
  await openProduce(`${BATCH}.crc`)
  await waitFor(() =>
    expect(steps().map(textOf)).toEqual([
      expect.stringMatching(/Big-endian/),
      expect.stringMatching(/CRC-32C from attributes.*0040 to/),
      expect.stringMatching(/Matches/),
    ]),
  )
})

test('a delta is added to the base of its batch', async () => {
  await openProduce(`${BATCH}.records[1].offsetDelta`)
  await waitFor(() =>
    expect(steps().map(textOf)).toEqual([
      expect.stringMatching(/00000010/),
      expect.stringMatching(/Zigzag.*2 is even.*= 1/),
      expect.stringMatching(/Base offset.*0 \+ 1 = offset 1/),
    ]),
  )
})

test('a group says what it consists of', async () => {
  await openProduce('header')
  await waitFor(() =>
    expect(within(inspector()).getByRole('heading', { name: 'Parts' }).closest('[hidden]')).toBeNull(),
  )
  await waitFor(() => expect(steps().map(textOf).join()).toMatch(/5 parts: request_api_key 2\sB,/))
})

test('versions show where a field ends and what is new there', async () => {
  await openProduce('body.TopicData[0].Name')
  await waitFor(() =>
    expect(findAll('.version-spans li', inspector()).map(textOf)).toEqual([
      '0 to 8, int16 length',
      '9 to 12, compact length',
      expect.stringMatching(/^13( to \d+)?, replaced by TopicId$/),
    ]),
  )
})

test('a structure inside a bytes field has versions and descriptions of its own', async () => {
  const user = await renderApp('api/SyncGroup/?v=5')
  await fill(user, 'response')
  await user.click(row('response', 'body.Assignment.AssignedPartitions[0].Topic'))
  await expand(user)
  await waitFor(() => expect(textOf(inspector())).toContain('Versions of ConsumerProtocolAssignment'))
  await waitFor(() => expect(textOf(find('.node-meaning p', inspector()))).not.toBe(''))
})

test('previous, next and what encloses are one button or key away', async () => {
  const user = await openProduce('body.Acks')
  await user.click(within(inspector()).getByRole('button', { name: 'Next field' }))
  await waitFor(() => expect(textOf(find('.crumbs b', inspector()))).toBe('TimeoutMs'))
  await user.keyboard('[[')
  await waitFor(() => expect(textOf(find('.crumbs b', inspector()))).toBe('Acks'))
  await user.click(within(inspector()).getByRole('button', { name: 'Parent field' }))
  await waitFor(() => expect(textOf(find('.crumbs b', inspector()))).toBe('ProduceRequest'))
  await user.keyboard('u')
  await waitFor(() => expect(textOf(find('.crumbs', inspector()))).toBe('Request'))
})

test('of a password that is masked neither steps nor buttons give anything away', async () => {
  const user = await renderApp('api/SaslAuthenticate/?v=2')
  const bytes = row('request', 'body.AuthBytes')
  await user.click(bytes)
  await user.selectOptions(within(bytes).getByRole('combobox', { name: 'Format' }), 'hex')
  await fillIn(user, within(bytes).getByRole('textbox'), '00 61 6c 69 63 65 00 73 33 63 72 33 74')
  await user.keyboard('{Enter}')
  await user.click(find('.row-name', await waitFor(() => row('request', 'body.AuthBytes.password'))))
  await waitFor(() => expect(textOf(find('.crumbs b', inspector()))).toBe('password'))
  await waitFor(() => expect(textOf(inspector())).not.toMatch(/73 33|s3cr3t/))
  await expand(user)
  await waitFor(() => expect(textOf(steps().at(-1)!)).toContain('masked until secrets are shown'))
  await waitFor(() => expect(textOf(inspector())).not.toContain('73 33'))
  await waitFor(() => expect(within(inspector()).queryAllByRole('button', { name: 'Copy the value' })).toHaveLength(0))
})
