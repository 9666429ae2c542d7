/**
 * Installs and starts real clients. The program of each family takes a role, then `name=value` options: `brokers`, `client`, `topic`,
 * `group`, `rate` (records a second), and what its source names. A name with a dot is a setting of the client library.
 * For librdkafka and Java's consumer, `topic` can be a list with commas.
 * It prints "ready" after its first record or assignment, and closes cleanly when its standard input ends.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { toolchainProblem } from '../../toolchains.ts'
import { CACHE, JVM_OPTIONS, LIBRARIES } from '../installed.mjs'

const HERE = import.meta.dirname
const FOLDER = join(CACHE, 'incident-clients')
const STREAMS = join(FOLDER, 'kafka-streams-4.4.0.jar')
export const PYTHON = join(FOLDER, 'python', 'bin', 'python')
const BYTEWAX_PYTHON = join(FOLDER, 'bytewax', 'bin', 'python')
const CLASS_PATH = [join(LIBRARIES, '*'), STREAMS, FOLDER].join(delimiter)
const CLIENTS = ['confluent-kafka==2.16.2', 'kafka-python==3.0.13']
const FRAMEWORKS = ['faust-streaming==0.15.6', 'faststream[kafka]==0.7.9']
const TIMEOUT_MS = 60_000

const LOG = `-Dlog4j2.configurationFile=${join(HERE, '../log4j2.properties')}`
const JAVA = ['java', ...JVM_OPTIONS, '-Xmx128m', LOG, `-Djava.io.tmpdir=${FOLDER}`, '-cp', CLASS_PATH]
const COMMANDS = {
  java: [...JAVA, 'Client'],
  librdkafka: [PYTHON, join(HERE, 'client.py'), 'librdkafka'],
  'kafka-python': [PYTHON, join(HERE, 'client.py'), 'kafka-python'],
  'franz-go': [join(FOLDER, 'client'), 'franz-go'],
  sarama: [join(FOLDER, 'client'), 'sarama'],
  python: [PYTHON, join(HERE, 'frameworks.py')],
  bytewax: [BYTEWAX_PYTHON, join(HERE, 'frameworks.py')],
  kafkajs: [process.execPath, join(HERE, 'client.mjs')],
}

const run = (command, ...options) => execFileSync(command, options, { cwd: HERE, stdio: 'inherit' })

const pipInstall = (python, packages) => run(python, '-m', 'pip', 'install', '-q', ...packages)

export function installPythonClients() {
  const problem = toolchainProblem('Python')
  if (problem !== undefined) throw new Error(problem)
  if (!existsSync(PYTHON)) run('python3', '-m', 'venv', join(FOLDER, 'python'))
  pipInstall(PYTHON, CLIENTS)
}

/** bytewax has an environment of its own, so that no other scene needs its older Python. */
export function installBytewax() {
  if (!existsSync(BYTEWAX_PYTHON) && spawnSync('python3.12', ['-m', 'venv', join(FOLDER, 'bytewax')]).status !== 0)
    throw new Error('bytewax has no build for a Python after 3.12. Put `python3.12` with its module venv on the PATH.')
  pipInstall(BYTEWAX_PYTHON, ['bytewax[kafka]==0.21.1'])
}

export function installClients() {
  installPythonClients()
  pipInstall(PYTHON, FRAMEWORKS)
  if (!existsSync(STREAMS))
    run(
      'mvn',
      '-q',
      'dependency:copy',
      '-Dartifact=org.apache.kafka:kafka-streams:4.4.0',
      `-DoutputDirectory=${FOLDER}`,
    )
  run('javac', '-proc:none', '-cp', CLASS_PATH, '-d', FOLDER, 'Client.java')
  run('go', 'build', '-o', join(FOLDER, 'client'), '.')
}

/** For the families `kcat` and `tool` (a class of Kafka's tools), `role` is the command line after the brokers. */
function commandOf(family, role, options) {
  if (family === 'kcat') return ['kcat', '-b', options.brokers, ...role.split(' ')]
  if (family !== 'tool') return [...COMMANDS[family], role, ...Object.entries(options).map((pair) => pair.join('='))]
  const [name, ...rest] = role.split(' ')
  const flag = name === 'TransactionalMessageCopier' ? '--broker-list' : '--bootstrap-server'
  return [...JAVA, `org.apache.kafka.tools.${name}`, flag, options.brokers, ...rest]
}

export function startClient(family, role, options, env = {}) {
  const [command, ...rest] = commandOf(family, role, options)
  const child = spawn(command, rest, { env: { ...process.env, ...env } })
  const ended = once(child, 'close')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text))
  const until = async (isDone, what) => {
    for (const deadline = Date.now() + TIMEOUT_MS; !isDone(); await sleep(50))
      if (Date.now() > deadline || child.exitCode !== null)
        throw new Error(`${family} ${role} did not ${what}:\n${output.slice(-1500)}`)
  }
  const done = () => until(() => child.exitCode === 0, 'end cleanly')
  return {
    done,
    output: () => output,
    ready: () => until(() => /^ready$/m.test(output), 'get ready'),
    prints: (pattern) => until(() => pattern.test(output), `print ${pattern}`),
    stop: () => (child.stdin.end(), done()),
    kill: () => (child.kill('SIGKILL'), ended),
  }
}

/** Waits until every client has printed "ready". */
export const ready = (...clients) => Promise.all(clients.map((client) => client.ready()))
