/** Finds the brokers that a response names, and writes other addresses for them. */
import { concat, growthOf, spliced, type Splice } from '../../bytes/byte-arrays.ts'
import type { Range } from '../../bytes/range.ts'
import { utf8Decode } from '../../bytes/utf8.ts'
import { uvarintAt, uvarintBytes, varintEnd } from '../../bytes/varint.ts'
import { Writer } from '../../bytes/writer.ts'
import type { ResolvedStruct } from '../../schema/types.ts'
import { isBroker } from './broker-plans.ts'
import { FieldReader, type ReadField, type ReadTag } from './field-reader.ts'

export interface BrokerAddress {
  readonly host: string
  readonly port: number
}

export interface Broker extends BrokerAddress {
  readonly nodeId: number
}

/** A broker, and the range of its host and port in the bytes. */
interface BrokerField extends Broker, Range {
  readonly compact: boolean
}

/** What the last part of a response says of brokers. */
export interface NamedBrokers {
  readonly brokers: readonly BrokerField[]
  /** Tagged fields and arrays with brokers in them, inner ones first. */
  readonly tags: readonly ReadTag[]
  readonly arrays: readonly Range[]
  /** The offset of the message's count of tagged fields; -1 if it is not flexible. */
  readonly tagsStart: number
}

/** The value of DescribeCluster's EndpointType for a list of controllers. */
const CONTROLLER_ENDPOINTS = 2
/** The id of a broker that does not exist. */
const NO_NODE_ID = -1

/** Undefined if the bytes are not exactly this struct. Brokers without a host or an id are left out, because a client cannot connect to them. */
export function findBrokers(bytes: Uint8Array, struct: ResolvedStruct): NamedBrokers | undefined {
  const brokers: BrokerField[] = []
  const tags: ReadTag[] = []
  const arrays: Range[] = []
  const hasBrokers = (start: number): boolean => brokers.length > 0 && brokers.at(-1)!.start >= start
  let areControllers = false
  /** The two fields that were read last. Before a port, they are the node id and the host. */
  let [id, host]: (ReadField | undefined)[] = []
  const reader = new FieldReader([struct], {
    field: (read) => {
      const { field, start, end, value } = read
      if (field.name === 'EndpointType') areControllers = value === CONTROLLER_ENDPOINTS
      if (field.type.kind === 'array' && field.tag < 0 && hasBrokers(start)) arrays.push({ start, end })
      if (
        id &&
        host &&
        isBroker(id.field, host.field, field) &&
        id.value !== NO_NODE_ID &&
        host.value > 0 &&
        !areControllers
      ) {
        const name = utf8Decode(bytes.subarray(host.end - host.value, host.end))
        const { compact } = host.field
        brokers.push({ nodeId: id.value, host: name, port: value, start: host.start, end, compact })
      }
      ;[id, host] = [host, read]
    },
    tagged: (tag) => {
      if (hasBrokers(tag.content)) tags.push(tag)
    },
  })
  const end = reader.read(bytes)
  return reader.isDone && end === bytes.length ? { brokers, tags, arrays, tagsStart: reader.tagsStart } : undefined
}

/** The same bytes with another address for each broker, in their order. All other fields stay as they are. */
export function withAddresses(bytes: Uint8Array, named: NamedBrokers, addresses: readonly BrokerAddress[]): Uint8Array {
  return spliced(bytes, addressSplices(named, addresses))
}

function addressSplices({ brokers, tags }: NamedBrokers, addresses: readonly BrokerAddress[]): Splice[] {
  const splices: Splice[] = brokers.map(({ start, end, compact }, i) => {
    const { host, port } = addresses[i]!
    const text = new Writer()
    text.text(host)
    const writer = new Writer()
    if (compact) writer.uvarint(text.length + 1)
    else writer.int16(text.length)
    writer.raw(text.view())
    writer.int32(port)
    return { start, end, bytes: writer.finish() }
  })
  for (const { size, content, end } of tags) {
    const inside = splices.filter((splice) => splice.start >= content && splice.end <= end)
    splices.push({ start: size, end: content, bytes: uvarintBytes(end - content + growthOf(inside)) })
  }
  return splices
}

/**
 * Like `withAddresses`, but keeps the length, for a frame whose size was sent already. An unknown tagged field pads the
 * rest. If the new addresses need more room, the brokers are removed: these responses name them only to save the client
 * a Metadata request.
 */
export function withAddressesInPlace(
  bytes: Uint8Array,
  named: NamedBrokers,
  addresses: readonly BrokerAddress[],
): Uint8Array {
  const splices = addressSplices(named, addresses)
  return spliceAndPad(bytes, named, splices, 0) ?? withoutBrokers(bytes, named)
}

function withoutBrokers(bytes: Uint8Array, named: NamedBrokers): Uint8Array {
  const removed = [
    ...named.tags.map(({ start, end }) => ({ start, end, bytes: new Uint8Array(0) })),
    ...named.arrays.map(({ start, end }) => ({ start, end, bytes: uvarintBytes(1) })),
  ]
  return spliceAndPad(bytes, named, removed, -named.tags.length) ?? bytes
}

/** Applies the splices and pads to the old length; undefined if that is not possible. */
function spliceAndPad(
  bytes: Uint8Array,
  { tagsStart }: NamedBrokers,
  splices: readonly Splice[],
  moreTags: number,
): Uint8Array | undefined {
  const room = -growthOf(splices)
  if (room === 0) return spliced(bytes, splices)
  const count = uvarintAt(bytes, tagsStart) + moreTags + 1
  const countEnd = varintEnd(bytes, tagsStart, bytes.length, 5)
  const newCount = { start: tagsStart, end: countEnd, bytes: uvarintBytes(count) }
  const filler = paddingField(room - growthOf([newCount]))
  return filler && concat([spliced(bytes, [...splices, newCount]), filler])
}

/** A tagged field of exactly this length. With tags of one and of two bytes, every length from 2 on is possible. */
function paddingField(length: number): Uint8Array | undefined {
  for (const tag of [127, 128].map(uvarintBytes))
    for (let size = 1; size <= 4; size++) {
      const content = length - tag.length - size
      if (content >= 0 && uvarintBytes(content).length === size)
        return concat([tag, uvarintBytes(content), new Uint8Array(content)])
    }
  return undefined
}
