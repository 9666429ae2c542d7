/**
 * Reads what is pasted into a terminal, through readline. The terminal's own line buffer cannot be used: Linux cuts a
 * line after 4,095 characters, and on Windows no key ends the input.
 */
import type { Key } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import { node } from './node-modules.ts'

export interface Terminal {
  readonly input: Readable
  /** Shows what is typed. */
  readonly output: Writable | undefined
  /** Readline receives Ctrl+C as a key, so no signal is sent. */
  readonly interrupt: () => void
}

/** The text up to Ctrl+D. After Ctrl+C it never resolves, so that no command acts on a cancelled paste. */
export function readTerminal({ input, output, interrupt }: Terminal): Promise<string> {
  const options = { terminal: true, prompt: '', historySize: 0, crlfDelay: Infinity }
  const editor = node.readline.createInterface({ input, output, ...options })
  let lines = ''
  let isInterrupted = false
  // Readline itself ends the input only on an empty line, and a paste often has no final newline.
  const endOnCtrlD = (_: unknown, { ctrl, name }: Key): void => {
    if (ctrl === true && name === 'd' && editor.line !== '') editor.close()
  }
  input.prependListener('keypress', endOnCtrlD)
  editor.on('line', (line) => (lines += `${line}\n`))
  editor.on('SIGCONT', () => editor.resume())
  editor.on('SIGINT', () => {
    isInterrupted = true
    editor.close()
  })
  return new Promise((resolve, reject) => {
    editor.on('error', reject).once('close', () => {
      input.off('keypress', endOnCtrlD)
      if (editor.line !== '') output?.write('\n')
      if (isInterrupted) interrupt()
      else resolve(lines + editor.line)
    })
  })
}
