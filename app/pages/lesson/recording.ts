/** The frames of the recorded conversations in public/captures/, which `npm run lesson:record` writes. */
import { base64Decode, getApi, type FrameSpec, type Side } from '../../../codec/index.ts'

/** A frame of a recording. */
export interface RecordedFrame {
  readonly spec: FrameSpec & { readonly side: Side; readonly apiKey: number; readonly version: number }
  /** The API's name. */
  readonly api: string
  /** The recording's name and the exchange's number in it, such as `ping-3`. */
  readonly exchange: string
  readonly bytes: Uint8Array
}

export interface RecordedExchange {
  readonly request: RecordedFrame
  readonly response: RecordedFrame
}

/** The files as `data:` URLs, so that the page has their bytes with its code. */
const FILES: Readonly<Record<string, string>> = import.meta.glob('../../../public/captures/*.pcap', {
  query: '?url&inline',
  import: 'default',
  eager: true,
})

const FILE_HEADER_BYTES = 24
const PACKET_HEADER_BYTES = 16
/** The length of the IPv4 and TCP headers, without options. */
const IP_AND_TCP_BYTES = 40
const BROKER_PORT = 9092

/** All exchanges of a recording, in the order of their responses. The recorder writes one frame into each packet. */
export function recordedExchanges(name: string): RecordedExchange[] {
  const file = FILES[`../../../public/captures/${name}.pcap`]
  const bytes = base64Decode(file?.slice(file.indexOf(',') + 1) ?? '')
  if (!bytes) throw new RangeError(`There is no recording with the name ${name}.`)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const requests = new Map<string, RecordedFrame>()
  const exchanges: RecordedExchange[] = []
  for (let at = FILE_HEADER_BYTES; at < bytes.length;) {
    const packet = at + PACKET_HEADER_BYTES
    const start = packet + IP_AND_TCP_BYTES
    at = packet + view.getUint32(at + 8, true)
    const frame = bytes.subarray(start, at)
    const [from, to] = [view.getUint16(packet + 20), view.getUint16(packet + 22)]
    if (to === BROKER_PORT) {
      const spec = { side: 'request', apiKey: view.getInt16(start + 4), version: view.getInt16(start + 6) } as const
      const exchange = `${name}-${String(requests.size + 1)}`
      requests.set(`${String(from)} ${String(view.getInt32(start + 8))}`, frameOf(frame, spec, exchange))
    } else {
      const request = requests.get(`${String(to)} ${String(view.getInt32(start + 4))}`)!
      exchanges.push({ request, response: frameOf(frame, { ...request.spec, side: 'response' }, request.exchange) })
    }
  }
  return exchanges
}

export const recordingOf = (exchange: string): string => exchange.replace(/-\d+$/, '')

/** The exchange with a name such as `ping-3`. */
export function findExchange(name: string): RecordedExchange {
  const exchange = recordedExchanges(recordingOf(name)).find(({ request }) => request.exchange === name)
  if (!exchange) throw new RangeError(`There is no recorded exchange ${name}.`)
  return exchange
}

const frameOf = (bytes: Uint8Array, spec: Omit<RecordedFrame['spec'], 'format'>, exchange: string): RecordedFrame => ({
  spec: { ...spec, format: 'size+header+body' },
  api: getApi(spec.apiKey)?.name ?? '',
  exchange,
  bytes,
})
