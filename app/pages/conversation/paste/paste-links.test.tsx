/** The ways to a paste and back: its shared link, the samples, and the search. */
import { act, screen, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { absoluteUrl } from '../../../routing/router.ts'
import { click, waitForElement } from '../../../testing/controls.ts'
import { expectBytes, openDecode, paste, READING } from '../../../testing/decode-page.ts'
import { expectTexts, expectToContain } from '../../../testing/expect-text.ts'
import { clickAndLoad, fillIn, find, findAll } from '../../../testing/render-app.tsx'

async function followSharedLink(): Promise<void> {
  await clickAndLoad(screen.getByRole('button', { name: 'Share' }))
  const { value } = await screen.findByRole<HTMLInputElement>('textbox', { name: 'Link' })
  await openDecode(value.replace(absoluteUrl('./'), ''))
}

it('guesses a record, edits it with its lengths, and shares it as a record', async () => {
  const user = await paste('34 00 f0e7f7dd5b 06 0e 746573744b6579 12 7465737456616c7565 00')
  await expectTexts('h1', 'Probably a record')
  await expectToContain('[data-path="records[0].offsetDelta"]', 'delta to the base offset')
  const key = find('.tree [data-path="records[0].key"]')
  await user.click(find('.row-name', key))
  await fillIn(user, await within(key).findByRole('textbox'), 'k')
  await expectBytes('[role=grid]', '28 00 f0e7f7dd5b 06 02 6b 12 7465737456616c7565 00')
  await followSharedLink()
  expect(location.href).toMatch(/format=reading%3Arecord/)
  await expectToContain('h1', /record/i)
})

it('links to a pair with a line for each frame, and with the selected field', async () => {
  const user = await paste(
    '00000019001200030000000500046d696e6500056d696e6504302e3100\n0000001300000005000002001200000004000000000000',
  )
  await click(user, '.tree [data-path="body.ErrorCode"] .row-name')
  await followSharedLink()
  await waitForElement('.pane.is-current .tree [data-path="body.ErrorCode"][aria-selected=true]')
  await expectTexts(READING, 'from hex on lines 1 and 2')
})

it('returns from each sample to the others with Back, and to the sample with Forward', async () => {
  const user = await openDecode()
  const listSamples = () => findAll('.paste-samples li > button')
  expect(listSamples()).toHaveLength(4)
  for (let i = 0; i < 4; i++) {
    await user.click(listSamples()[i]!)
    await expectTexts('.paste-change > button', 'Change')
    act(() => history.back())
    await expectTexts('h1', 'Decode Kafka bytes')
  }
  act(() => history.forward())
  await expectTexts(() => findAll('.record-row').slice(-1), /\{"/)
})
