/** The names of the forms. They are apart from the readers, which only the worker needs. */
import type { InputForm } from './parsed-input.ts'

/** The name of a form in a list to choose from. */
export interface InputFormInfo {
  readonly form: InputForm
  readonly label: string
  readonly group: 'Plain' | 'Dumps' | 'Captures' | 'Literals' | 'Logs' | 'Records'
}

const LABELS: Record<InputForm, readonly [InputFormInfo['group'], string]> = {
  binary: ['Plain', 'Raw bytes'],
  hex: ['Plain', 'Hexadecimal'],
  'hex-in-text': ['Plain', 'Hexadecimal inside text'],
  base64: ['Plain', 'Base64'],
  base64url: ['Plain', 'Base64, URL alphabet'],
  xxd: ['Dumps', 'xxd'],
  'xxd-little-endian': ['Dumps', 'xxd -e (little-endian groups)'],
  'xxd-binary': ['Dumps', 'xxd -b (binary digits)'],
  hexdump: ['Dumps', 'hexdump (little-endian words)'],
  'hexdump-C': ['Dumps', 'hexdump -C'],
  'od-hex': ['Dumps', 'od -t x1 (hexadecimal bytes)'],
  'od-hex-words': ['Dumps', 'od -x (little-endian words)'],
  'od-big-endian': ['Dumps', 'od --endian=big (big-endian words)'],
  'od-octal': ['Dumps', 'od -b (octal bytes)'],
  'od-octal-words': ['Dumps', 'od (octal words)'],
  'od-decimal': ['Dumps', 'od -t u1 (decimal)'],
  'od-characters': ['Dumps', 'od -c (characters)'],
  'hex-dump': ['Dumps', 'Hex dump with offsets'],
  fields: ['Dumps', 'Bytes with their fields'],
  tcpdump: ['Captures', 'tcpdump -X'],
  wireshark: ['Captures', 'Wireshark hex dump'],
  strace: ['Captures', 'strace'],
  'follow-hex': ['Captures', 'Follow TCP Stream, hex dump'],
  'follow-raw': ['Captures', 'Follow TCP Stream, raw'],
  'follow-c-arrays': ['Captures', 'Follow TCP Stream, C arrays'],
  'follow-yaml': ['Captures', 'Follow TCP Stream, YAML'],
  '0x-list': ['Literals', 'List of 0x or 0b numbers'],
  'hex-list': ['Literals', 'List of hexadecimal numbers'],
  'decimal-list': ['Literals', 'List of decimal numbers, signed or not'],
  'c-array': ['Literals', 'C array'],
  'go-literal': ['Literals', 'Go []byte'],
  'java-literal': ['Literals', 'Java byte[]'],
  'rust-literal': ['Literals', 'Rust array'],
  'python-literal': ['Literals', 'Python bytes from a list'],
  'javascript-literal': ['Literals', 'JavaScript Uint8Array or Buffer'],
  'bit-string': ['Literals', 'Erlang or Elixir bit string'],
  'node-buffer': ['Literals', 'Node Buffer as printed'],
  'node-buffer-json': ['Literals', 'Node Buffer as JSON'],
  'quoted-string': ['Literals', 'String with escapes'],
  'json-string': ['Literals', 'String whose characters are bytes (Latin-1)'],
  escapes: ['Literals', 'Escapes without quotes'],
  'request-log': ['Logs', 'Request log of a broker or Kroxylicious'],
  'message-log': ['Logs', 'Client log with whole messages'],
  'version-list': ['Logs', 'Printed list of API versions'],
  'frame-lines': ['Logs', 'Frames as JSON Lines'],
  'kcat-json': ['Records', 'kcat -J'],
  'kcat-json-latin1': ['Records', 'kcat -J, copied as Latin-1'],
  'kcat-json-cp437': ['Records', 'kcat -J, in code page 437'],
  'kcat-json-cp850': ['Records', 'kcat -J, in code page 850'],
  'rest-proxy': ['Records', 'REST proxy'],
  'lambda-event': ['Records', 'AWS Lambda event'],
  'json-records': ['Records', 'Records in JSON, as text'],
  'python-record': ['Records', 'Python ConsumerRecord'],
  'java-record': ['Records', 'Java ConsumerRecord or ProducerRecord'],
  'console-consumer': ['Records', 'Console consumer'],
  'dump-log': ['Records', 'kafka-dump-log --print-data-log'],
  capture: ['Captures', 'Network capture'],
  text: ['Logs', 'Text without bytes'],
}

/** All forms, in groups, for a person to choose from. */
export const listInputForms = (): InputFormInfo[] =>
  (Object.entries(LABELS) as [InputForm, (typeof LABELS)[InputForm]][]).map(([form, [group, label]]) => ({
    form,
    label,
    group,
  }))
