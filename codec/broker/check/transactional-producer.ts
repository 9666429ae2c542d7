/** A producer with a transactional id, in either version of the protocol. */
import { TRANSACTIONAL } from '../../records/batch-header.ts'
import type { Field } from '../../rules/field.ts'
import { type Clients, outsiderOf, toCommit } from './commits.ts'
import { lifetimeOf } from './group-member.ts'
import type { WrittenBatch } from './known-log.ts'
import { expectOk, findPartition, skip } from './outcomes.ts'
import type { Body } from './requests.ts'
import type { CallOptions, Line } from './session.ts'
import { type ProducerId, readProducerId } from './table/producer-checks.ts'

/** From these versions on, a request adds its partition by itself, and each transaction has a new epoch (KIP-890). */
const FIRST_OF_V2: Readonly<Record<string, number>> = { Produce: 12, EndTxn: 5, TxnOffsetCommit: 5 }

export interface Protocol {
  readonly isV2?: boolean
  /** By how many versions its requests are older than the newest, as far as each API has them. */
  readonly age?: number
}

export class TransactionalProducer {
  producer: ProducerId = { producerId: -1n, producerEpoch: -1 }
  #isOpen = false
  #hasPartition = false
  #sequence = 0
  readonly #line: Line

  constructor(
    private readonly clients: Clients,
    readonly transactionalId: string,
    private readonly protocol: Protocol = {},
  ) {
    this.#line = clients.session.createLine(async () => this.#isOpen && (await this.askToEnd(false)))
  }

  /** The response is not judged. A producer that has an id sends it, to get its next epoch (KIP-360). */
  askToInit(note: string, transactionTimeoutMs = lifetimeOf(this.clients.session)): Promise<Field> {
    return this.#call('InitProducerId', { transactionTimeoutMs }, note)
  }

  async init(note = 'with a new transactional id'): Promise<Field> {
    const { session } = this.clients
    const reply = await this.askToInit(note)
    expectOk(reply)
    session.expectNoObjection(reply)
    this.producer = readProducerId(reply)
    return reply
  }

  /** Writes two records to the first partition. */
  async send(): Promise<WrittenBatch> {
    const { topic } = this.clients
    const options = { ...this.#optionsFor('Produce', 'in a transaction'), transactionalId: this.transactionalId }
    this.#isOpen = true
    if (!this.#hasPartition && this.protocol.isV2 !== true) expectOk(await this.askToAddPartition())
    this.#hasPartition = true
    const batch = await this.#makeBatch()
    // Markers take offsets too, at a time of their own.
    topic.log.ends.clear()
    await topic.produce([[topic.first, batch]], options)
    topic.log.ends.clear()
    return batch
  }

  /** The result is not judged. */
  async offer(note: string): Promise<Field> {
    const { topic } = this.clients
    const options = { ...this.#optionsFor('Produce', note), transactionalId: this.transactionalId }
    return topic.offer(topic.first, await this.#makeBatch(), options)
  }

  /** Its metadata is the transactional id. Returns the response. */
  async sendOffset(groupId: string, offset: number): Promise<Field> {
    const { topic } = this.clients
    this.#isOpen = true
    if (this.protocol.isV2 !== true) expectOk(await this.#call('AddOffsetsToTxn', { groupId }))
    const more = { committedMetadata: this.transactionalId, committedLeaderEpoch: topic.leaderEpochs.get(topic.first) }
    const topics = [{ ...topic.names, partitions: [toCommit(topic.first, offset, more)] }]
    const reply = await this.#call('TxnOffsetCommit', { ...outsiderOf(groupId), topics })
    expectOk(findPartition(reply.get('Topics'), topic.first))
    return reply
  }

  /** The response is not judged. */
  askToEnd(committed: boolean, note?: string): Promise<Field> {
    return this.#call('EndTxn', { committed }, note)
  }

  async end(committed: boolean): Promise<void> {
    const reply = await this.askToEnd(committed)
    expectOk(reply)
    this.#isOpen = this.#hasPartition = false
    // Like the Java client, it keeps its epoch unless it gets a new one.
    if (!(reply.get('ProducerId').number >= 0)) return
    this.producer = readProducerId(reply)
    this.#sequence = 0
  }

  #makeBatch(): Promise<WrittenBatch> {
    const baseSequence = this.#sequence
    this.#sequence += 2
    return this.clients.topic.makeBatch(2, { ...this.producer, attributes: TRANSACTIONAL, baseSequence })
  }

  /** The result for the first partition, which is not judged. */
  async askToAddPartition(note?: string): Promise<Field> {
    const { session, topic } = this.clients
    const body = {
      v3AndBelowTransactionalId: this.transactionalId,
      v3AndBelowProducerId: this.producer.producerId,
      v3AndBelowProducerEpoch: this.producer.producerEpoch,
      v3AndBelowTopics: [{ name: topic.name, partitions: [topic.first] }],
    }
    const reply = await session.call('AddPartitionsToTxn', body, this.#optionsFor('AddPartitionsToTxn', note))
    return findPartition(reply.get('ResultsByTopicV3AndBelow'), topic.first)
  }

  #call(api: string, fields: Body, note?: string): Promise<Field> {
    const body = { transactionalId: this.transactionalId, ...this.producer, ...fields }
    return this.clients.session.call(api, body, this.#optionsFor(api, note))
  }

  #optionsFor(api: string, note?: string): CallOptions {
    const { isV2 = false, age = 0 } = this.protocol
    const first = FIRST_OF_V2[api]
    const fits = (version: number): boolean => first === undefined || version >= first === isV2
    const versions = this.clients.session.listVersions(api).filter(fits)
    if (versions.length === 0) skip(`it needs ${api} ${isV2 ? `v${first}` : `before v${first}`}`)
    // `versions` has tried the older ones of Produce.
    return { version: (api === 'Produce' ? undefined : versions[age]) ?? versions[0], line: this.#line, note }
  }
}
