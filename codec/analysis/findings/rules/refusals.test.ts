/** Before Produce v8, NOT_ENOUGH_REPLICAS has no message that tells a failed verification from a lack of replicas. */
import { expect, it } from 'vitest'
import { ERROR } from '../../../catalog/api-keys.ts'
import { Scene } from '../../../testdata/scene.ts'
import { ALL_TOPICS, produce, produced, ten, times } from '../../../testdata/scene-steps.ts'

interface Script {
  readonly coordinator?: number
  /** For each producer. */
  readonly ids?: readonly (string | null)[]
  readonly version?: number
  readonly replicaNodes?: number[]
  readonly isLookedUp?: boolean
}

/** Metadata drops broker 3, and then broker 1 refuses writes. */
function play({ coordinator = 3, ids = ['tx'], version = 7, replicaNodes = [1, 3], isLookedUp = false }: Script) {
  const scene = new Scene()
  const list = (ms: number, nodes: number[]): number =>
    scene.connect('admin').call(ms, 'Metadata v9', ALL_TOPICS, {
      brokers: nodes.map((nodeId) => ({ nodeId, host: `10.0.0.${nodeId}`, port: 9092 })),
      topics: [{ name: 'a', partitions: [{ leaderId: 1, replicaNodes, isrNodes: replicaNodes }] }],
    })
  list(0, [1, 2, 3])
  const links = ids.map((_, i) => scene.connect(`till-${i}`))
  for (const [i, id] of ids.entries()) {
    const found = { nodeId: coordinator, host: `10.0.0.${coordinator}`, port: 9092 }
    if (id && isLookedUp) links[i]!.call(100, 'FindCoordinator v2', { key: id, keyType: 1 }, found)
    else if (id)
      scene.connect(`till-${i}`, coordinator).call(100, 'AddOffsetsToTxn v1', { transactionalId: id, groupId: 'g' })
  }
  list(1000, [1, 2])
  for (const ms of [1100, 2100, 3100])
    for (const [i, transactionalId] of ids.entries())
      links[i]!.call(
        ms,
        `Produce v${version}`,
        { ...produce(ten), transactionalId },
        produced(-1, ERROR.NOT_ENOUGH_REPLICAS),
      )
  return scene.summary().findings.filter(({ cause }) => cause === null)
}

const UNPROVEN: [string, Script][] = [
  ['has served the producer', {}],
  ['was only looked up', { isLookedUp: true }],
  ['has no replica of the partition', { replicaNodes: [1, 2] }],
  ['has served 3 producers', { ids: times(3).map((i) => `tx-${i}`) }],
  ['has served 500', { ids: times(500).map((i) => `tx-${i}`) }],
]

it.each(UNPROVEN)('claims no lack of replicas if the coordinator is gone, and %s', { tags: 'landing' }, (_, script) => {
  const findings = play(script)
  expect(findings).toMatchObject([{ code: 'broker-down', severity: 'warning' }])
  expect(findings[0]!.message).toMatch(
    /^(?!.*replicas).*The broker was the transaction coordinator, which is likely why/,
  )
})

it.each<[string, Script]>([
  ['the coordinator lives', { coordinator: 2 }],
  ['there is no transaction', { ids: [null] }],
  ['a producer without a transaction is refused too', { ids: ['tx', null] }],
  ['the response could have said otherwise', { version: 8 }],
])('names the lack of replicas if %s', (_, script) => {
  expect(play(script)[0]!.message).toContain('too few replicas are in sync to write to a-0')
})
