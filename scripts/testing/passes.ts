/** Records which pieces of a run have passed, so that `--resume` can skip them. */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { globSync, lstatSync, mkdirSync, readFileSync, readlinkSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Level } from '../../codec/testdata/levels.ts'
import type { Piece } from './pieces.ts'

/** A file with another version is ignored, and its piece runs again. */
const FORMAT_VERSION = 1

export interface Pass {
  readonly passed: number
  readonly ms: number
}

const EXECUTABLE = 0o100

/** Hashes every file that is not ignored, committed or not. Undefined outside a Git repository. */
export function hashTree(): string | undefined {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-per-directory=.gitignore']
  const { status, stdout } = spawnSync('git', args, { encoding: 'utf8', maxBuffer: Infinity })
  if (status !== 0) return undefined
  const hash = createHash('sha256')
  for (const path of [...new Set(stdout.split('\0'))].sort()) {
    const stats = path === '' ? undefined : lstatSync(path, { throwIfNoEntry: false })
    if (!stats || stats.isDirectory()) continue
    const content = stats.isSymbolicLink() ? readlinkSync(path) : readFileSync(path)
    hash.update(`${path}\0${stats.mode & EXECUTABLE} ${content.length}\0`).update(content)
  }
  return hash.digest('hex')
}

/** The variables that choose tests or their cases, such as the seed. */
const listSettings = (): [string, string | undefined][] =>
  Object.entries(process.env)
    .filter(([name]) => /^(?:TEST|WALK|E2E)_/.test(name) && name !== 'TEST_STRICT' && name !== 'TEST_PASSES')
    .sort()

/** The passes of the working tree as it is now, with this level and seed. */
export class Passes {
  readonly #tree: string
  readonly #folder: string
  readonly #isStrict: boolean

  constructor(tree: string, level: Level, isStrict: boolean) {
    const key = createHash('sha256').update(JSON.stringify([tree, level, process.version, listSettings()]))
    this.#tree = tree
    // `.ci/run` tests a copy, and keeps its passes in the checkout.
    this.#folder = join(process.env['TEST_PASSES'] ?? '.cache/passes', key.digest('hex').slice(0, 32))
    this.#isStrict = isStrict
  }

  #pathOf({ name }: Piece, isStrict: boolean): string {
    return join(this.#folder, `${name}${isStrict ? '.strict' : ''}.json`)
  }

  /** A run that is not strict may have skipped the tests that need a missing program, so a strict one ignores its passes. */
  find(piece: Piece): Pass | undefined {
    const strict = readPass(this.#pathOf(piece, true))
    return this.#isStrict ? strict : (strict ?? readPass(this.#pathOf(piece, false)))
  }

  /** Nothing is recorded if a file has changed during the run. */
  record(piece: Piece, { passed, ms }: Pass): void {
    if (hashTree() !== this.#tree) return
    const path = this.#pathOf(piece, this.#isStrict)
    mkdirSync(this.#folder, { recursive: true })
    writeFileSync(`${path}.new`, JSON.stringify({ version: FORMAT_VERSION, passed, ms }))
    renameSync(`${path}.new`, path)
  }

  /** After a failure: deletes each earlier pass that can hold the failed test. */
  forget({ stage, name }: Piece): void {
    const mayOverlap = (file: string): boolean => file.startsWith(`${name}.`) || countOf(file) !== countOf(name)
    for (const file of globSync(`${stage}[-.]*`, { cwd: this.#folder }).filter(mayOverlap))
      rmSync(join(this.#folder, file))
  }
}

/** The count of shards in the name of a piece or of its file; undefined for a whole stage. */
const countOf = (name: string): string | undefined => /-of-(\d+)/.exec(name)?.[1]

function readPass(path: string): Pass | undefined {
  try {
    const { version, passed, ms } = JSON.parse(readFileSync(path, 'utf8')) as Pass & { version: number }
    return version === FORMAT_VERSION ? { passed, ms } : undefined
  } catch {
    return undefined
  }
}
