/** Node's modules that most commands never use. Each is loaded on first use: an import would delay every start. */
import type * as ChildProcess from 'node:child_process'
import type * as Crypto from 'node:crypto'
import type * as Dns from 'node:dns/promises'
import type * as Http from 'node:http'
import type * as Net from 'node:net'
import type * as Readline from 'node:readline'
import type * as Tls from 'node:tls'
import type * as Zlib from 'node:zlib'
import { createRequire } from 'node:module'

const load = createRequire(import.meta.url)

export const node = {
  get childProcess() {
    return load('node:child_process') as typeof ChildProcess
  },
  get crypto() {
    return load('node:crypto') as typeof Crypto
  },
  get dns() {
    return load('node:dns/promises') as typeof Dns
  },
  get http() {
    return load('node:http') as typeof Http
  },
  get net() {
    return load('node:net') as typeof Net
  },
  get readline() {
    return load('node:readline') as typeof Readline
  },
  get tls() {
    return load('node:tls') as typeof Tls
  },
  get zlib() {
    return load('node:zlib') as typeof Zlib
  },
}
