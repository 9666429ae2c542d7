/** Reads the arguments of `npm test` and `.ci/run`, and divides their run into pieces: stages, and shards of the long ones. */
import { parseArgs } from 'node:util'
import type { Level } from '../../codec/testdata/levels.ts'

export type StageName = 'build' | 'types' | 'lint' | 'format' | 'unit' | 'built' | 'e2e' | 'kafka' | 'browsers'

/** As Vitest and Playwright take it: `2/4`. */
export type Shard = `${number}/${number}`

export interface RunOptions {
  readonly level: Level
  readonly stage: StageName | undefined
  readonly shard: Shard | undefined
  readonly resumes: boolean
}

export interface Piece {
  readonly stage: StageName
  readonly shard: Shard | undefined
  /** Also names its log, its report and its pass: `lint`, `e2e-2-of-4`. */
  readonly name: string
}

/** The longest starts first, and stages that wait or use one core run beside it. */
const STAGES: Readonly<Record<Level, readonly StageName[]>> = {
  quick: ['unit', 'types', 'e2e', 'built'],
  landing: ['e2e', 'types', 'lint', 'format', 'kafka', 'built', 'unit'],
  release: ['e2e', 'types', 'lint', 'format', 'kafka', 'browsers', 'built', 'unit'],
}

const SHARDED_STAGES: readonly StageName[] = ['e2e', 'unit', 'built']

/** Without `--shard`, long stages are divided too, so that an interruption loses about ten minutes at most. */
const OWN_SHARDS: Readonly<Record<Level, Partial<Record<StageName, number>>>> = {
  quick: {},
  landing: { e2e: 4, unit: 2 },
  release: { e2e: 6, unit: 4 },
}

const USAGE =
  'The options are --slow or --all, --stage NAME, --shard 1/4 and --resume. To run some tests, use `npm run test:unit -- PATH`.'

/** Throws an error for the user. */
export function parseRunOptions(args: readonly string[]): RunOptions {
  const { slow, all, stage, shard, resume = false } = readArguments(args)
  const level = all ? 'release' : slow ? 'landing' : 'quick'
  const known = STAGES[level].find((name) => name === stage)
  if (stage !== undefined && !known)
    throw new Error(`This run has no stage "${stage}". Its stages are ${STAGES[level].join(', ')}.`)
  return { level, stage: known, shard: shard === undefined ? undefined : parseShard(shard), resumes: resume }
}

function readArguments(args: readonly string[]) {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const
  try {
    return parseArgs({ args: [...args], options: { slow: flag, all: flag, stage: text, shard: text, resume: flag } })
      .values
  } catch (error) {
    throw new Error(`${(error as Error).message.split('. ')[0]!}. ${USAGE}`, { cause: error })
  }
}

function parseShard(text: string): Shard {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? []
  if (index < 1 || index > count) throw new Error(`--shard takes a number and a count, such as 1/4, and not "${text}".`)
  return `${index}/${count}`
}

const toPiece = (stage: StageName, shard?: Shard): Piece => ({
  stage,
  shard,
  name: shard === undefined ? stage : `${stage}-${shard.replace('/', '-of-')}`,
})

/** The pieces of a run, in order. A stage that is not divided belongs to the first shard. */
export function listPieces({ level, stage: chosen, shard }: RunOptions): Piece[] {
  const stages = STAGES[level].filter((stage) => chosen === undefined || stage === chosen)
  return stages.flatMap((stage) => {
    if (shard === undefined) {
      const count = OWN_SHARDS[level][stage]
      return count ? Array.from({ length: count }, (_, i) => toPiece(stage, `${i + 1}/${count}`)) : toPiece(stage)
    }
    if (SHARDED_STAGES.includes(stage)) return toPiece(stage, shard)
    return shard.startsWith('1/') ? toPiece(stage) : []
  })
}
