/** The CLI on what a real cluster leaves: a broker's directory with thousands of small files, and a capture of 20 clients. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { listFolder } from '../../cli/process/folders.ts'
import { CLI } from '../build.mjs'
import { meanUsage, ROUNDS, timeCommand } from '../commands.mjs'
import { dumpLogSegments, withLogDirectory } from '../log-directory.mjs'
import { mean } from '../measure.mjs'

const CAPTURE = fileURLToPath(new URL('../../codec/testdata/incidents/large-broker-fenced.pcap.gz', import.meta.url))

/** DumpLogSegments takes one decoder for all its files, so each kind has its own run. */
const SEGMENTS = [
  { input: "segments of users' topics", pattern: /^[a-z].*\.log$/, options: [] },
  { input: 'segments of __consumer_offsets', pattern: /^__consumer_offsets.*\.log$/, options: ['--offsets-decoder'] },
]

/** @param {string} input @param {string} path */
const measureCommands = (input, path) =>
  ['summary', 'frames', 'records'].flatMap((command) => {
    const { seconds, megabytes } = meanUsage([command, path])
    const what = `wirescope ${command}, ${input}`
    return [
      { what, value: seconds, unit: 's' },
      { what, value: megabytes, unit: 'MB of memory' },
    ]
  })

/** @param {string[]} command @param {RegExp} line */
const countLines = ([program, ...args], line) =>
  execFileSync(program, args, { encoding: 'utf8', maxBuffer: 1 << 28, stdio: 'pipe' }).match(line).length

/** @param {string} folder @param {(typeof SEGMENTS)[number]} segments */
function compareWithKafka(folder, { input, pattern, options }) {
  const files = listFolder(folder, { recursive: true }).flatMap((name) =>
    pattern.test(name) ? join(folder, name) : [],
  )
  const theirs = dumpLogSegments(files)?.concat(options)
  if (!theirs) return []
  const ours = [process.execPath, CLI, 'records', ...files]
  if (countLines(ours, /\n/g) !== countLines(theirs, /^\| offset/gm))
    throw new Error(`The records of the ${input} differ.`)
  const rounds = Array.from({ length: ROUNDS }, () => [ours, theirs].map(timeCommand))
  const [own, other] = [0, 1].map((side) => mean(rounds.map((round) => round[side].cpu)))
  return [
    { what: `wirescope records, ${input}`, against: 'DumpLogSegments', value: other / own, unit: 'times as fast' },
  ]
}

export const rows = () =>
  withLogDirectory((folder) => [
    ...measureCommands("a broker's directory", folder),
    ...measureCommands('capture of 20 clients', CAPTURE),
    ...SEGMENTS.flatMap((segments) => compareWithKafka(folder, segments)),
  ])
