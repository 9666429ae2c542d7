import { beforeEach, describe, expect, it, vi } from 'vitest'
import { encodeFrame, getMessage, sampleValue } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { selectionStore } from '../../document/selection.ts'
import { ALL_OPEN } from './expansion.ts'
import { flattenLayout } from './flatten.ts'
import { TreeCommands } from './tree-commands.ts'
import { treeKey } from './tree-keys.ts'

const OFFSET_DELETE = 47
const PRODUCE = 0

/** A tree without a page: what it draws is computed again before each command. */
function treeOf(apiKey: number, version: number) {
  const schema = getMessage(apiKey === PRODUCE ? 'ProduceRequest' : 'OffsetDeleteRequest')
  const body = sampleValue(schema, version, 'smallest')
  const bytes = encodeFrame({ side: 'request', apiKey, version, body })
  const spec = { format: 'size+header+body', side: 'request', apiKey, version } as const
  const document = createByteDocument({ id: 'request', bytes, spec })
  const commands = new TreeCommands({ document, title: 'Request' })
  const state = { expansion: ALL_OPEN, pointed: null as string | null, tags: null as string | null }
  const layout = () => document.store.getState().layout
  const draw = () => {
    const flat = flattenLayout(layout(), { expansion: state.expansion })
    commands.setView({
      flat,
      active: 0,
      element: null,
      changeExpansion: (change) => (state.expansion = change(state.expansion)),
      point: (key) => (state.pointed = key),
      wrong: [],
      openPopup: (popup) => (state.tags = popup?.kind === 'tags' ? popup.key : null),
      scrollTo: () => undefined,
    })
    return flat
  }
  const entry = (path: string) => {
    const flat = draw()
    return flat.entryOf(layout().row(path))
  }
  const value = (path: string) => layout().value(layout().row(path))
  const press = (key: string, path: string, held: Partial<Record<'altKey' | 'ctrlKey', boolean>> = {}) => {
    const at = entry(path)
    const preventDefault = vi.fn()
    const keys = { key, altKey: false, ctrlKey: false, metaKey: false, ...held }
    const event = { ...keys, nativeEvent: keys, preventDefault }
    treeKey(event as never, draw(), at, commands, { text: '', time: -Infinity, entry: -1 })
    return preventDefault.mock.calls.length > 0
  }
  return { commands, state, entry, value, press, draw, layout, document }
}

const selected = () => selectionStore.getState().selected?.path
beforeEach(() => {
  for (const name of ['requestAnimationFrame', 'addEventListener', 'removeEventListener']) vi.stubGlobal(name, () => 0)
  selectionStore.getState().clear()
})

describe('the commands of a tree', () => {
  it('add, duplicate, move and remove elements, and select what came of it', async () => {
    const { commands, entry, value } = treeOf(OFFSET_DELETE, 0)
    await commands.add(entry('body.Topics'))
    expect([value('body.Topics'), selected()]).toEqual([2, 'body.Topics[1].Name'])
    await commands.set('body.Topics[0].Name', 'first')
    await commands.duplicate(entry('body.Topics[0]'))
    expect([value('body.Topics'), value('body.Topics[1].Name'), selected()]).toEqual([3, 'first-2', 'body.Topics[1]'])
    entry('body')
    await commands.move(entry('body.Topics[1]'), 1)
    expect([value('body.Topics[2].Name'), selected()]).toEqual(['first-2', 'body.Topics[2]'])
    await commands.remove(entry('body.Topics[2]'))
    expect([value('body.Topics'), selected()]).toEqual([2, 'body.Topics[1]'])
  })

  it('select the list when its last element goes', async () => {
    const { commands, entry, value } = treeOf(OFFSET_DELETE, 0)
    await commands.remove(entry('body.Topics[0].Partitions[0]'))
    expect([value('body.Topics[0].Partitions'), selected()]).toEqual([0, 'body.Topics[0].Partitions'])
  })

  it('make a nullable field null and bring it back empty', async () => {
    const { commands, entry, value } = treeOf(OFFSET_DELETE, 0)
    await commands.remove(entry('header.clientId'))
    expect(value('header.clientId')).toBeNull()
    await commands.setNull(entry('header.clientId'), false)
    expect(value('header.clientId')).toBe('')
  })

  it('bring null records back as a batch of one record, and add records and their headers', async () => {
    const { commands, entry, value, draw } = treeOf(PRODUCE, 9)
    const records = 'body.TopicData[0].PartitionData[0].Records'
    await commands.setNull(entry(records), true)
    expect(value(records)).toBeNull()
    await commands.setNull(entry(records), false)
    expect(value(`${records}.batch[0].recordCount`)).toBe(1)
    await commands.add(entry(`${records}.batch[0]`))
    expect(selected()).toBe(`${records}.batch[0].records[1].key`)
    draw()
    await commands.add(entry(`${records}.batch[0].records[0].headerCount`))
    expect(value(`${records}.batch[0].records[0].headers[0].key`)).toBe('')
    await commands.add(entry(records))
    expect(value(`${records}.batch[1].recordCount`)).toBe(1)
  })

  it('open the form for tagged fields, and go from one editor to the next', () => {
    const { commands, entry, state } = treeOf(PRODUCE, 9)
    commands.activate(entry('body._tags'))
    expect(state.tags).toBe('body._tags')
    expect(commands.editNext('body.Acks', 1)).toBe('body.TimeoutMs')
    expect(selected()).toBe('body.TimeoutMs')
    expect(commands.editNext('header.correlationId', -1)).toBeUndefined()
  })
})

describe('the keyboard of a tree', () => {
  it('goes up and down, to the parent and into children', () => {
    const { press } = treeOf(OFFSET_DELETE, 0)
    press('ArrowDown', 'body.GroupId')
    expect(selected()).toBe('body.Topics')
    press('ArrowRight', 'body.Topics')
    expect(selected()).toBe('body.Topics.length')
    press('ArrowLeft', 'body.Topics.length')
    expect(selected()).toBe('body.Topics')
  })

  it('closes and opens, and opens all beside', () => {
    const { press, entry, draw } = treeOf(OFFSET_DELETE, 0)
    press('ArrowLeft', 'header')
    press('ArrowLeft', 'body')
    expect(draw().expanded(entry('header'))).toBe(false)
    press('*', 'header')
    expect([draw().expanded(entry('header')), draw().expanded(entry('body'))]).toEqual([true, true])
  })

  it('finds a row by its first letters', () => {
    const { press } = treeOf(OFFSET_DELETE, 0)
    expect(press('t', 'body')).toBe(true)
    expect(selected()).toBe('body.Topics')
    expect(press('z', 'body')).toBe(false)
  })

  it('duplicates, moves and removes', async () => {
    const { press, value, document } = treeOf(OFFSET_DELETE, 0)
    press('d', 'body.Topics[0]', { ctrlKey: true })
    await expect.poll(() => value('body.Topics')).toBe(2)
    await document.edit({ op: 'set', path: 'body.Topics[0].Name', value: 'first' })
    press('ArrowDown', 'body.Topics[0]', { altKey: true })
    await expect.poll(() => value('body.Topics[1].Name')).toBe('first')
    press('Delete', 'body.Topics[1]')
    await expect.poll(() => value('body.Topics')).toBe(1)
  })

  it('leaves the keys of the page to the page', () => {
    const { press } = treeOf(OFFSET_DELETE, 0)
    for (const key of ['[', ']', ',', '.', '/', '?', 'Tab']) expect(press(key, 'body'), key).toBe(false)
    expect(press('z', 'body', { ctrlKey: true })).toBe(false)
  })
})
