/** What the editors know about each API's errors. It loads on demand, because the help of all APIs is large. */
export { apiHelp, failRequest } from '../../../codec/index.ts'
