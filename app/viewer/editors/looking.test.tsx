/** Reading a frame, opening its values and pasting its own bytes back change no byte. */
import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { hexDecode, hexEncode, utf8Encode, type Value } from '../../../codec/index.ts'
import { selectionStore } from '../../document/selection.ts'
import {
  expectValue,
  find,
  grid,
  pane,
  renderApp,
  row,
  rowMenu,
  tree,
  shownExchange,
} from '../../testing/render-app.tsx'

const PRODUCE = 'api/Produce/?v=9&values=example'
const RECORD = 'body.TopicData[0].PartitionData[0].Records.batch[0].records[0]'
const TOPIC = 'body.TopicData[0].Name'
const VIEWS = ['Grid', 'Fields'] as const

const getDocument = (side: 'request' | 'response' = 'request') => shownExchange()[side]
const set = (path: string, value: Value) => act(() => getDocument().edit({ op: 'set', path, value }))

async function readBytes(side?: 'request' | 'response'): Promise<string> {
  await act(() => getDocument(side).flush())
  return hexEncode(getDocument(side).store.getState().bytes)
}

/** Selects a field, and leaves the focus in its view. */
async function select(user: UserEvent, path: string, view: (typeof VIEWS)[number] = 'Grid'): Promise<void> {
  await user.click(screen.getByRole('button', { name: view }))
  act(() => selectionStore.getState().select(getDocument().id, path, 'inspector'))
  act(() => find('.tree, .fields', pane('request')).focus())
}

function pressCopy(): DataTransfer {
  const clipboardData = new DataTransfer()
  fireEvent(document.activeElement!, new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }))
  return clipboardData
}

describe.each(VIEWS)('in the %s view', (view) => {
  test.each([TOPIC, 'body.TimeoutMs', 'body.TransactionalId', `${RECORD}.value`])(
    'the keys for reading leave %s and the version alone',
    async (path) => {
      const user = await renderApp(PRODUCE)
      const before = await readBytes()
      await select(user, path, view)
      const focused = document.activeElement
      await user.keyboard('  ,.')
      expect(document.activeElement).toBe(focused)
      expect(screen.getAllByText(/^Typing replaces the selected value/)).not.toEqual([])
      await user.keyboard('/')
      await waitFor(() => expect(document.activeElement?.id).toBe('search'))
      act(() => (focused as HTMLElement).focus())
      await user.keyboard('?')
      await screen.findByRole('dialog')
      expect(await readBytes()).toBe(before)
    },
  )

  test('a slash starts an edit of a value that begins with one, and an open editor takes every key', async () => {
    const user = await renderApp(PRODUCE)
    await set(TOPIC, '/10.0.0.1')
    await select(user, TOPIC, view)
    await user.keyboard('/a ,.?')
    expect(await readBytes()).toContain(hexEncode(utf8Encode('\u0007/a ,.?')))
  })

  test('Space toggles a boolean', async () => {
    const user = await renderApp('api/Metadata/?v=4')
    await select(user, 'body.AllowAutoTopicCreation', view)
    await user.keyboard(' ')
    expect(await readBytes()).toMatch(/01$/)
  })

  test.each<[string, Value]>([
    ['JSON', utf8Encode('{"a": 1,"b":[2]}')],
    ['two lines', utf8Encode('one\ntwo')],
    ['CR LF', utf8Encode('one\r\ntwo\r\n')],
    ['the start of JSON', utf8Encode('{')],
    ['invalid UTF-8', hexDecode('61ff0a62')!],
    ['no bytes', new Uint8Array(0)],
    ['null', null],
  ])('Enter opens and accepts a value of %s', async (_, value) => {
    const user = await renderApp(PRODUCE)
    await set(`${RECORD}.value`, value)
    const before = await readBytes()
    await select(user, `${RECORD}.value`, view)
    const focused = document.activeElement
    await user.keyboard('{Enter}')
    expect(document.activeElement?.tagName).toBe('TEXTAREA')
    await user.keyboard('{Enter}')
    expect(document.activeElement).toBe(focused)
    expect(await readBytes()).toBe(before)
  })
})

test('Space adds no absent field, and fills no null array', async () => {
  const user = await renderApp('api/Fetch/?v=12&values=example&side=response')
  const before = await readBytes('response')
  for (const name of ['CurrentLeader', 'AbortedTransactions']) {
    await user.click(find('.row-name', row('response', `body.Responses[0].Partitions[0].${name}`)))
    await user.keyboard(' ')
  }
  expect(await readBytes('response')).toBe(before)
})

test('a minus sign alone is refused only by Enter', async () => {
  const user = await renderApp(PRODUCE)
  const before = await readBytes()
  await select(user, 'body.TimeoutMs')
  await user.keyboard('-')
  expect(document.querySelector('.editor-message')).toBeNull()
  await user.keyboard('{Enter}')
  expect(find('.editor-message').textContent).toContain('not an integer')
  expect(await readBytes()).toBe(before)
})

test('the Enter that confirms a composition in Safari leaves the editor open', async () => {
  const user = await renderApp(PRODUCE)
  await select(user, TOPIC)
  await user.keyboard('注文')
  fireEvent.keyDown(document.activeElement!, { key: 'Enter', keyCode: 229 })
  await user.keyboard('一覧{Enter}')
  await expectValue('request', TOPIC, '"注文一覧"')
  expect(document.activeElement).toBe(tree('request'))
})

describe('what the page has copied', () => {
  const FETCH = 'api/Fetch/?v=12&values=example&tree=every'
  const PARTITION = 'body.Topics[0].Partitions[0]'

  beforeEach(() => {
    // A grid takes keys once it has a size.
    const measure = vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(new DOMRect(0, 0, 360, 36))
    return () => measure.mockRestore()
  })

  function copyFromGrid(): string {
    const clipboardData = new DataTransfer()
    grid('request').dispatchEvent(new ClipboardEvent('copy', { clipboardData }))
    return clipboardData.getData('text/plain')
  }

  async function focusGrid(user: UserEvent, path: string): Promise<void> {
    await select(user, path)
    act(() => grid('request').focus())
  }

  test.each(['body.Topics[0].Topic', 'header.clientId', 'body.Topics', PARTITION])(
    'changes nothing when it is pasted back on %s',
    async (path) => {
      const user = await renderApp(FETCH)
      const before = await readBytes()
      await focusGrid(user, path)
      await user.paste(copyFromGrid())
      await screen.findAllByText('The pasted bytes are already there')
      expect(await readBytes()).toBe(before)
    },
  )

  test('is written elsewhere, although it looks like a frame', async () => {
    const user = await renderApp(FETCH)
    const before = await readBytes()
    await focusGrid(user, PARTITION)
    const data = copyFromGrid()
    await set(`${PARTITION}.FetchOffset`, 77n)
    await focusGrid(user, `${PARTITION}.Partition`)
    await user.paste(data)
    await screen.findAllByText('33 bytes are written')
    expect(await readBytes()).toBe(before)
  })

  test.each<[string, Value, Value]>([
    ['null', null, utf8Encode('old')],
    ['the text null', utf8Encode('null'), null],
    ['binary over text', hexDecode('0000002a')!, utf8Encode('old')],
    ['digits over binary', utf8Encode('1001'), hexDecode('00ff')!],
    ['a last line break', utf8Encode('line\n'), utf8Encode('old')],
  ])('arrives unchanged in another field: %s', async (_, value, old) => {
    const user = await renderApp(PRODUCE)
    await set(`${RECORD}.value`, value)
    await set(`${RECORD}.key`, value)
    const wanted = await readBytes()
    await set(`${RECORD}.value`, old)
    await select(user, `${RECORD}.key`)
    const data = pressCopy()
    await select(user, `${RECORD}.value`)
    await user.paste(data)
    expect(await readBytes()).toBe(wanted)
    await set(`${RECORD}.value`, old)
    await user.keyboard('{Enter}')
    expect(document.activeElement!.matches('[data-editor]')).toBe(true)
    await user.paste(data)
    expect(await readBytes()).toBe(wanted)
  })

  test('is refused if it is a null, and the field cannot be one', async () => {
    const user = await renderApp(PRODUCE)
    const before = await readBytes()
    await select(user, 'body.TransactionalId')
    const data = pressCopy()
    await select(user, TOPIC)
    await user.paste(data)
    await screen.findAllByText(/^Nothing was pasted/)
    expect(await readBytes()).toBe(before)
  })

  test('is written to the grid as its bytes, although its digits look like hex', async () => {
    const user = await renderApp(FETCH)
    await set('body.MaxWaitMs', 1500)
    await select(user, 'body.MaxWaitMs')
    const data = pressCopy()
    await focusGrid(user, 'body.MinBytes')
    await user.paste(data)
    await screen.findAllByText('4 bytes are written')
    expect(await readBytes()).toContain('000005dc000005dc')
  })

  test.each<Value>([utf8Encode('line\n'), hexDecode('0000000a00120000000000010000')!, null])(
    'keeps the value %s when it is pasted back in the tree',
    async (value) => {
      const user = await renderApp(PRODUCE)
      await set(`${RECORD}.value`, value)
      const before = await readBytes()
      await rowMenu(user, 'request', `${RECORD}.value`, 'Copy value')
      await select(user, `${RECORD}.value`)
      await user.paste()
      await screen.findAllByText('The pasted bytes are already there')
      expect(await readBytes()).toBe(before)
    },
  )
})

test.each(VIEWS)('Ctrl+C copies the selected value in the %s view, so that Ctrl+V changes nothing', async (view) => {
  const user = await renderApp(PRODUCE)
  const before = await readBytes()
  await select(user, TOPIC, view)
  const data = pressCopy()
  expect(data.getData('text/plain')).toBe('orders')
  await user.paste(data)
  await screen.findAllByText('The pasted bytes are already there')
  expect(await readBytes()).toBe(before)
})

test('Ctrl+C on a masked value says that it copies nothing', async () => {
  const user = await renderApp('api/SaslAuthenticate/?v=2')
  await set('body.AuthBytes', utf8Encode('\0alice\0secret'))
  await select(user, 'body.AuthBytes.password')
  expect(pressCopy().getData('text/plain')).toBe('')
  await screen.findAllByText(/^Not copied/)
})

test('Ctrl+C on a list copies its elements, not their count', async () => {
  const user = await renderApp('api/ElectLeaders/?v=2&values=example&tree=compact')
  const path = 'body.TopicPartitions[0].Partitions'
  await set(path, [7, 8, 9])
  await select(user, path)
  expect(pressCopy().getData('text/plain')).toBe('[7, 8, 9]')
})
