/** A format that is chosen after typing. */
import { waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { fillIn, renderApp, row } from '../../testing/render-app.tsx'

test.each([
  ['0x0 0x1, 0xca 0xfe', 'AAHK/g=='],
  ['0xcafe', btoa('0xcafe')],
  ['ca fe', btoa('ca fe')],
])('choosing hex after typing %j as text leaves the bytes %s', async (typed, base64) => {
  const user = await renderApp('api/Produce/?values=example')
  const key = row('request', 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0].key')
  await user.click(key)
  await fillIn(user, within(key).getByRole('textbox'), typed)
  for (const form of ['hex', 'base64'])
    await user.selectOptions(within(key).getByRole('combobox', { name: 'Format' }), form)
  await waitFor(() => expect(within(key).getByRole<HTMLTextAreaElement>('textbox').value).toBe(base64))
})
