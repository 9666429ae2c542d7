/** How much of a large test runs: an eighth, or all of it with `npm test -- --all`. For tests only. */

/** Whether sweeps are complete. */
export const TEST_ALL = process.env.TEST_ALL === '1'

const PART = TEST_ALL ? 1 : 8

/** How often a property is tried, from the full number of runs. */
export const runs = (all: number): number => Math.ceil(all / PART)

/** Every eighth of a list, or all; the same ones each time. Items with a pinned result are always among them. */
export const someOf = <T>(all: readonly T[], isPinned?: (item: T) => boolean): readonly T[] =>
  all.filter((item, i) => i % PART === 0 || isPinned?.(item))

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

export const isCommonApi = (name: string): boolean => COMMON_APIS.has(name)

/** The common APIs, or all. */
export const someApis = <T extends { readonly name: string }>(all: readonly T[]): readonly T[] =>
  all.filter(({ name }) => TEST_ALL || isCommonApi(name))

/** A fixed number of items, evenly spread. For pages that share one template, where more would test nothing new. */
export const spreadOver = <T>(all: readonly T[], count: number): readonly T[] =>
  all.filter((_, i) => i % Math.ceil(all.length / count) === 0)

const IS_QUICK = process.env.TEST_QUICK === '1'

/** Like `runs`, for a test with the tag `law`. `npm test` runs that even in a slow file, but only this often. */
export const lawRuns = (all: number): number => (IS_QUICK ? Math.ceil(all / 64) : runs(all))

/** The cases of such a test: three in `npm test`, and otherwise all. */
export const lawCases = <T>(all: readonly T[]): readonly T[] => (IS_QUICK ? spreadOver(all, 3) : all)

/** Computes once for each name, so that the tests of a file share the analysis of a recording. */
export function memoize<T>(compute: (name: string) => T): (name: string) => T {
  const results = new Map<string, T>()
  return (name) => {
    if (!results.has(name)) results.set(name, compute(name))
    return results.get(name)!
  }
}