/** Collects TLS secrets before captures are read: from key logs, however they are encoded, and from pcapng files. */
import { formatCount } from '../bytes/quantities.ts'
import { FrameList } from '../conversation/frame-list.ts'
import type { StopSignal } from '../diagnose/find/found-frame.ts'
import { isKeyLog, KEY_LOG_LINE } from '../input/model/key-log-line.ts'
import { textInBytes } from '../input/file/text-in-bytes.ts'
import type { KeyLog } from '../net/tls/key-log.ts'
import { captureForm } from './capture/capture-form.ts'
import { PCAPNG } from './capture/pcapng.ts'
import { peek } from './peek.ts'
import { InputError, openContent } from './read-file.ts'
import type { PacketSink, SourceInput, StoredInput } from './source.ts'
import { ignoreUnreadable } from './unreadable-files.ts'

const HEAD_BYTES = 1 << 16
const MAX_KEY_LOG_LENGTH = 256 << 20

/** Adds the secrets of a decompressed input to `keys`, and says what it is. Throws InputError. */
export async function readKeys(
  { name, chunks: open }: Pick<StoredInput, 'name' | 'chunks'>,
  keys: KeyLog,
  onRemark: (text: string) => void,
  signal?: StopSignal,
): Promise<'key-log' | 'pcapng' | 'other'> {
  const iterator = open()[Symbol.asyncIterator]()
  try {
    const { head, chunks } = await peek({ [Symbol.asyncIterator]: () => iterator }, HEAD_BYTES)
    if (captureForm(head) === 'pcapng') {
      // Secrets belong before their packets, where the reader finds them, but some programs append them.
      keys.defer(() => readEmbeddedKeys({ name, chunks: open() }, keys, signal).catch(ignoreUnreadable))
      return 'pcapng'
    }
    if (captureForm(head) || !isKeyLog(textInBytes(head.subarray(0, HEAD_BYTES)) ?? '')) return 'other'
    const text = await readKeyLogText({ name, chunks })
    if (!KEY_LOG_LINE.test(text)) onRemark(`${name} has no secrets yet. They are logged during each TLS handshake.`)
    const malformed = keys.addLines(text)
    if (malformed > 0) onRemark(`${name}: skipped ${formatCount(malformed, 'malformed line')} of the key log.`)
    return 'key-log'
  } finally {
    await iterator.return?.()
  }
}

async function readKeyLogText({ name, chunks }: SourceInput): Promise<string> {
  let text = ''
  for await (const part of (await openContent(chunks)).text ?? [])
    if ((text += part).length > MAX_KEY_LOG_LENGTH)
      throw new InputError(
        `${name} exceeds the limit of 256 MiB for a key log. Keep the lines from the time of the capture.`,
      )
  return text
}

function readEmbeddedKeys(input: SourceInput, keys: KeyLog, signal?: StopSignal): Promise<void> {
  const sink: PacketSink = { hasStart: true, keys, addPacket: () => undefined, nameHost: () => undefined }
  return PCAPNG.readPackets!(input, new FrameList(), { signal }, sink)
}
