/** Reads pasted text and diagnoses frames in a worker, so that neither blocks the page. */
import { expose, wrap, type Endpoint } from 'comlink'
import type { InputForm, SchemaSources } from '../../codec/index.ts'
import { diagnoseFrame, readBytes, readInput } from './engine.ts'
import type { InputResult } from './paste-types.ts'

const emitStep = wrap<(step: string) => void>(self as Endpoint)

async function read(input: string | Blob, form: InputForm | undefined, schemas?: SchemaSources): Promise<InputResult> {
  const content = typeof input === 'string' ? input : new Uint8Array(await input.arrayBuffer())
  return readInput(content, form, (step) => void emitStep(step), schemas)
}

const api = { read, readBytes, diagnoseFrame }
export type PasteApi = typeof api
expose(api, self as Endpoint)
