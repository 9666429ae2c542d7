import { beforeEach, expect, it } from 'vitest'
import { announce, closeMessage, messageStore, say, warn } from './messages.ts'

const texts = () => messageStore.getState().open.map(({ text }) => text)

beforeEach(() => messageStore.setState({ open: [] }))

it('shows what was said last, and keeps warnings behind it until they are closed', () => {
  warn('The file is too large.')
  say('The path is copied')
  say('The value is copied')
  expect(texts()).toEqual(['The file is too large.', 'The value is copied'])
  closeMessage(messageStore.getState().open[1]!.id)
  expect(texts()).toEqual(['The file is too large.'])
})

it('shows a warning once that is given twice, as a new message', () => {
  warn('The file is too large.')
  const [first] = messageStore.getState().open
  warn('The file is too large.')
  expect(texts()).toEqual(['The file is too large.'])
  expect(messageStore.getState().open[0]!.id).not.toBe(first!.id)
})

it('announces the same text to screen readers twice, and shows nothing', () => {
  announce('Undone')
  const before = messageStore.getState().announced
  announce('Undone')
  expect(messageStore.getState().announced).toEqual({ text: 'Undone', count: before.count + 1 })
  expect(texts()).toEqual([])
})

it('shows invisible characters of names that come from outside', () => {
  warn('log\u202Etxt.bin is too large.')
  expect(texts()[0]).toContain('\\u202e')
})
