/** A pasted frame that only lacks bytes. */
import { readFileSync } from 'node:fs'
import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { decodeAs, encodeFrame, hexEncode } from '../../../../codec/index.ts'
import { isOpenable } from '../../../features/share/open-exchange.ts'
import { find, findAll, inspector, renderApp, textOf } from '../../../testing/render-app.tsx'
import { copyOf } from '../../../viewer/copy/copy-forms.ts'
import { rowCopies } from '../../../viewer/copy/copy-row.ts'
import { partOfRow } from '../../../viewer/copy/frame-part.ts'

const read = (name: string) => readFileSync(`codec/testdata/truncated/${name}`, 'utf8')

const DELETE_GROUPS = encodeFrame({
  side: 'request',
  apiKey: 42,
  version: 2,
  header: { correlationId: 7, clientId: 'admin' },
  body: { groupsNames: ['billing', 'shipping', 'audit'] },
})

async function paste(text: string) {
  const user = await renderApp('?paste')
  fireEvent.change(screen.getByRole('textbox', { name: 'Bytes in any form' }), { target: { value: text } })
  await waitFor(() => expect(find('.verdict').getAttribute('aria-busy')).toBe('false'))
  return user
}

it.each([
  ['inside a value', read('cut-in-value.hex')],
  ['at a gap', read('commit-gap.txt')],
  ['before its last byte', hexEncode(DELETE_GROUPS.subarray(0, -1))],
  ['after its header', hexEncode(DELETE_GROUPS.subarray(0, 20))],
])('is headed Truncated if it ends %s', async (_, text) => {
  await paste(text)
  expect(textOf(find('.verdict p b'))).toBe('Truncated.')
  expect(document.body.textContent).not.toMatch(/malformed/i)
})

it('is headed Malformed if it has all its fields, and its size is too large', async () => {
  await paste(hexEncode(DELETE_GROUPS.with(3, DELETE_GROUPS.length)))
  expect(textOf(find('.verdict p b'))).toMatch(/^Malformed/)
})

it('shows the start of a value, and no editor for it', async () => {
  const user = await paste(read('cut-in-value.hex'))
  const row = findAll('.tree-row').at(-1)!
  expect(textOf(find('.row-name', row))).toBe('value')
  expect(textOf(row)).toContain('41 of 268 bytes: {"item":"lantern"')
  await user.click(row)
  expect(findAll('.tree [data-editor]')).toEqual([])
  await waitFor(() => expect(textOf(inspector())).toContain('41 bytes are all that the input has of this field.'))
})

it('copies no value and no JSON of an array that lacks its end', () => {
  const spec = { format: 'size+header+body', side: 'request' } as const
  const layout = decodeAs(DELETE_GROUPS.subarray(0, -7), spec)
  const [array, first] = [layout.row('body.GroupsNames'), layout.row('body.GroupsNames[0]')]
  expect(rowCopies(layout, array, false).map(({ name }) => name)).toEqual(['path', 'hex'])
  expect(() => copyOf('json', layout, partOfRow(layout, array), spec, '')).toThrow('no Kafka JSON')
  expect(copyOf('json', layout, partOfRow(layout, first), spec, '')).toBe('"billing"')
})

it('gets no size in the editor, because that is not known', () => {
  const spec = { format: 'header+body', side: 'request', apiKey: 42, version: 2 } as const
  expect(isOpenable({ bytes: DELETE_GROUPS.subarray(4), spec, formats: new Map() })).toBe(true)
  expect(isOpenable({ bytes: DELETE_GROUPS.subarray(4, -7), spec, formats: new Map() })).toBe(false)
})
