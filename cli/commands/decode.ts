/** `wirescope decode`: bytes in any form to a tree, JSON or annotated bytes. */
import { columns } from '../process/columns.ts'
import type { Command } from '../process/command.ts'
import { PRINT_HELP, READ_HELP } from '../decoding/decode-help.ts'
import { PRINT_OPTIONS, printFrames } from '../decoding/print-frames.ts'
import { frameOptions, READ_OPTIONS, readFrames } from '../decoding/read-frames.ts'

const HELP = `Usage: wirescope decode [OPTIONS] [FILE]

Decodes Kafka frames, record batches and values from FILE or from standard input. The input can be raw bytes, a capture,
or text in nearly any format: hex, dumps, source code literals, base64, log lines. It detects the format, and the
API, version and side of each frame. Options override this.

Options:
${columns([...READ_HELP, ...PRINT_HELP])}

Exit status: 0 decoded, remarks and warnings included; 1 truncated or malformed input; 2 usage error.

Examples:
  echo '0000000f 0012 0000 00000001 0005 68656c6c6f' | wirescope decode
  wirescope decode dump.txt --format json
  wirescope decode response.bin --api Fetch --version 12 --side response --format hex
  wirescope decode 00000000000000000000.log --layout recordset
  tcpdump -r capture.pcap -X port 9092 | wirescope decode --format jsonl
`

export const DECODE: Command = {
  help: HELP,
  options: { ...READ_OPTIONS, ...PRINT_OPTIONS },
  run: (args, io) => printFrames(args, io, async () => readFrames(await frameOptions(args, io), io)),
}
