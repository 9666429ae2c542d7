import { act, screen } from '@testing-library/react'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { selectionStore } from '../../document/selection.ts'
import { grid, inspector, pane, renderApp } from '../../testing/render-app.tsx'

const PRODUCE = 'api/Produce/?v=13&values=example'

beforeEach(() => {
  // A grid takes keys once it has a size.
  const measure = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 360, 36))
  return () => measure.mockRestore()
})

describe('the grid', () => {
  test('marks the first byte of each element', async () => {
    await renderApp(PRODUCE)
    const marks = [...grid('request').querySelectorAll<HTMLElement>('.run-start')]
    expect(marks.slice(-3).map((run) => `${run.dataset['label']} ${run.textContent}`)).toEqual([
      'Record[0] 72',
      'Record[1] 5c',
      'Record[2] 40',
    ])
  })

  test('has no controls until Find or Go to is opened', async () => {
    const user = await renderApp(PRODUCE)
    expect(pane('request').querySelector('.byte-grid :is(button, input)')).toBeNull()
    act(() => grid('request').focus())
    await user.keyboard('g')
    await user.type(screen.getByRole('textbox', { name: 'Go to offset' }), '16{Enter}')
    expect(selectionStore.getState().selected?.path).toBe('body.Acks')
    expect(pane('request').querySelector('.byte-grid :is(button, input)')).toBeNull()
  })

  test('says in the legend how it writes, while it has the focus', async () => {
    const user = await renderApp(PRODUCE)
    const status = (): string => inspector().querySelector('.legend-keys')!.textContent
    act(() => grid('request').focus())
    expect(status()).toMatch(/^Overwriting/)
    await user.keyboard('i')
    expect(status()).toMatch(/^Inserting/)
    act(() => grid('request').blur())
    expect(status()).toBe('? shortcuts')
  })
})
