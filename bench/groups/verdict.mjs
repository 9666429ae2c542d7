/** What the verdict adds to a keystroke: the page has the layout and its problems anyway. */
import { encodeFrame, encodeRecords, getApi } from '../build.mjs'
import { decodeFrame, exampleFrame, judgeLayout } from '../internals.mjs'
import { measure } from '../measure.mjs'

/** One batch of 1,000 records for each partition. */
async function produce(size, partitions) {
  const value = new Uint8Array(size / partitions / 1000 - 12)
  const records = await encodeRecords([{ records: Array.from({ length: 1000 }, () => ({ key: null, value })) }])
  const partitionData = Array.from({ length: partitions }, (_, index) => ({ index, records }))
  const body = { acks: 1, topicData: [{ name: 'orders', partitionData }] }
  return encodeFrame({ side: 'request', apiKey: 0, version: 9, body })
}

function fetchOf(count) {
  const partitions = Array.from({ length: count }, (_, partition) => ({ partition }))
  return encodeFrame({ side: 'request', apiKey: 1, version: 12, body: { topics: [{ topic: 'orders', partitions }] } })
}

export async function rows() {
  const frames = {
    'a small request': exampleFrame(getApi('OffsetDelete'), 'request', 0),
    'a request of 1 MB': await produce(1_000_000, 1),
    'a request of 25 MB': await produce(25_000_000, 250),
    'a Fetch of 1,000 partitions': fetchOf(1000),
  }
  const contenders = Object.entries(frames).map(([name, bytes]) => {
    const layout = decodeFrame(bytes, { side: 'request' })
    if (judgeLayout(layout).status !== 'valid') throw new Error(`${name} is not valid`)
    return { name, run: () => judgeLayout(layout) }
  })
  const times = await measure(contenders)
  return [...times].map(([name, { cpu }]) => ({ what: `verdict on ${name}`, value: cpu, unit: 'ms', goal: 1 }))
}
