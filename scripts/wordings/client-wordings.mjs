/** Asks the real clients how they word each error code. The sentences are theirs, so they are never stored in the project. */
// @ts-check
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { TOOLCHAINS } from '../toolchains.ts'

const HERE = import.meta.dirname

/**
 * @typedef {object} Wording
 * @property {import('../../codec/catalog/settings/client-setting.ts').KafkaClient} client
 * @property {number} code
 * @property {string} text
 * @property {string[]} names its constant and its class, if the client prints them
 */

/** @param {string} program @param {string[]} args @param {string} cwd */
const run = (program, args, cwd) => execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' })

/** @param {string} program @param {string[]} args @returns {string[][]} */
const readRows = (program, args, cwd = HERE) =>
  run(program, args, cwd)
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.split('\t'))

/** @param {string} classPath with kafka-clients and slf4j @returns {Wording[]} */
export const readJavaWordings = (classPath) =>
  readRows('java', ['-cp', classPath, 'Wordings.java']).map(([code, name = '', exception = '', text = '']) => ({
    client: 'java',
    code: Number(code),
    text,
    names: [name, exception],
  }))

/** @param {string} library @returns {Wording[]} */
export const readLibrdkafkaWordings = (library = 'librdkafka.so.1') =>
  readRows('python3', ['librdkafka.py', library]).map(([code, name = '', text = '']) => ({
    client: 'librdkafka',
    code: Number(code),
    text,
    names: [name],
  }))

/** For each package that wordings.go imports, the module and its file of error codes. */
const GO_SOURCES = {
  sarama: { module: 'github.com/IBM/sarama@v1.63.0', file: 'errors.go' },
  older: { module: 'github.com/Shopify/sarama@v1.30.0', file: 'errors.go' },
  kerr: { module: 'github.com/twmb/franz-go@v1.22.6', file: 'pkg/kerr/kerr.go' },
}

/** Compiles only the files of error codes. The whole clients need 20 more modules and a minute of CPU time. */
function runGoClients() {
  const folder = mkdtempSync(join(tmpdir(), 'wirescope-wordings-'))
  try {
    for (const [name, { module, file }] of Object.entries(GO_SOURCES)) {
      const { Dir } = JSON.parse(run('go', ['mod', 'download', '-json', module], folder))
      mkdirSync(join(folder, name))
      writeFileSync(join(folder, name, 'errors.go'), readFileSync(join(Dir, file)))
    }
    writeFileSync(join(folder, 'go.mod'), `module wordings\n\ngo ${TOOLCHAINS.Go.minVersion}\n`)
    writeFileSync(join(folder, 'main.go'), readFileSync(join(HERE, 'wordings.go')))
    return readRows('go', ['run', 'main.go'], folder)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/** sarama, in a current and an older release, and franz-go. @returns {Wording[]} */
export const readGoWordings = () =>
  runGoClients().flatMap(([client, code, printed = '']) => {
    if (code === '0' || printed.endsWith(`= ${code}`)) return []
    const [, name, text = ''] = /^(?:kafka server: |([A-Z_]+): )?(.*)/.exec(printed) ?? []
    return { client: client === 'sarama' ? client : 'franz-go', code: Number(code), text, names: name ? [name] : [] }
  })

/** @returns {Wording[]} */
export function readKafkaJsWordings() {
  /** @type {{ errorCodes: { code: number, type: string, message: string }[] }} */
  const { errorCodes } = createRequire(import.meta.url)('kafkajs/src/protocol/error.js')
  return errorCodes.map(({ code, type, message }) => ({ client: 'kafkajs', code, text: message, names: [type] }))
}
