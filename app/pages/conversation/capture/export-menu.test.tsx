import { act, fireEvent, render, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { Conversation, ConversationProvider } from '../../../features/conversation/conversation-store.ts'
import { Menu, MenuContent } from '../../../ui/menu.tsx'
import type { ConversationState } from '../../../workers/conversation/types.ts'
import { ExportMenu } from './export-menu.tsx'

it('says that there is nothing to save only after the search', async () => {
  const conversation = new Conversation()
  const state = { phase: 'done', filter: 'value:1', matches: 0, brokers: 1, isFiltering: true } as ConversationState
  conversation.store.setState({ state })
  await MenuContent.preload()
  render(
    <ConversationProvider value={conversation}>
      <Menu label="Save" name="Save" Open={ExportMenu} />
    </ConversationProvider>,
  )
  fireEvent.click(screen.getByRole('button'))
  const menu = await screen.findByRole('menu')
  expect(menu.textContent).toContain('once the search has ended')
  expect(menu.querySelectorAll('[aria-disabled=true]')).toHaveLength(0)
  act(() => conversation.store.setState({ state: { ...state, isFiltering: false } }))
  expect(menu.textContent).toContain('No exchanges to save')
  expect(menu.querySelectorAll('[aria-disabled=true]')).toHaveLength(3)
})
