/** The ready-made frames that a page can begin with. */
import { exampleFrame, smallestFrame, type ApiInfo, type Side } from '../../codec/index.ts'

/** `smallest` has zeros and empty texts, `example` what an ordinary client and its broker say to each other. */
export type Filling = 'smallest' | 'example'

/** As sentences name them. */
export const FILLING_WORDS: Readonly<Record<Filling, string>> = {
  smallest: 'the smallest instance',
  example: 'the example',
}

/** One side of an API. Examples have what is at the path `at`, also if that is optional. */
export const frameOf = (filling: Filling, api: ApiInfo, side: Side, version: number, at?: string): Uint8Array =>
  filling === 'example' ? exampleFrame(api, side, version, at) : smallestFrame(api, side, version)
