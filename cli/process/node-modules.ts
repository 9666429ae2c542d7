/** Node's modules that most commands never use. Each is loaded on first use: an import would delay every start. */

export const node = {
  get childProcess() {
    return process.getBuiltinModule('node:child_process')
  },
  get crypto() {
    return process.getBuiltinModule('node:crypto')
  },
  get dns() {
    return process.getBuiltinModule('node:dns/promises')
  },
  get http() {
    return process.getBuiltinModule('node:http')
  },
  get net() {
    return process.getBuiltinModule('node:net')
  },
  get readline() {
    return process.getBuiltinModule('node:readline')
  },
  get tls() {
    return process.getBuiltinModule('node:tls')
  },
  get zlib() {
    return process.getBuiltinModule('node:zlib')
  },
}
