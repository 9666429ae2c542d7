/** Computes once for each name, so that the tests of a file share the analysis of a recording. For tests only. */
export function memoize<T>(compute: (name: string) => T): (name: string) => T {
  const results = new Map<string, T>()
  return (name) => {
    if (!results.has(name)) results.set(name, compute(name))
    return results.get(name)!
  }
}