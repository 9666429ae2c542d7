/** A broker that leaves the ISR is a slow follower only for the writes to other brokers. */
import { describe, expect, it } from 'vitest'
import { Scene } from '../../../testdata/scene.ts'
import { ALL_TOPICS, metadata, produce, produced, ten, times } from '../../../testdata/scene-steps.ts'

const withIsr = (isrNodes: number[]) => ({
  ...metadata(1),
  topics: [{ name: 'a', partitions: [{ leaderId: isrNodes[0]!, replicaNodes: [1, 2], isrNodes }] }],
})

describe.each([1, 3, 500])('after the late writes of %i clients', (count) => {
  it.each([
    ['their leader', [1], [2], false],
    ['its follower', [1], [1], true],
    ['one of their two leaders', [1, 2], [2], true],
  ])('%s leaves the ISR', { tags: 'landing' }, (_, leaders, isr, isFollowerBlamed) => {
    const scene = new Scene()
    const observer = scene.connect('observer', 2)
    observer.call(0, 'Metadata v9', ALL_TOPICS, withIsr([1, 2]))
    const links = times(count).flatMap((i) => leaders.map((broker) => scene.connect(`shop-${i}`, broker)))
    for (const link of links) link.call(100, 'ApiVersions v0')
    const pending = links.map((link) => link.send(1000, 'Produce v9', produce(ten)))
    for (const [i, respond] of pending.entries()) respond(11_000, produced(10 * i))
    observer.call(12_000, 'Metadata v9', ALL_TOPICS, withIsr(isr))
    const { message } = scene.summary().findings.find(({ code }) => code === 'slow-replication')!
    expect(message.includes('a slow follower is likely')).toBe(isFollowerBlamed)
    expect(message.includes('was not in the ISR')).toBe(isFollowerBlamed)
  })
})
