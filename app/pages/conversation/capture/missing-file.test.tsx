import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderApp } from '../../../testing/render-app.tsx'

it('asks for a dropped folder, and not for its first file', async () => {
  await renderApp('?capture=broker-1%2Fcleaner-offset-checkpoint')
  expect((await screen.findByText(/to continue$/)).textContent).toBe('Open the folder broker-1 to continue')
})
