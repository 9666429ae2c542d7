/** Decompresses in a worker, so that a large batch does not block the page. */
import { expose, transfer } from 'comlink'
import { decompress, type Decompress } from '../../codec/index.ts'

const api: Decompress = async (codec, bytes, options) => {
  const result = await decompress(codec, bytes, options)
  return transfer(result, [result.bytes.buffer])
}
expose(api)
