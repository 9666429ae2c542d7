/** Decoding and comparing two Metadata responses with 10,000 partitions. */
import assert from 'node:assert/strict'
import { compareFrames, decodeFrame, encodeFrame } from '../build.mjs'
import { sampleMetadata } from '../input.mjs'
import { measure } from '../measure.mjs'

const CONTEXT = { side: 'response', apiKey: 3, version: 9 }

/** @param {number} count how many partitions get another leader, spread over all topics */
function encodeWithNewLeaders(count) {
  const body = sampleMetadata(CONTEXT.version)
  for (const { partitions } of body.topics)
    for (const partition of partitions.slice(0, count / body.topics.length)) partition.leaderId++
  return encodeFrame({ ...CONTEXT, body })
}

export async function rows() {
  const before = encodeWithNewLeaders(0)
  const contenders = [100, 10_000].map((count) => {
    const after = encodeWithNewLeaders(count)
    const run = async () => {
      const { differences } = await compareFrames(decodeFrame(before, CONTEXT), decodeFrame(after, CONTEXT))
      assert.equal(differences.length, count)
    }
    return { name: `compare 10,000 partitions, ${count} differ`, run }
  })
  return [...(await measure(contenders))].map(([what, { cpu }]) => ({ what, value: cpu, unit: 'ms', goal: 100 }))
}
