import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import {
  editAndReport,
  encodeFrame,
  getApi,
  getMessage,
  hexEncode,
  sampleValue,
  type Edit,
  type Side,
} from '../../../codec/index.ts'
import { KEYSTROKE_PAUSE_MS } from '../../document/history.ts'
import { createExchange, type EditorExchange } from './exchange.ts'
import { findNotice } from './notice.ts'

const OFFSET_DELETE = 47
const PRODUCE = 0
const open = (apiKey: number, version: number, splice?: typeof editAndReport) =>
  createExchange(getApi(apiKey)!, version, splice && { editAndReport: splice })
const set = (path: string, value: string | number | bigint): Edit => ({ op: 'set', path, value })
const now = (exchange: EditorExchange, side: Side = 'request') => exchange[side].store.getState()
const valueAt = (exchange: EditorExchange, path: string) => {
  const { layout } = now(exchange)
  return layout.value(layout.row(path))
}

describe('an exchange', () => {
  beforeEach(() => vi.useFakeTimers())
  afterEach(() => vi.useRealTimers())

  test('opens the smallest instance on both sides and brings a version into range', () => {
    expect(open(OFFSET_DELETE, 99).version()).toBe(getApi(OFFSET_DELETE)!.versions.hi)
    const exchange = open(OFFSET_DELETE, 0)
    expect(exchange.version()).toBe(0)
    expect(now(exchange).bytes.length).toBe(30)
    expect(now(exchange, 'response').bytes.length).toBe(30)
    expect(exchange.isEdited('request')).toBe(false)
    expect(exchange.history.store.getState().canUndo).toBe(false)
  })

  test('an edit changes its field, the lengths around it and nothing else', async () => {
    const exchange = open(OFFSET_DELETE, 0)
    const response = now(exchange, 'response')
    await exchange.request.edit(set('body.GroupId', 'ab'))
    const request = now(exchange)
    expect(request.layout.value(request.layout.row('body.GroupId'))).toBe('ab')
    expect(request.changed).toEqual([
      { start: 0, end: 4 },
      { start: 14, end: 18 },
    ])
    expect(request.was).toEqual({ path: 'body.GroupId', text: '""' })
    expect(exchange.isEdited('request')).toBe(true)
    expect(now(exchange, 'response')).toBe(response)
    vi.runAllTimers()
    expect(now(exchange)).toBe(request)
  })

  test.each<[string, (exchange: EditorExchange) => void]>([
    ['version', (exchange) => exchange.stepVersion(1)],
    ['set of values', (exchange) => exchange.fill('request', 'smallest')],
  ])('another %s clears the marks and sets none, nor do its undo and redo', async (_, change) => {
    const exchange = open(PRODUCE, 9)
    await exchange.request.edit(set('body.TimeoutMs', 5))
    for (const step of [() => change(exchange), exchange.history.undo, exchange.history.redo]) {
      step()
      expect(now(exchange)).toMatchObject({ changed: [], was: null })
    }
  })

  test('the marks of a frame outlast a change of the other one', async () => {
    const exchange = open(PRODUCE, 9)
    await exchange.request.edit(set('body.TimeoutMs', 5))
    const request = now(exchange)
    exchange.fill('response', 'example')
    await exchange.response.edit(set('body.ThrottleTimeMs', 5))
    expect(now(exchange)).toBe(request)
  })

  test('a value that does not fit is a refusal and does not change the bytes', async () => {
    const exchange = open(OFFSET_DELETE, 0)
    const { bytes } = now(exchange)
    await exchange.request.edit(set('header.correlationId', 2 ** 40))
    expect(now(exchange).bytes).toBe(bytes)
    expect(now(exchange).refusal?.path).toBe('header.correlationId')
    expect(exchange.history.store.getState().canUndo).toBe(false)
    exchange.request.settle()
    expect(now(exchange).refusal).toBeNull()
  })

  test('values set on one path are one undo step until a pause, another path or the end of the field', async () => {
    const exchange = open(OFFSET_DELETE, 0)
    const { request, history } = exchange
    const group = () => valueAt(exchange, 'body.GroupId')
    await request.edit(set('body.GroupId', 'a'))
    await request.edit(set('body.GroupId', 'ab'))
    vi.advanceTimersByTime(KEYSTROKE_PAUSE_MS)
    await request.edit(set('body.GroupId', 'abc'))
    request.settle()
    await request.edit(set('body.GroupId', 'abcd'))
    history.undo()
    expect(group()).toBe('abc')
    history.undo()
    expect(group()).toBe('ab')
    history.undo()
    expect(group()).toBe('')
    expect(history.store.getState().canUndo).toBe(false)
    history.redo()
    expect(group()).toBe('ab')
  })

  test('a typed default, which removes its tagged field on leaving, is one step with the keys before it', async () => {
    const { response, history } = open(18, 3)
    const path = 'body.FinalizedFeaturesEpoch'
    const without = response.source().bytes
    await response.edit(set(path, 7n))
    response.settle()
    const { bytes } = response.source()
    await response.type(path, -12n)
    await response.type(path, -1n)
    vi.advanceTimersByTime(KEYSTROKE_PAUSE_MS)
    response.settle()
    await response.flush()
    expect(response.source().bytes).toEqual(without)
    history.undo()
    expect(response.source().bytes).toEqual(bytes)
    expect(bytes).not.toEqual(without)
  })

  test('typing something and deleting it again leaves no step behind, not even of the other side', async () => {
    const exchange = open(OFFSET_DELETE, 0)
    const { request, response, history } = exchange
    await response.edit(set('body.ErrorCode', 3))
    await request.edit(set('body.GroupId', 'a'))
    await request.edit(set('body.GroupId', ''))
    await request.edit(set('body.GroupId', 'b'))
    history.undo()
    expect(exchange.isEdited('response')).toBe(true)
    history.undo()
    expect(exchange.isEdited('response')).toBe(false)
    expect(history.store.getState().canUndo).toBe(false)
  })

  test('edits that overtake each other end with the last one', async () => {
    let delay = 50
    const exchange = open(OFFSET_DELETE, 0, async (layout, edit) => {
      await new Promise((resolve) => setTimeout(resolve, (delay -= 10)))
      return editAndReport(layout, edit)
    })
    const edits = ['a', 'ab', 'abc', 'abcd'].map((text) => exchange.request.edit(set('body.GroupId', text)))
    await vi.runAllTimersAsync()
    await Promise.all(edits)
    expect(valueAt(exchange, 'body.GroupId')).toBe('abcd')
  })

  test('an edit under way is dropped when its bytes are replaced', async () => {
    const exchange = open(OFFSET_DELETE, 0, async (layout, edit) => {
      await new Promise((resolve) => setTimeout(resolve, 10))
      return editAndReport(layout, edit)
    })
    const edit = exchange.request.edit(set('body.GroupId', 'late'))
    const bytes = Uint8Array.of(0, 0, 0, 9, 0, 0, 0, 8, 1)
    exchange.request.replace({ bytes })
    await vi.runAllTimersAsync()
    await edit
    expect(now(exchange).bytes).toBe(bytes)
  })

  test('another version keeps what was edited, header included, and undo goes back to the old one', async () => {
    const exchange = open(PRODUCE, 8)
    await exchange.request.edit(set('body.TopicData[0].Name', 'orders'))
    await exchange.request.edit(set('header.clientId', 'me'))
    exchange.setVersion(9)
    expect(valueAt(exchange, 'body.TopicData[0].Name')).toBe('orders')
    expect(valueAt(exchange, 'header.clientId')).toBe('me')
    expect(valueAt(exchange, 'header.apiVersion')).toBe(9)
    expect(now(exchange).layout.problems).toEqual([])
    expect(exchange.isEdited('response')).toBe(false)
    exchange.history.undo()
    expect(exchange.version()).toBe(8)
  })

  test('steps that follow each other quickly add up, and keep what was edited', async () => {
    const exchange = open(PRODUCE, 5)
    await exchange.request.edit(set('body.TopicData[0].Name', 'orders'))
    exchange.stepVersion(1)
    exchange.stepVersion(1)
    exchange.stepVersion(1)
    expect(exchange.version()).toBe(8)
    expect(valueAt(exchange, 'body.TopicData[0].Name')).toBe('orders')
  })

  test('bytes that do not decode stay, at their version', () => {
    const exchange = open(PRODUCE, 8)
    exchange.request.replace({ bytes: Uint8Array.of(0, 0, 0, 9, 0, 0, 0, 8, 1) })
    exchange.setVersion(9)
    expect(exchange.version()).toBe(8)
    expect(hexEncode(now(exchange).bytes)).toBe('000000090000000801')
  })

  test('presets fill one side, keep its header, and reset takes everything back', async () => {
    vi.useRealTimers()
    const exchange = open(PRODUCE, 9)
    await exchange.request.edit(set('header.correlationId', 77))
    exchange.fill('request', 'populated')
    expect(now(exchange).bytes.length).toBeGreaterThan(100)
    expect(valueAt(exchange, 'header.correlationId')).toBe(77)
    exchange.reset()
    expect(exchange.isEdited('request')).toBe(false)
    exchange.fill('request', 'defaults')
    const body = sampleValue(getMessage('ProduceRequest'), 9, 'defaults')
    expect(now(exchange).bytes).toEqual(encodeFrame({ side: 'request', apiKey: PRODUCE, version: 9, body }))
  })
})

test('an unedited response stays the example when the edited request changes version', async () => {
  const exchange = createExchange(getApi('Produce')!, 12, { filling: 'example' })
  await exchange.request.edit({ op: 'set', path: 'header.clientId', value: 'mine' })
  exchange.setVersion(13)
  expect([exchange.isEdited('request'), exchange.isEdited('response')]).toEqual([true, false])
})

test('undo and redo bring back the filling with the edits', async () => {
  const exchange = createExchange(getApi('Produce')!, 9, { filling: 'example' })
  await exchange.request.edit(set('header.clientId', 'mine'))
  exchange.fillBoth('smallest')
  exchange.history.undo()
  expect([exchange.store.getState().filling, valueAt(exchange, 'header.clientId')]).toEqual(['example', 'mine'])
  exchange.history.redo()
  expect([exchange.store.getState().filling, exchange.isEdited('request')]).toEqual(['smallest', false])
  exchange.history.undo()
  exchange.reset()
  expect(valueAt(exchange, 'header.clientId')).toBe('shop-1')
})

describe('changing the version and changing back', () => {
  test('keeps an edit that the other version cannot carry, and names the field', async () => {
    const exchange = createExchange(getApi('Produce')!, 9, { filling: 'example' })
    await exchange.request.edit(set('body.TopicData[0].Name', 'letters'))
    exchange.setVersion(13)
    expect(valueAt(exchange, 'body.TopicData[0].TopicId')).not.toBe('vC5xQ0gMTWGnWl1KsLr4Wg')
    expect(findNotice(exchange)).toContain('The v13 request cannot carry Name.')
    await exchange.request.edit(set('body.Acks', 1))
    exchange.setVersion(9)
    expect([valueAt(exchange, 'body.TopicData[0].Name'), valueAt(exchange, 'body.Acks')]).toEqual(['letters', 1])
    expect(findNotice(exchange)).toBeNull()
  })

  test('forgets the hidden values after a reset', async () => {
    const exchange = open(PRODUCE, 9)
    await exchange.request.edit(set('body.TopicData[0].Name', 'letters'))
    exchange.setVersion(13)
    exchange.reset()
    exchange.setVersion(9)
    expect(exchange.isEdited('request')).toBe(false)
  })
})
