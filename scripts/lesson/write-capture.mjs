/** Frames as a capture file (pcap) that Wireshark opens: one TCP packet for each, without the handshake. */
// @ts-check

const BROKER = 9092
/** The port of the first connection's client. */
const CLIENT = 50_001

/** @param {readonly import('../kafka/proxy.mjs').ProxiedFrame[]} frames @returns {Buffer} */
export function captureOf(frames) {
  const head = Buffer.alloc(24)
  head.writeUInt32LE(0xa1b2c3d4, 0)
  head.writeUInt16LE(2, 4)
  head.writeUInt16LE(4, 6)
  head.writeUInt32LE(0xffff, 16)
  // The packets begin with the IP header.
  head.writeUInt32LE(101, 20)
  const first = Math.min(...frames.map(({ connection }) => connection))
  /** How many bytes each side of each connection has sent. @type {Map<string, number>} */
  const sent = new Map()
  return Buffer.concat([head, ...frames.flatMap(packet)])

  /** @param {import('../kafka/proxy.mjs').ProxiedFrame} frame */
  function packet({ connection, side, bytes, time }) {
    const before = (/** @type {string} */ of) => sent.get(`${connection} ${of}`) ?? 0
    const client = CLIENT + connection - first
    const [from, to] = side === 'request' ? [client, BROKER] : [BROKER, client]
    const tcp = Buffer.alloc(20)
    tcp.writeUInt16BE(from, 0)
    tcp.writeUInt16BE(to, 2)
    tcp.writeUInt32BE(1 + before(side), 4)
    tcp.writeUInt32BE(1 + before(side === 'request' ? 'response' : 'request'), 8)
    // A header of 5 words, PSH and ACK.
    tcp.writeUInt16BE(0x5018, 12)
    tcp.writeUInt16BE(0xffff, 14)
    sent.set(`${connection} ${side}`, before(side) + bytes.length)

    const ip = Buffer.alloc(20)
    ip.writeUInt16BE(0x4500, 0)
    ip.writeUInt16BE(40 + bytes.length, 2)
    ip.writeUInt16BE(0x4006, 8)
    for (const offset of [12, 16]) ip.writeUInt32BE(0x7f000001, offset)
    let sum = 0
    for (let at = 0; at < 20; at += 2) sum += ip.readUInt16BE(at)
    ip.writeUInt16BE(0xffff - (sum % 0xffff), 10)

    const record = Buffer.alloc(16)
    record.writeUInt32LE(Math.floor(time / 1000), 0)
    record.writeUInt32LE((time % 1000) * 1000, 4)
    record.writeUInt32LE(40 + bytes.length, 8)
    record.writeUInt32LE(40 + bytes.length, 12)
    return [record, ip, tcp, bytes]
  }
}
