/** The rules for a response. They load on demand, because the editor needs them only once a response is edited. */
export { checkResponse } from '../../../codec/index.ts'
