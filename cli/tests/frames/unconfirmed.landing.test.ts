/** A broker that answers a Produce request with acks=0 by closing has refused it. */
import { expect, it } from 'vitest'
import { ConversationWriter, parseFilter, utf8Decode } from '../../../codec/index.ts'
import { Scene, toCapture } from '../../../codec/testdata/scene.ts'
import { type Link, produce, ten, times } from '../../../codec/testdata/scene-steps.ts'
import { runWith } from '../../testing/fake-io.ts'

function sceneOf(count: number, end: (link: Link) => void): Scene {
  const scene = new Scene()
  const link = scene.connect()
  for (const i of times(count)) link.send(i, 'Produce v9', produce(ten, 0))
  end(link)
  return scene
}

it.each<[string, number, (link: Link) => void]>([
  ['the broker closes', 1, (link) => link.close(600, 'broker')],
  ['the client closes', 0, (link) => link.close(600, 'client')],
  ['the broker closes much later', 0, (link) => link.close(600_000, 'broker')],
  ['the connection stays open', 0, () => undefined],
  [
    'a later request has got a response',
    0,
    (link) => {
      link.call(550, 'Metadata v12')
      link.close(600, 'broker')
    },
  ],
])('when %s, %i has failed', async (_, failed, end) => {
  for (const count of [1, 3, 500]) {
    const capture = toCapture(sceneOf(count, end))
    for (const isFile of [true, false]) {
      const countLines = async (...args: string[]): Promise<number> =>
        (await runWith([...args, 'a.pcap'], capture, { isFile: () => isFile })).out.split('\n').length - 1
      expect(await countLines('frames', '--filter', 'is:failed')).toBe(failed)
      expect(await countLines('frames', '--filter', 'is:failed', '-f', 'jsonl')).toBe(failed)
      expect(await countLines('frames', '--filter', 'Produce -is:failed')).toBe(count - failed)
      expect(await countLines('records', '--filter', 'is:failed')).toBe(10 * failed)
    }
  }
})

it('holds it back only for a filter on failures, for less than a second of live input, and says what that has missed', () => {
  const { list, frames } = sceneOf(1, (link) => link.close(2000, 'broker'))
  const start = (filter: string): ConversationWriter => {
    const writer = new ConversationWriter(list, { filter: parseFilter(filter) })
    writer.take(0, frames[0]!, [])
    return writer
  }
  expect(utf8Decode(start('Produce').output())).toContain('acks=0')
  const writer = start('-is:failed')
  writer.wait(500)
  expect(writer.output()).toHaveLength(0)
  writer.wait(500)
  expect(utf8Decode(writer.output())).toContain('acks=0')
  writer.close(list.connections[0]!)
  expect(list.caveats).toEqual({ 'late-close': 1 })
})
