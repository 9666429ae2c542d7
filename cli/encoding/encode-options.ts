/** The options that say how JSON is encoded. */
import { choiceOption, integerOption, sideOption, textOption } from '../process/arguments.ts'
import type { Arguments } from '../process/command.ts'
import { type EncodeOptions, LAYOUTS } from './encode-document.ts'

export function readEncodeOptions(args: Arguments): EncodeOptions {
  const [api, version, side] = [textOption(args, 'api'), integerOption(args, 'version', 0, 32767), sideOption(args)]
  const [clientId, layout] = [textOption(args, 'client-id'), choiceOption(args, 'layout', LAYOUTS)]
  const correlationId = integerOption(args, 'correlation-id', -(2 ** 31), 2 ** 31 - 1)
  return {
    ...(api !== undefined && { api }),
    ...(version !== undefined && { version }),
    ...(side !== undefined && { side }),
    ...(layout !== undefined && { layout }),
    ...(clientId !== undefined && { clientId }),
    ...(correlationId !== undefined && { correlationId }),
  }
}
