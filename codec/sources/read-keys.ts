/** Collects TLS secrets before captures are read: from key logs, however they are encoded, and from pcapng files. */
import { formatCount } from '../conversation/wording.ts'
import { FrameList } from '../conversation/frame-list.ts'
import { KEY_LOG_LINE } from '../input/key-log-line.ts'
import { textInBytes } from '../input/text-in-bytes.ts'
import type { KeyLog } from '../tls/key-log.ts'
import { captureForm } from './capture/capture-form.ts'
import { PCAPNG } from './capture/pcapng.ts'
import { peek } from './peek.ts'
import { InputError, openContent } from './read-file.ts'
import type { PacketSink, SourceInput } from './source.ts'

const HEAD_BYTES = 1 << 16
const MAX_KEY_LOG_LENGTH = 256 << 20
/** Secrets belong before their packets, but some programs append them. Looking further would delay every large capture. */
const MAX_LOOKAHEAD = 16 << 20

/** Adds the secrets of a decompressed input to `keys`, and says what it is. Throws InputError. */
export async function readKeys(
  { name, chunks: input }: SourceInput,
  keys: KeyLog,
  onRemark: (text: string) => void,
): Promise<'key-log' | 'pcapng' | 'other'> {
  const iterator = input[Symbol.asyncIterator]()
  try {
    const { head, chunks } = await peek({ [Symbol.asyncIterator]: () => iterator }, HEAD_BYTES)
    if (captureForm(head) === 'pcapng') {
      await readEmbeddedKeys({ name, chunks }, keys)
      return 'pcapng'
    }
    if (captureForm(head) || !KEY_LOG_LINE.test(textInBytes(head.subarray(0, HEAD_BYTES)) ?? '')) return 'other'
    const malformed = keys.addLines(await readText({ name, chunks }))
    if (malformed > 0) onRemark(`${name}: skipped ${formatCount(malformed, 'malformed line')} of the key log.`)
    return 'key-log'
  } finally {
    await iterator.return?.()
  }
}

async function readText({ name, chunks }: SourceInput): Promise<string> {
  let text = ''
  for await (const part of (await openContent(chunks)).text ?? [])
    if ((text += part).length > MAX_KEY_LOG_LENGTH)
      throw new InputError(
        `${name} exceeds the limit of 256 MiB for a key log. Keep the lines from the time of the capture.`,
      )
  return text
}

function readEmbeddedKeys({ name, chunks }: SourceInput, keys: KeyLog): Promise<void> {
  async function* readStart(): AsyncGenerator<Uint8Array> {
    let length = 0
    for await (const chunk of chunks) {
      yield chunk
      if ((length += chunk.length) >= MAX_LOOKAHEAD) return
    }
  }
  const sink: PacketSink = { hasStart: true, keys, take: () => undefined, nameHost: () => undefined }
  return PCAPNG.readPackets!({ name, chunks: readStart() }, new FrameList(), {}, sink)
}
