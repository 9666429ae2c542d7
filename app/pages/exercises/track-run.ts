/** All stages in one go: the shell command, its output, and the port that both use. */
import { bytesToText, hexEncode } from '../../../codec/index.ts'
import { readEntries, updateEntry } from '../../features/course/stored-progress.ts'
import { DEFAULT_PORT } from './client-commands.ts'
import { sentBytes, type Stage, STAGES, TRACK } from './stages.ts'

const MAX_PORT = 65_535

/** Undefined unless the text is the number of a port. */
export function parsePort(text: string): number | undefined {
  const port = /^\d{1,5}$/.test(text.trim()) ? Number(text) : 0
  return port >= 1 && port <= MAX_PORT ? port : undefined
}

export const readPort = (): number => parsePort(String(readEntries('exercises')[TRACK.id]?.port)) ?? DEFAULT_PORT
export const savePort = (port: number): void => updateEntry('exercises', TRACK.id, { port })

export const buildStageCommand = (stage: Stage, port: number): string =>
  bytesToText(sentBytes(stage), 'printf').replace(`localhost ${DEFAULT_PORT}`, `localhost ${port}`)

/** Each stage has its own connection, and one second: longer than any Fetch of a stage may wait. */
export function buildTrackCommand(port: number): string {
  const requests = STAGES.map((stage) => hexEncode(sentBytes(stage))).join(' ')
  // The variants of nc differ in when they end, and in the options for that.
  const exchange = `{ echo $r | xxd -r -p | nc localhost ${port} & sleep 1; kill $! 2>/dev/null; } | xxd -p | tr -d "\\n"`
  return `sh -c 'n=0; for r; do n=$((n+1)); echo "stage $n: $(${exchange})"; done' sh ${requests}`
}

const LABEL = /\bstage (\d+):(.*)$/i
const HEX = /^[\da-f\s]*$/i

/** The hex after each label, by the stage's index. It goes on in the lines that follow, up to other text. */
export function readTrackOutput(text: string): Map<number, string> {
  const responses = new Map<number, string>()
  let open: number | undefined
  for (const line of text.split(/\r\n?|\n/)) {
    const [, number, rest = line] = LABEL.exec(line) ?? []
    if (number !== undefined) {
      open = STAGES[Number(number) - 1] && HEX.test(rest) ? Number(number) - 1 : undefined
      // A terminal can still show an earlier run, which must not fill the gaps of an interrupted one.
      if (Number(number) === 1) responses.clear()
      if (open !== undefined) responses.set(open, '')
    }
    if (!HEX.test(rest)) open = undefined
    if (open !== undefined) responses.set(open, responses.get(open)! + rest.replaceAll(/\s/g, ''))
  }
  return responses
}
