/** Runs the model and the rules for findings over the inputs of a command. */
import { FrameList, Inspection, loadCodecs } from '../../codec/index.ts'
import type { Arguments } from '../process/command.ts'
import { readInputs } from '../input/read-inputs.ts'
import { inputOptions, resolveInputs } from '../input/input-options.ts'
import type { Io } from '../process/io.ts'
import { NODE_DECOMPRESSORS } from '../process/node-engines.ts'
import { ProgressLine } from '../process/progress.ts'

export async function inspectInputs(args: Arguments, io: Io): Promise<Inspection> {
  const list = new FrameList()
  const inspection = new Inspection(list, undefined, NODE_DECOMPRESSORS)
  inspection.model.reader.readsContents = false
  await loadCodecs()
  await readInputs(await resolveInputs(inputOptions(args), io), list, io, {
    sink: inspection.add,
    skipsIndexes: true,
    progress: new ProgressLine(io),
  })
  return inspection
}
