/** Reads pasted text and diagnoses frames in a worker, so that neither blocks the page. */
import { expose, wrap, type Endpoint } from 'comlink'
import type { InputForm, Range, SchemaSources } from '../../codec/index.ts'
import { diagnoseFrame, holdsFrame, readBytes, readInput } from './engine.ts'
import type { InputResult } from './paste-types.ts'
import { readPart } from './read-part.ts'
import { serveInWorker } from './worker-scope.ts'

function createApi(page: Endpoint) {
  const emitStep = wrap<(step: string) => void>(page)
  async function read(
    input: string | Blob,
    form: InputForm | undefined,
    schemas?: SchemaSources,
    part?: Range,
  ): Promise<InputResult> {
    const content = typeof input === 'string' ? input : new Uint8Array(await input.arrayBuffer())
    const readAll = (all: typeof content): Promise<InputResult> =>
      readInput(all, form, (step) => void emitStep(step), schemas)
    return part && typeof content === 'string' ? readPart(content, part, readAll) : readAll(content)
  }
  return { read, readBytes, holdsFrame, diagnoseFrame }
}

export type PasteApi = ReturnType<typeof createApi>
export const serve = (page: Endpoint): void => expose(createApi(page), page)

serveInWorker(serve)
