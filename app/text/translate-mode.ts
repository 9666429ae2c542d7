/** For a label that is sometimes words and sometimes a name, which a browser must not translate. */
import { getApi } from '../../codec/index.ts'

/** Such as `GroupId`, `NOT_CONTROLLER`, `linger.ms`, `v9` or `-1`. */
const IDENTIFIER = /^.+[A-Z]|\w[_.]\w|^v?-?\d+$/

const isName = (word: string): boolean => IDENTIFIER.test(word) || getApi(word)?.name === word

/** The `translate` attribute for a label: "no" if it has only names and numbers. */
export const translateMode = (label: string): 'no' | undefined => (label.split(' ').every(isName) ? 'no' : undefined)
