/** A capture that begins in mid-stream can learn the name of a topic id while a write waits for its response. */
import { describe, expect, it } from 'vitest'
import { ERROR } from '../../../catalog/api-keys.ts'
import { Scene } from '../../../testdata/scene.ts'
import { ALL_TOPICS, batchOf, times } from '../../../testdata/scene-steps.ts'

const topicId = 'vMWZVN4wR_qjKRMEs6qX6A'
const records = await batchOf(10, { producerId: 7n, producerEpoch: 0, baseSequence: 0 })

describe.each([1, 3, 500])('a write to %i partitions whose topic is named meanwhile', (count) => {
  const indexes = times(count)
  const request = { acks: -1, topicData: [{ name: 'a', partitionData: indexes.map((index) => ({ index, records })) }] }
  const response = (errorCode: number) => ({
    responses: [{ name: 'a', partitionResponses: indexes.map((index) => ({ index, errorCode, baseOffset: 0n })) }],
  })

  function write(errorCode: number) {
    const scene = new Scene()
    const [producer, consumer] = [scene.connect(), scene.connect('reader')]
    const topics = [{ topicId, partitions: indexes.map((partitionIndex) => ({ partitionIndex })) }]
    const fetched = [{ topicId, partitions: indexes.map((partition) => ({ partition })) }]
    consumer.call(0, 'Fetch v13', { topics: fetched }, { responses: topics })
    const respond = producer.send(1000, 'Produce v9', request)
    consumer.call(2000, 'Metadata v12', ALL_TOPICS, { topics: [{ ...topics[0], name: 'a' }] })
    respond(31_000, response(errorCode))
    return { scene, producer }
  }

  it('is retried after its error', () => {
    const { scene, producer } = write(ERROR.REQUEST_TIMED_OUT)
    producer.call(31_100, 'Produce v9', request, response(0))
    expect(scene.summary().findings.find(({ code }) => code === 'retries')?.message).toContain(
      'retried Produce once after REQUEST_TIMED_OUT. A batch was held up for 30.1 s.',
    )
  })

  it('moves the end of each log by all its records', () => {
    const { partitions } = write(0).scene.model
    expect([...partitions].map(({ logEndOffset }) => logEndOffset.value)).toEqual(indexes.map(() => 10))
  })
})
