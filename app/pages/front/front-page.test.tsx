import { act, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { listApis } from '../../../codec/index.ts'
import { renderApp } from '../../testing/render-app.tsx'

const link = (name: string): HTMLElement | undefined =>
  [...document.querySelectorAll<HTMLElement>(`main a[href^="api/${name}/"]`)].findLast(({ textContent }) =>
    textContent.includes(name),
  )

test('the front page lists every API, also after Back', async () => {
  const user = await renderApp('')
  await waitFor(() => expect(listApis().filter(({ name }) => !link(name))).toEqual([]))
  await user.click(link('OffsetDelete')!)
  await screen.findByText('OffsetDelete', { selector: 'h1' })
  act(() => history.back())
  await screen.findByText('Good places to begin')
  expect(link('OffsetDelete')).toBeDefined()
})
