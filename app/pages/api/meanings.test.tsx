import { waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import {
  chooseVersion,
  fill,
  find,
  findAll,
  inspector,
  renderApp,
  row,
  textOf,
  type,
} from '../../testing/render-app.tsx'

test('the page of ApiVersions shows each key by name', async () => {
  // Filling one side keeps the tree of the small frames, so the test switches to the table.
  const user = await renderApp('api/ApiVersions/?v=3&tree=compact')
  await fill(user, 'response')
  const keys = findAll('[data-path^="body.ApiKeys["][data-path$=".ApiKey"]')
  expect(textOf(keys[0]!)).toBe('0 Produce')
  for (const text of keys.map(textOf)) expect(text).toMatch(/^\d+ [A-Z]\w+$/)
  await user.click(row('response', 'body.ApiKeys[1].ApiKey'))
  await waitFor(() => expect(textOf(find('.node-meaning b', inspector()))).toBe('Fetch'))
})

test('an error code has its name and sentence, and beside it what the field is for', async () => {
  const user = await renderApp('api/Heartbeat/?v=4')
  await type(user, 'response', 'body.ErrorCode', '27')
  await waitFor(() => expect(textOf(find('.node-meaning', inspector()))).toContain('REBALANCE_IN_PROGRESS'))
  await waitFor(() => expect(textOf(find('.node-meaning', inspector()))).toContain('Not retriable.'))
  await waitFor(() => expect(textOf(find('.node-meaning .is-field', inspector()))).not.toBe(''))
  await user.click(find('.row-name', row('response', 'body.ThrottleTimeMs')))
  const meaning = find('.row-meaning', row('response', 'body.ErrorCode'))
  await waitFor(() => expect(textOf(meaning)).toBe('REBALANCE_IN_PROGRESS'))
})

test('an error code of 0 is named too, and keeps its description', async () => {
  await renderApp('api/Heartbeat/?v=4')
  await waitFor(() => expect(textOf(find('.row-description', row('response', 'body.ErrorCode')))).not.toBe(''))
  await waitFor(() => expect(textOf(find('.row-meaning', row('response', 'body.ErrorCode')))).toBe('NONE'))
})

test('a code is typed as a number, known or not, typed by name, or picked by name', async () => {
  const user = await renderApp('api/Heartbeat/?v=4')
  const code = row('response', 'body.ErrorCode')
  const expectCode = (value: string) =>
    waitFor(() => expect(code.getAttribute('aria-label')).toBe(`ErrorCode int16 ${value}`))
  await type(user, 'response', 'body.ErrorCode', '999')
  await expectCode('999')
  await type(user, 'response', 'body.ErrorCode', 'not coordinator')
  await expectCode('16 NOT_COORDINATOR')
  await user.selectOptions(within(code).getByRole('combobox', { name: 'ErrorCode by name' }), 'UNKNOWN_MEMBER_ID (25)')
  await expectCode('25 UNKNOWN_MEMBER_ID')
})

test('authorized operations are switches', async () => {
  const user = await renderApp('api/DescribeCluster/?v=0')
  const operations = row('response', 'body.ClusterAuthorizedOperations')
  await user.click(find('.row-name', operations))
  await user.click(within(operations).getByRole('button', { name: 'ALTER' }))
  await waitFor(() => expect(within(operations).getByRole('textbox')).toHaveProperty('value', '128'))
  await waitFor(() => expect(textOf(find('.node-steps', inspector()))).toContain('Bit 7'))
})

test('a version says what it has that the one before had not', async () => {
  const user = await renderApp('api/Produce/?v=13')
  await waitFor(() => expect(textOf(find('.version-changes'))).toContain('adds TopicId, drops Name'))
  await waitFor(() =>
    expect(find('.version-changes button').getAttribute('title')).toMatch(
      /^Request: adds TopicData\.TopicId.*v12 and v13/,
    ),
  )
  await chooseVersion(user, 9)
  await waitFor(() => expect(find('.version-changes button').getAttribute('title')).toMatch(/compact lengths/))
})
