/** The level of a test run, and how much of a sweep it takes. For tests only. */

/** `npm test`, `.ci/run` and `.ci/run --all`. Each runs all that the one before it does. */
export const LEVELS = ['quick', 'landing', 'release'] as const

export type Level = (typeof LEVELS)[number]

function readLevel(name = 'landing'): Level {
  const level = LEVELS.find((known) => known === name)
  if (!level) throw new Error(`TEST_LEVEL must be one of ${LEVELS.join(', ')}, and not "${name}".`)
  return level
}

export const LEVEL = readLevel(process.env['TEST_LEVEL'])

/** At most so many items, evenly spread, or those that a function accepts. */
type Choice<T> = number | ((item: T, index: number) => boolean)

/** What each level takes of what the next higher one takes. By default, `landing` takes an eighth, and the others all. */
type Sizes<Size> = Readonly<Partial<Record<Level, Size>>>

interface ListSizes<T> extends Sizes<Choice<T>> {
  /** Items that `landing` takes beside its eighth, such as those with a pinned result. */
  readonly always?: (item: T) => boolean
}

const LANDING_STEP = 8

/** How often a property is tried at this level, or which items of a list are; the same ones each time. */
export function sweep(runs: number, sizes?: Sizes<number>, level?: Level): number
export function sweep<T>(items: readonly T[], sizes?: ListSizes<T>, level?: Level): readonly T[]
export function sweep<T>(all: number | readonly T[], sizes: ListSizes<T> = {}, level = LEVEL): number | readonly T[] {
  const isInEighth = (item: T, index: number): boolean => index % LANDING_STEP === 0 || sizes.always?.(item) === true
  const {
    quick = Infinity,
    landing = typeof all === 'number' ? all / LANDING_STEP : isInEighth,
    release = Infinity,
  } = sizes
  const choices = [quick, landing, release].slice(LEVELS.indexOf(level))
  return typeof all === 'number' ? Math.ceil(Math.min(all, ...(choices as number[]))) : choices.reduceRight(choose, all)
}

function choose<T>(items: readonly T[], choice: Choice<T>): readonly T[] {
  if (typeof choice !== 'number') return items.filter(choice)
  const step = Math.max(1, Math.ceil(items.length / choice))
  return items.filter((_, index) => index % step === 0)
}

/** What nearly every client sends, and OffsetDelete, which is never flexible. */
const COMMON_APIS = new Set([
  'Produce',
  'Fetch',
  'ListOffsets',
  'Metadata',
  'OffsetCommit',
  'OffsetFetch',
  'FindCoordinator',
  'JoinGroup',
  'Heartbeat',
  'SyncGroup',
  'ApiVersions',
  'OffsetDelete',
])

export const isCommonApi = ({ name }: { readonly name: string }): boolean => COMMON_APIS.has(name)