/** Everything that a person can paste: dumps, logs of clients and brokers, frames as JSON Lines. */
import { addStrays } from '../../conversation/stray-lines.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import { LogClock } from '../../diagnose/find/log-timeline.ts'
import type { TextExplanation } from '../../explain/explain-text.ts'
import { isAnsweredByErrors } from '../../explain/load-explainer.ts'
import { describeCaveats, describeReading, formatUnderstood, formatUnexplained } from '../../input/format-input.ts'
import { isInputProblem } from '../../input/model/parsed-input.ts'
import { DumpedCapture } from '../capture/capture.ts'
import { InputError, openContent } from '../read-file.ts'
import type { FileSource, ReadOptions, SourceInput } from '../source.ts'
import { FrameLister } from './frame-lister.ts'
import { findFramesInFile } from './sections.ts'
import { formatDamagedLine } from './skipped-lines.ts'

/** The last source of the table: it accepts what no other does. */
export const TEXT_SOURCE: FileSource = {
  name: 'text',
  buffersFrames: true,
  reread({ buffered }, _, frames, sink) {
    for (const frame of frames) sink(frame, buffered.get(frame)!.bytes, buffered.get(frame)!.gaps)
  },
  accepts: () => true,
  async read(input, list, options) {
    try {
      await readTextFrames(input, list, options)
    } catch (error) {
      if (!(error instanceof InputError)) throw error
      list.skip('refused-file')
      options.onRemark?.(error.message)
    }
  },
}

const MAX_NAMED_ERRORS = 3

function pointToDecode({ answers }: TextExplanation, hasFrames: boolean): string {
  const names = answers.slice(0, MAX_NAMED_ERRORS).map(({ name }) => name)
  const more = answers.length > MAX_NAMED_ERRORS ? ` and ${answers.length - MAX_NAMED_ERRORS} more` : ''
  return `This text has error messages: ${names.join(', ')}${more}. "wirescope decode" and the Decode page explain them${hasFrames ? '' : ', and say how to get the bytes'}.`
}

const logClocks = new WeakMap<FrameList, LogClock>()

/** Progress is reported after this many frames, and after each chunk. */
const PROGRESS_FRAMES = 1024

export async function readTextFrames(
  input: SourceInput,
  list: FrameList,
  options: ReadOptions,
  sectionLength?: number,
): Promise<void> {
  const { signal, form, onRemark, onProgress } = options
  let bytesRead = 0
  async function* counted(): AsyncGenerator<Uint8Array> {
    for await (const chunk of input.chunks) {
      signal?.throwIfAborted()
      yield chunk
      onProgress?.((bytesRead += chunk.length))
    }
  }
  const content = await openContent(counted(), onRemark, { onZeros: (zeros) => list.skip('zero-bytes', zeros) })
  const lister = new FrameLister(list, options)
  const dumped = new DumpedCapture(list, options)
  const caveats = new Set<string>()
  let isReadingDescribed = false
  const logClock = logClocks.get(list) ?? new LogClock()
  logClocks.set(list, logClock)
  const earlierStrays = list.strays
  const how = { signal, form, logClock, explainsErrors: onRemark !== undefined }
  for await (const section of findFramesInFile(content, how, sectionLength)) {
    const { input: found, frames, refused, count, skippedLines, damagedLines, explanation } = section
    if (explanation && section.isLast) onRemark?.(pointToDecode(explanation, list.length > 0 || count !== 0))
    if (section.strays)
      list.strays = addStrays(earlierStrays, { ...section.strays, ...(input.isNamed === true && { file: input.name }) })
    if (isInputProblem(found)) {
      if (!explanation || !isAnsweredByErrors(found)) onRemark?.(formatUnexplained(found))
      list.skip(
        ['no-bytes', 'tls-key-log', 'private-key'].includes(found.problem) ? 'text-line' : 'unparsed-line',
        skippedLines,
      )
      continue
    }
    list.skip('text-line', skippedLines)
    if (found.capture && dumped.read(found.capture, section.isLast)) continue
    if (found.understood) onRemark?.(formatUnderstood(found.understood).join(' '))
    // A prefix with a time differs from section to section.
    const reading: readonly string[] = isReadingDescribed ? [] : describeReading(found)
    isReadingDescribed ||= reading.length > 0
    for (const note of reading) onRemark?.(note)
    for (const note of describeCaveats(found.form, found.chunks))
      if (!caveats.has(note)) {
        caveats.add(note)
        onRemark?.(note)
      }
    for (const { line, reason } of refused) onRemark?.(`Line ${String(line)} cannot be encoded: ${reason}`)
    for (const line of damagedLines) onRemark?.(formatDamagedLine(line, found.form))
    list.skip('damaged-line', damagedLines.length)
    list.skip('refused-entry', refused.length)
    if (count === 0 && refused.length > 0) lister.connect()
    for await (const frame of frames) {
      lister.add(frame)
      if (list.length % PROGRESS_FRAMES === 0) onProgress?.(bytesRead)
    }
  }
  dumped.end()
}
