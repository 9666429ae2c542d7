import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeAll, describe, expect, test } from 'vitest'
import { choose, renderApp } from '../../testing/render-app.tsx'
import { MenuContent } from '../../ui/menu.tsx'

const current = (): HTMLElement => screen.getByRole('button', { name: /^Version: / })

beforeAll(() => MenuContent.preload())

describe('the version stepper', () => {
  test('goes to a version by what it changed', async () => {
    const user = await renderApp('api/Produce/?v=13')
    await choose(user, current(), 'adds TransactionalId')
    expect(current().textContent).toBe('v3')
    expect(screen.getByRole('group', { name: 'Facts about Produce' }).textContent).toContain('request v1, response v0')
  })

  test('steps with its buttons and with arrow keys', async () => {
    const user = await renderApp('api/Produce/?v=9')
    await user.click(screen.getByRole('button', { name: 'Next version' }))
    expect(current().textContent).toBe('v10')
    act(() => current().focus())
    await user.keyboard('{ArrowLeft}{ArrowLeft}')
    expect(current().textContent).toBe('v8')
    await user.keyboard('{Home}')
    expect(current().textContent).toBe('v0')
  })

  test('marks what each version is, and takes the keys after its menu', async () => {
    const user = await renderApp('api/Produce/?v=9')
    await user.click(screen.getByRole('button', { name: 'Version: v9' }))
    const menu = within(await screen.findByRole('menu'))
    const version = (group: string, number: number) =>
      within(menu.getByRole('group', { name: group })).getByRole('menuitemradio', {
        name: new RegExp(`^v${number}\\b`),
      })
    expect(version('Flexible', 9).getAttribute('aria-checked')).toBe('true')
    expect(version('Not flexible', 8).getAttribute('aria-checked')).toBe('false')
    expect(version('Removed in Kafka 4.0', 0)).toBeDefined()
    await user.keyboard('{Escape}')
    await waitFor(() => expect(document.activeElement).toBe(current()))
    await user.keyboard('{ArrowRight}')
    await expect.poll(() => location.href).toMatch(/v=10/)
    await user.keyboard('{Home}')
    await expect.poll(() => location.href).toMatch(/v=0/)
    await user.keyboard('{End}')
    await expect.poll(() => location.href).toMatch(/v=13/)
  })

  test('opens the comparison from its note', async () => {
    const user = await renderApp('api/Produce/?v=13')
    await user.click(screen.getByRole('button', { name: 'adds TopicId, drops Name' }))
    await waitFor(() => expect(location.pathname).toMatch(/compare\/$/))
  })

  test('has nothing to compare for an API with one version', async () => {
    await renderApp('api/OffsetDelete/')
    expect(document.querySelector('.version-changes')?.textContent).toBe('Since Kafka 2.4')
  })
})
