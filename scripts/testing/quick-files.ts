/** Which of Vitest's files `npm test` opens. A tag filter alone would still import the others, and start their environments. */

/** Components, the built package, and our own tools. */
const SLOW_KINDS = /\.tsx$|^(?:e2e|scripts|bench)\//

const hasModuleTag = (source: string, tag: string): boolean =>
  new RegExp(String.raw`(?://|\*)\s*@module-tag\s+${tag}\b`).test(source)

export function isQuickFile(path: string, source: string): boolean {
  const isSlow = hasModuleTag(source, 'slow')
  // The tag filter then leaves only its laws.
  if (isSlow) return /\btags: 'law'/.test(source)
  return !SLOW_KINDS.test(path) || hasModuleTag(source, 'main')
}
