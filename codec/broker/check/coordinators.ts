/** Makes up group ids and transactional ids that this broker coordinates, since no other broker is asked. */
import type { Field } from '../../rules/field.ts'
import { expectOk, hasCode, skip } from './outcomes.ts'
import type { Session } from './session.ts'
import type { TopicClient } from './topic-client.ts'

const KEY_TYPES = { group: 0, transaction: 1 }
type KeyType = keyof typeof KEY_TYPES

const FACTORS = { group: 'offsets.topic.replication.factor', transaction: 'transaction.state.log.replication.factor' }
/** Consecutive ids go to different partitions of the internal topic, of which Kafka has 50. */
const MAX_TRIES = 200

/** How the groups and transactional ids of a run begin. */
export const prefixOfRun = (runId: string): string => `wirescope-check-${runId}`

export class Coordinators {
  #count = 0
  readonly #areElsewhere = new Set<KeyType>()

  constructor(
    private readonly session: Session,
    private readonly topic: TopicClient,
  ) {}

  /** An id that was never used. */
  makeId(): string {
    return `${prefixOfRun(this.session.options.runId)}-${this.#count++}`
  }

  /** The result for the key, without an error. */
  async find(key: string, type: KeyType, version?: number): Promise<Field> {
    const body = { key, keyType: KEY_TYPES[type], coordinatorKeys: [key] }
    const reply = await this.session.call('FindCoordinator', body, { version })
    const result = reply.get('Coordinators').elements[0] ?? reply
    if (hasCode(result, 'COORDINATOR_NOT_AVAILABLE'))
      skip(`no coordinator is available, as in a cluster with fewer brokers than ${FACTORS[type]}`)
    expectOk(result)
    return result
  }

  /** An id that was never used, and that this broker coordinates. */
  async findOwnId(type: KeyType): Promise<string> {
    const { nodeId, nodeCount } = this.topic
    if (type === 'transaction') this.session.require('FindCoordinator', 1)
    for (let i = 0; i < MAX_TRIES && !this.#areElsewhere.has(type); i++) {
      const id = this.makeId()
      const result = await this.find(id, type)
      if (nodeCount <= 1 || result.get('NodeId').number === nodeId) return id
    }
    this.#areElsewhere.add(type)
    return skip(`other brokers coordinate all of ${MAX_TRIES} ${type === 'group' ? 'groups' : 'transactional ids'}`)
  }
}
