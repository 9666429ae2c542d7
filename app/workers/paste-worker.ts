/** Reads pasted text and diagnoses frames in a worker, so that neither blocks the page. */
import { expose, wrap, type Endpoint } from 'comlink'
import { type InputForm, installMessageFiles } from '../../codec/index.ts'
import { diagnoseFrame, holdsFrame, readBytes, readInput, readText } from './engine.ts'
import { markWords } from './pasted-words.ts'
import type { InputResult, ReadOptions } from './paste-types.ts'
import { serveInWorker } from './worker-scope.ts'

function createApi(page: Endpoint) {
  const emitStep = wrap<(step: string) => void>(page)
  async function read(
    input: string | Blob,
    form: InputForm | undefined,
    { schemas, part, pasted, known, masks }: ReadOptions,
  ): Promise<InputResult> {
    const step = (message: string): void => void emitStep(message)
    if (typeof input === 'string')
      return markWords(input, await readText(input, { form, part, known, masks }, step, schemas), pasted)
    return readInput(new Uint8Array(await input.arrayBuffer()), form, step, schemas, known)
  }
  return { read, readBytes, holdsFrame, diagnoseFrame, installMessageFiles }
}

export type PasteApi = ReturnType<typeof createApi>
export const serve = (page: Endpoint): void => expose(createApi(page), page)

serveInWorker(serve)
