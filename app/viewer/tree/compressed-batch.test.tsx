import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import {
  choose,
  find,
  hex,
  more,
  paths,
  renderApp,
  row,
  textOf,
  tree,
  unfold,
  valuesMenu,
} from '../../testing/render-app.tsx'

const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const compressed = () => row('request', `${BATCH}.compressedRecords`)
const inside = (path: string) => row('request', path)

/** A Produce request of two records, compressed by choosing so in the batch's row. */
async function openCompressed(codec: string) {
  const user = await renderApp('api/Produce/?v=9&values=example')
  await user.selectOptions(within(row('request', BATCH)).getByRole('combobox', { name: /^Compression of/ }), codec)
  await waitFor(() => expect(textOf(compressed())).toContain('on the wire, 138 uncompressed'))
  return user
}

test('records are added, duplicated and removed inside', async () => {
  const user = await openCompressed('gzip')
  await unfold(user, 'request', BATCH)
  await user.click(inside(`${BATCH}.records[1]`))
  await user.keyboard('{Control>}d{/Control}')
  await waitFor(() => expect(textOf(inside(`${BATCH}.records[2].value`))).toContain('teapot'))
  await waitFor(() => expect(inside(`${BATCH}.records[2]`).getAttribute('aria-selected')).toBe('true'))
  await waitFor(() => expect(textOf(row('request', `${BATCH}.recordCount`))).toContain('3'))
  await user.click(inside(`${BATCH}.records[0]`))
  await user.keyboard('{Delete}')
  await waitFor(() => expect(textOf(row('request', `${BATCH}.recordCount`))).toContain('2'))
  await waitFor(() => expect(textOf(inside(`${BATCH}.records[0].value`))).toContain('teapot'))
  await waitFor(() => expect(textOf(row('request', BATCH))).toContain('CRC matches'))
})

test('compression and magic are chosen by name, and the records go along', async () => {
  const user = await openCompressed('lz4')
  const plain = `${BATCH}.records[0].value`
  await unfold(user, 'request', BATCH)
  await user.click(row('request', `${BATCH}.attributes`))
  await user.selectOptions(
    within(row('request', `${BATCH}.attributes`)).getByRole('combobox', { name: 'Compression' }),
    'none',
  )
  await waitFor(() => expect(textOf(row('request', plain))).toContain('kettle'))
  await unfold(user, 'request', `${BATCH}.records[0].headerCount`)
  await user.click(row('request', `${BATCH}.records[0].headers[0]`))
  await user.keyboard('{Delete}')
  await user.click(row('request', `${BATCH}.magic`))
  await user.selectOptions(within(row('request', `${BATCH}.magic`)).getByRole('combobox'), '1')
  const message = 'body.TopicData[0].PartitionData[0].Records.message'
  await waitFor(() => expect(textOf(row('request', `${message}[0].value`))).toContain('kettle'))
  await unfold(user, 'request', `${message}[1]`)
  await waitFor(() => expect(textOf(row('request', `${message}[1].value`))).toContain('teapot'))
  await waitFor(() => expect(textOf(row('request', `${message}[1].crc`))).toContain('matches'))
})

test('decompressed records fold by key, and go with their batch', async () => {
  const user = await openCompressed('snappy')
  await more(user, 'Every field')
  await user.keyboard('{Escape}')
  await user.click(find('.row-name', compressed()))
  act(() => tree('request').focus())
  await user.keyboard('{Enter}')
  await waitFor(() => expect(paths('request')).not.toContain(`${BATCH}.records[0]`))
  await user.keyboard('{Enter}')
  await user.click(await waitFor(() => inside(`${BATCH}.records[0]`)))
  await screen.findByText('Decompressed bytes')
  await choose(user, valuesMenu(), 'Reset my edits')
  await waitFor(() => expect(paths('request')).not.toContain(`${BATCH}.compressedRecords`))
  expect(screen.queryByText('Decompressed bytes')).toBeNull()
})

const isDecompressedShown = (): boolean => screen.queryByRole('grid', { name: /decompressed$/ }) !== null

test('choosing a codec shows the compressed bytes, and a click on a record the decompressed ones', async () => {
  const user = await renderApp('api/Produce/?v=9&values=example')
  const plain = hex('request')
  const codecs = within(row('request', BATCH)).getByRole('combobox', { name: /^Compression of/ })
  for (const codec of ['gzip', 'lz4']) {
    await user.click(inside(`${BATCH}.records[0]`))
    expect(isDecompressedShown()).toBe(codec === 'lz4')
    await user.selectOptions(codecs, codec)
    await waitFor(() =>
      expect(textOf(compressed())).toMatch(new RegExp(`${codec} ?\\d+ bytes ?on the wire, 138 uncompressed`)),
    )
    expect(isDecompressedShown()).toBe(false)
  }
  await user.keyboard('{Control>}zz{/Control}')
  await waitFor(() => expect(hex('request')).toBe(plain))
  await user.keyboard('{Control>}y{/Control}')
  await waitFor(() => expect(textOf(compressed())).toContain('138 uncompressed'))
  expect(isDecompressedShown()).toBe(false)
  await user.click(inside(`${BATCH}.records[0]`))
  expect(isDecompressedShown()).toBe(true)
  expect(find('.grid-box').firstElementChild!.textContent).toBe('Decompressed bytes')
})
