/** Opens the input of `decode`. A capture is read as by `wirescope frames`, and handed on as its JSON Lines. */
import { PassThrough } from 'node:stream'
import { captureForm, ConversationWriter, FrameList, hasUnreadableInput, InputError } from '../../codec/index.ts'
import { fileOf } from '../arguments.ts'
import type { Arguments } from '../command.ts'
import { noteCoverage } from '../coverage.ts'
import { type Inputs, readInputs } from '../frames/open-input.ts'
import { resolveInputs } from '../frames/tls-keys.ts'
import { type Input, openInput } from '../input.ts'
import type { Io } from '../io.ts'
import type { Progress } from '../progress.ts'

/** Throws InputError and UsageError. */
export async function openFrames(
  args: Arguments,
  io: Io,
  progress: Progress,
  isRaw: boolean,
): Promise<Input & { readonly isCapture?: true }> {
  const inputs = await resolveInputs(args, io)
  const file = fileOf({ ...args, positionals: inputs.names })
  const input = await openInput(file, io, progress, isRaw)
  // A dump such as that of `tcpdump -X` can be decrypted too.
  if (!captureForm(input.head) && (inputs.keyLogs.size === 0 || isRaw)) return input
  const list = new FrameList()
  const lines = new PassThrough({ objectMode: true, highWaterMark: 1 })
  const write: Io['write'] = (bytes) =>
    new Promise((resolve) => lines.write(Buffer.from(bytes).toString(), () => resolve()))
  writeJsonLines(inputs, list, { ...io, chunks: () => input.chunks, write }, progress).then(
    () => lines.end(),
    (error: unknown) => lines.destroy(error as Error),
  )
  const isDamaged = (): boolean => input.isDamaged() || hasUnreadableInput(list.skipped)
  return { ...input, text: lines, isDamaged, isCapture: true }
}

/** Secrets stay, because they are masked after decoding. An empty write says that live input is idle. */
async function writeJsonLines(inputs: Inputs, list: FrameList, io: Io, progress: Progress): Promise<void> {
  const writer = new ConversationWriter(list, { format: 'jsonl', showSecrets: true })
  const flush = async (): Promise<void> => {
    const output = writer.output()
    if (output.length > 0) await io.write(output)
  }
  async function* follow(chunks: Input['chunks']): Input['chunks'] {
    for await (const chunk of chunks) {
      const isIdle = chunk.length === 0
      yield chunk
      if (isIdle) writer.release()
      await flush()
      if (isIdle) await io.write('')
    }
  }
  await readInputs(inputs, list, io, { sink: writer.take, onClose: writer.close, progress, follow })
  writer.end()
  await flush()
  noteCoverage(io, list)
  if (list.length === 0) throw new InputError('The input has no Kafka frame.')
}
