/** The sizes of packets that captures are measured in. tshark pays for each packet, so the size changes a comparison. */
// @ts-check

/** `payload` is the most TCP payload in a packet: on loopback, and with Ethernet's MTU of 1,500 and TCP timestamps. */
export const PACKETS = {
  loopback: { name: 'large packets', payload: Infinity },
  ethernet: { name: '1,448-byte segments', payload: 1448 },
}

/** The bytes of one write, as packets have them. @param {Uint8Array} bytes @param {number} payload */
export function* inSegments(bytes, payload) {
  for (let at = 0; at < bytes.length; at += payload) yield bytes.subarray(at, at + payload)
}
