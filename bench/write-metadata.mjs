/**
 * The lower limit for the time to encode a MetadataResponse v6: code for only this message, which checks nothing and trusts
 * that all texts are ASCII.
 */

let bytes = new Uint8Array(1 << 16)
let view = new DataView(bytes.buffer)

/** Each of these writes a value at an offset and returns the next offset. */
function int32(into, at, value) {
  into.setInt32(at, value)
  return at + 4
}
function text(into, start, value) {
  into.setInt16(start, value.length)
  let at = start + 2
  for (let i = 0; i < value.length; i++) into.setInt8(at++, value.charCodeAt(i))
  return at
}
function int32s(into, start, values) {
  let at = int32(into, start, values.length)
  for (let i = 0; i < values.length; i++) at = int32(into, at, values[i])
  return at
}

/** @returns {Uint8Array} */
export function writeMetadata({ throttleTimeMs, brokers, clusterId, controllerId, topics }) {
  let into = view
  let at = int32(into, 0, throttleTimeMs)
  at = int32(into, at, brokers.length)
  for (const { nodeId, host, port, rack } of brokers) {
    at = int32(into, at, nodeId)
    at = text(into, at, host)
    at = int32(into, at, port)
    at = text(into, at, rack)
  }
  at = text(into, at, clusterId)
  at = int32(into, at, controllerId)
  at = int32(into, at, topics.length)
  for (const { errorCode, name, isInternal, partitions } of topics) {
    into.setInt16(at, errorCode)
    at = text(into, at + 2, name)
    into.setInt8(at, isInternal ? 1 : 0)
    at = int32(into, at + 1, partitions.length)
    for (const partition of partitions) {
      if (at + 1000 > into.byteLength) into = grow()
      into.setInt16(at, partition.errorCode)
      at = int32(into, at + 2, partition.partitionIndex)
      at = int32(into, at, partition.leaderId)
      at = int32s(into, at, partition.replicaNodes)
      at = int32s(into, at, partition.isrNodes)
      at = int32s(into, at, partition.offlineReplicas)
    }
  }
  return bytes.slice(0, at)
}

function grow() {
  const larger = new Uint8Array(bytes.length * 2)
  larger.set(bytes)
  bytes = larger
  return (view = new DataView(bytes.buffer))
}
