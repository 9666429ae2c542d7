import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { readCourseProgress } from '../../features/course/progress.ts'
import { clickButton, press, waitForElement } from '../../testing/controls.ts'
import { CAUSES, DIAGNOSIS, VERDICT } from '../../testing/decode-page.ts'
import { expectNone, expectToContain } from '../../testing/expect-text.ts'
import { find, renderApp } from '../../testing/render-app.tsx'

const RESULT = '[role=status][aria-label=Result]'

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

test('an exercise keeps the causes for its last hint, and shares itself or the answer', async () => {
  const user = await renderApp('exercises/repair/')
  const pressButton = async (name: string) => press(user, await screen.findByRole('button', { name }), '{Enter}')
  const expectLink = (link: RegExp) =>
    waitFor(() => expect(within(find('[role=dialog]')).getByRole<HTMLInputElement>('textbox').value).toMatch(link))
  await screen.findByRole('grid', { name: 'Bytes of the request' })
  await expectNone(VERDICT)
  await pressButton('Share')
  await expectLink(/exercises\/repair\/$/)
  await user.keyboard('{Escape}')
  for (const name of ['Check', 'Show where']) await pressButton(name)
  await expectNone(DIAGNOSIS)
  await pressButton('Show the bytes')
  await waitForElement(CAUSES)
  for (const name of ['Apply fix', 'Check']) await pressButton(name)
  await expectToContain(RESULT, 'Correct.')
  await pressButton('Share')
  await expectLink(/#hex=000000180012/)
  await pressButton('Unsolved exercise')
  await expectLink(/exercises\/repair\/$/)
})

test('the tombstone is made as its task says', async () => {
  const user = await renderApp('exercises/tombstone/')
  await screen.findByText(/right-click the name “value”.*“Set to null”/)
  const names = await within(await waitForElement('[role=tree]')).findAllByText('value', {
    selector: '.row-name, .row-name *',
  })
  await user.pointer({ keys: '[MouseRight]', target: names[0]! })
  await user.click(await screen.findByRole('menuitem', { name: /Set to null/ }))
  await clickButton(user, 'Check')
  await expectToContain(RESULT, 'Correct.')
})
