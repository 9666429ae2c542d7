/** Runs the commands of one built CLI in one process, because starting it takes longer than reading most inputs. */
// @ts-check
import { fork } from 'node:child_process'

/** @typedef {import('./results.mjs').Run} Run */

const RUNNER = new URL('runner.mjs', import.meta.url)
const TIMEOUT_MS = 300_000

export class CliProcess {
  #cli
  #timeoutMs
  /** @type {import('node:child_process').ChildProcess | undefined} */
  #child

  /** @param {string} cli the path of the CLI's entry */
  constructor(cli, timeoutMs = TIMEOUT_MS) {
    this.#cli = cli
    this.#timeoutMs = timeoutMs
  }

  /**
   * One command at a time. If it hangs or crashes, that is its status, and the next one gets a new process.
   * @param {readonly string[]} args @returns {Promise<Run>}
   */
  run(args) {
    const child = (this.#child ??= fork(RUNNER, [this.#cli], { execArgv: [], stdio: 'ignore' }))
    return new Promise((resolve) => {
      const timer = setTimeout(() => fail('timeout'), this.#timeoutMs)
      const finish = (/** @type {Run} */ run) => {
        clearTimeout(timer)
        child.off('message', finish).off('exit', crash)
        resolve(run)
      }
      const fail = (/** @type {string} */ status) => {
        this.close()
        finish({ status, stdout: '' })
      }
      const crash = () => fail('crash')
      child.on('message', finish).on('exit', crash)
      child.send(args, (error) => error && crash())
    })
  }

  close() {
    this.#child?.kill('SIGKILL')
    this.#child = undefined
  }
}
