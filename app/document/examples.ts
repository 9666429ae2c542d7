/** The ready-made frames that a page can begin with. */
import { exampleFrame, smallestFrame, type ApiInfo, type Side } from '../../codec/index.ts'

/** `smallest` has zeros and empty strings; `example` has what an ordinary client and broker send. */
export const FILLINGS = ['smallest', 'example'] as const
export type Filling = (typeof FILLINGS)[number]

/** The name of each filling, for use in sentences. */
export const FILLING_LABELS: Readonly<Record<Filling, string>> = {
  smallest: 'the smallest instance',
  example: 'the example',
}

/** A request or response of an API. An example includes the field at the path `at`, even if it is optional. */
export const frameOf = (filling: Filling, api: ApiInfo, side: Side, version: number, at?: string): Uint8Array =>
  filling === 'example' ? exampleFrame(api, side, version, at) : smallestFrame(api, side, version)
