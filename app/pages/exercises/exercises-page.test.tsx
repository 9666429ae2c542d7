import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { readCourseProgress } from '../../features/course/progress.ts'
import { renderApp } from '../../testing/render-app.tsx'

test('the slot of a gap takes the typing', async () => {
  const user = await renderApp('exercises/compact-string/')
  const figure = await screen.findByRole('figure', { name: 'The place of the missing bytes' })
  await user.type(within(figure).getByRole('textbox'), '05 66656564{Enter}')
  expect(await screen.findByText('Correct.')).toBeDefined()
})

test('the last unit lists only the track, folds its solution, and is done by Finish', async () => {
  const user = await renderApp('exercises/broker-client/')
  const finish = await screen.findByRole('link', { name: 'Finish' })
  expect(screen.getByRole('navigation', { name: 'Pages of this section' }).textContent).toMatch(
    /^ExercisesWrite a broker1\. Correlation id.*13\. InitProducerIdA real client$/,
  )
  expect(document.querySelector('details:not([open]) pre')?.textContent).toContain('createServer')
  expect(readCourseProgress().units.at(-1)?.isDone).toBe(false)
  await user.click(finish)
  expect(readCourseProgress().units.at(-1)?.isDone).toBe(true)
})
