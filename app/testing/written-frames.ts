/** A frame as programs, logs and dumps write it. */
import { base64Encode, hexDecode, hexEncode, hexText } from '../../codec/index.ts'

const pairs = (bytes: Uint8Array): string[] => hexEncode(bytes, ' ').split(' ')
const characters = (bytes: Uint8Array): string => String.fromCharCode(...bytes).replace(/[^ -~]/g, '.')
const rows = (bytes: Uint8Array, format: (row: Uint8Array, offset: string) => string): string =>
  Array.from({ length: Math.ceil(bytes.length / 16) }, (_, i) =>
    format(bytes.subarray(16 * i, 16 * i + 16), (16 * i).toString(16).padStart(8, '0')),
  ).join('\n')
const groups = (row: Uint8Array): string => hexEncode(row).replace(/.{4}(?=.)/g, '$& ')
export const java = (name: string, bytes: Uint8Array): string =>
  `byte[] ${name} = new byte[] {${new Int8Array(bytes).join(', ')}};`
export const packet = (bytes: Uint8Array, seq: number): string => {
  const length = (40 + bytes.length).toString(16).padStart(4, '0')
  const head = `4500${length}00014000400600007f0000017f000001c3502384${seq.toString(16).padStart(8, '0')}000000015018ffff00000000`
  const all = new Uint8Array([...hexDecode(head)!, ...bytes])
  const dump = rows(all, (row, at) => `\t0x${at.slice(4)}:  ${groups(row).padEnd(39)}  ${characters(row)}`)
  return `08:00:01.000001 IP 127.0.0.1.50000 > 127.0.0.1.9092: Flags [P.], length ${bytes.length}\n${dump}`
}

export const FORMS: Record<string, (bytes: Uint8Array) => string> = {
  hex: (bytes) => hexText(bytes),
  'hex in a log': (bytes) => `10:30:50 DEBUG sent ${hexEncode(bytes)} to node 1`,
  base64: (bytes) => `frame = "${base64Encode(bytes)}"`,
  Java: (bytes) => java('frame', bytes),
  Go: (bytes) => `var frame = []byte{\n${rows(bytes, (row) => `\t0x${pairs(row).join(', 0x')},`)}\n}`,
  'C with a column': (bytes) =>
    `char frame[] = {\n${rows(bytes, (row) => `0x${pairs(row).join(', 0x')}, /* ${characters(row)} */`)}\n};`,
  Python: (bytes) =>
    `frame = b'${String.fromCharCode(...bytes).replace(/[^\w .=-]/g, (one) => `\\x${hexEncode(Uint8Array.of(one.charCodeAt(0)))}`)}'`,
  xxd: (bytes) => rows(bytes, (row, at) => `${at}: ${groups(row).padEnd(39)}  ${characters(row)}`),
  hexdump: (bytes) => rows(bytes, (row, at) => `${at}  ${hexText(row).padEnd(48)}  |${characters(row)}|`),
  tcpdump: (bytes) => packet(bytes, 1),
  'JSON Lines': (bytes) => JSON.stringify({ t: 1.5, stream: 0, dir: 'request', hex: hexEncode(bytes) }),
}
