import { screen, waitFor, within } from '@testing-library/react'
import { beforeAll, describe, expect, it } from 'vitest'
import { choose, expectValue, findAll, inspector, renderApp, row, type, valuesMenu } from '../../testing/render-app.tsx'
import { MenuContent } from '../../ui/menu.tsx'

const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records'
const ERROR_CODE = 'body.Responses[0].Partitions[0].ErrorCode'
const FETCH_RESPONSE = 'api/Fetch/?v=12&values=example&side=response'

const editedPath = () => document.activeElement?.closest<HTMLElement>('[data-path]')?.dataset['path']
const verdict = (): string => screen.getByRole('group', { name: 'Verdict' }).textContent
const completions = (): string[] =>
  findAll('.completions [role="option"]').map(({ firstChild }) => firstChild!.textContent!)
const legend = (): string[] => findAll('.legend li').map(({ textContent }) => textContent)

beforeAll(() => MenuContent.preload())

describe('Add', () => {
  it.each([
    ['Produce/?v=9', `${RECORD}[0].headerCount`, `${RECORD}[0].headers[1].key`],
    ['Produce/?v=9', 'body.TopicData[0].PartitionData[0].Records', `${RECORD}[3].key`],
    ['Metadata/?v=12', 'body.Topics', 'body.Topics[2].Name'],
    ['DeleteGroups/?v=2', 'body.GroupsNames', 'body.GroupsNames[1]'],
  ])('in %s at %s lets one type into %s', async (url, list, first) => {
    const user = await renderApp(`api/${url}&values=example`)
    await user.click(within(row('request', list)).getByRole('button', { name: /^Add / }))
    await waitFor(() => expect(editedPath()).toBe(first))
    await user.keyboard('trace')
    await expectValue('request', first, '"trace"')
  })

  it('warns about the empty name only after the element is left', async () => {
    const user = await renderApp('api/Metadata/?v=12&values=example')
    await user.click(within(row('request', 'body.Topics')).getByRole('button', { name: /^Add / }))
    await waitFor(() => expect(editedPath()).toBe('body.Topics[2].Name'))
    expect(verdict()).toContain('Well-formed')
    await user.keyboard('{Enter}')
    await waitFor(() => expect(verdict()).toMatch(/topic name/i))
  })
})

describe('named values', () => {
  it('complete as one types, with the errors of this API first', async () => {
    const user = await renderApp(FETCH_RESPONSE)
    await type(user, 'response', ERROR_CODE, 'unkn')
    // UNKNOWN_SERVER_ERROR has the lowest code.
    await waitFor(() => expect(completions()[0]).toBe('UNKNOWN_TOPIC_ID'))
    await type(user, 'response', ERROR_CODE, 'not_lead')
    await user.keyboard('{Enter}')
    await expectValue('response', ERROR_CODE, 'int16 6')
    expect(completions()).toEqual([])
  })

  it('are chosen by arrow key or click, and Escape restores the value', async () => {
    const user = await renderApp(FETCH_RESPONSE)
    await type(user, 'response', ERROR_CODE, 'fenced lea')
    await user.click(screen.getByRole('option', { name: 'FENCED_LEADER_EPOCH 74' }))
    await expectValue('response', ERROR_CODE, 'int16 74')
    await user.keyboard('{Enter}')
    await type(user, 'response', ERROR_CODE, 'not_enough')
    await user.keyboard('{ArrowDown}')
    await expectValue('response', ERROR_CODE, 'int16 20')
    await user.keyboard('{Escape}')
    await expectValue('response', ERROR_CODE, 'int16 74')
  })
})

it('the example "Error" shows a failed response at its code, as one step of undo', async () => {
  const user = await renderApp('api/Fetch/?v=12&values=example')
  await choose(user, valuesMenu(), 'Error')
  await expectValue('response', ERROR_CODE, 'int16 1')
  expect(row('response', ERROR_CODE).getAttribute('aria-selected')).toBe('true')
  expect(valuesMenu().getAttribute('aria-label')).toBe('Values: error')
  expect(legend().join()).not.toMatch(/Record\b/)
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await waitFor(() => expect(valuesMenu().getAttribute('aria-label')).toBe('Values: example'))
})

it.each([
  ['Kafka’s defaults', 'defaults'],
  ['Nulls', 'nulls'],
])('the menu is named after %s until a value is edited', async (choice, name) => {
  const user = await renderApp('api/Metadata/?values=example')
  await choose(user, valuesMenu(), choice)
  await waitFor(() => expect(valuesMenu().getAttribute('aria-label')).toBe(`Values: ${name}`))
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  await waitFor(() => expect(valuesMenu().getAttribute('aria-label')).toBe('Values: example'))
})

it('the legend names the regions of the frames in view, without sizes, and shades lengths in the colour of the body', async () => {
  const user = await renderApp('api/Heartbeat/?v=1&values=example')
  expect(legend().slice(0, -2)).toEqual(['frame size', 'header', 'request body'])
  await user.click(screen.getByRole('tab', { name: 'Response' }))
  expect(findAll('.legend-shades')[0]!.dataset['region']).toBe('response')
  await user.click(screen.getByRole('tab', { name: 'Both' }))
  expect(legend().slice(0, -2)).toEqual(['frame size', 'header', 'request body', 'response body'])
})

it('a first visit shows the menus of elements, and tells that bytes can be typed over', async () => {
  await renderApp('api/Produce/?values=example')
  expect(within(row('request', `${RECORD}[2]`)).getByRole('button', { name: 'Actions for Record[2]' })).toBeDefined()
  expect(inspector().textContent).toContain('type over the bytes')
})
