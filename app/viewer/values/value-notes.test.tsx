/** What the paste page says and offers for bytes that are no frame. */
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { hexEncode, utf8Encode } from '../../../codec/index.ts'
import { addFiles, borrow, chooseSchema, removeFiles } from '../../features/schemas/schema-library.ts'
import { shownPaste, renderApp } from '../../testing/render-app.tsx'

const expectVerdict = (text: string): Promise<void> =>
  waitFor(() => expect(screen.getByRole('group', { name: 'Verdict' }).textContent).toContain(text))
function chosenFormat(): string {
  const change = screen.getByRole('button', { name: 'Change' })
  if (change.getAttribute('aria-expanded') === 'false') act(() => change.click())
  return screen.getByRole<HTMLSelectElement>('combobox', { name: 'Decode as' }).value
}

it('offers to decode unrecognised bytes as a key or value', async () => {
  const user = await renderApp('?paste#hex=0c706965722d37b82180a0d5edee660216737072696e672074696465')
  await expectVerdict('Not recognised')
  expect(document.querySelector<HTMLElement>('.verdict-short')?.dataset['text']).toBe('Unknown')
  expect(chosenFormat()).toBe('reading:unrecognised')
  await user.click(screen.getByRole('button', { name: 'Decode as key or value' }))
  expect(chosenFormat()).toBe('reading:record-value')
})

it('does not call a damaged value well-formed', async () => {
  await renderApp('?paste#hex=00000000150c706965722d37efbfbd21')
  await expectVerdict('A conversion to text destroyed bytes')
  expect(screen.queryByRole('button', { name: /schema$/ })).toBeNull()
})

it('encodes Kafka JSON', async () => {
  const json = '{"clientSoftwareName":"shop","clientSoftwareVersion":"1"}'
  const user = await renderApp(`?paste#hex=${hexEncode(utf8Encode(json))}`)
  await user.click(await screen.findByRole('button', { name: 'Encode as frame' }))
  expect(await screen.findByRole('grid', { name: /ApiVersions v4 request/ })).toBeDefined()
})

it('fixes a missing size, and notes a skipped newline', async () => {
  const user = await renderApp('?paste#hex=0012000000000001000568656c6c6f0a')
  await expectVerdict('Size missing')
  expect(screen.getByText(/A newline \(1 byte\) follows/)).toBeDefined()
  await user.click(screen.getByRole('button', { name: 'Apply fix' }))
  await expectVerdict('Well-formed')
})

it('names a wrong correlation id beside another mistake', async () => {
  await renderApp('?paste#hex=000000140003000400000002000570726f6265ffffffff0000000006000000000000')
  await expectVerdict('The correlation id does not match either')
})

const FIELDS = [
  { name: 'name', type: 'string' },
  { name: 'level', type: 'double' },
]
const TIDE = { name: 'tide.avsc', text: JSON.stringify({ type: 'record', name: 'Tide', fields: FIELDS }) }
const PROTOBUF_VALUE = '000000001602020a07736f7574682d351096011a0e6e6f7274682d776573742d313233'

it('does not blame a value on a remembered schema, unless that is chosen', async () => {
  onTestFinished(() => removeFiles([TIDE.name]))
  await addFiles([TIDE])
  await renderApp(`?paste#hex=${PROTOBUF_VALUE}`)
  const note = await screen.findByRole('group', { name: 'Missing schema' })
  expect(note.textContent).toContain('No schema for id 22. None of your schemas fits.')
  await act(() => chooseSchema('id:22', { file: TIDE.name }))
  await expectVerdict('does not fit its schema')
})

it('says where a schema fails that was added for the value, but does not blame the next paste on it', async () => {
  onTestFinished(() => removeFiles([TIDE.name]))
  await renderApp(`?paste#hex=${PROTOBUF_VALUE}`)
  await screen.findByRole('group', { name: 'Missing schema' })
  await act(() => addFiles([TIDE]))
  await expectVerdict('does not fit its schema')
  act(() => shownPaste().change({ input: PROTOBUF_VALUE.replace('16', '17') }))
  await waitFor(() => expect(document.body.textContent).toContain('No schema for id 23. None of your schemas fits.'))
  act(() => shownPaste().change({ input: PROTOBUF_VALUE }))
  await expectVerdict('does not fit its schema')
})

it('reports a remembered schema that reads most of a value, and any that came with it', async () => {
  onTestFinished(() => removeFiles([TIDE.name]))
  await addFiles([TIDE])
  await renderApp('?paste#hex=00000000150c706965722d370102')
  await expectVerdict('does not fit its schema')
  await borrow({ files: [TIDE], bindings: [], origin: 'CLI' })
  await renderApp(`?paste#hex=${PROTOBUF_VALUE}`)
  await expectVerdict('does not fit its schema')
})
