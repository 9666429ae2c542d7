/** Checks the evidence of findings against the frames that it names. */
import type { Layout } from '../index.ts'
import type { Summary } from '../analysis/summary/summary.ts'

/** What is wrong with it, in words. `layoutOf` gives undefined for a frame that does not exist. */
export function listEvidenceFaults(
  { findings }: Summary,
  layoutOf: (stream: number, n: number) => Layout | undefined,
): string[] {
  return findings.flatMap(({ code, evidence }) => {
    const faults = evidence.flatMap(({ text, frames, events }) => [
      ...(/^[^ ].*\.$/.test(text) && !/undefined|NaN/.test(text) ? [] : [`"${text}" is no sentence`]),
      ...(frames.length + events.length > 0 ? [] : [`"${text}" has no proof`]),
      ...(frames.some(({ paths }) => paths.join() === 'header.correlationId') ? [`"${text}" has only an id`] : []),
      // A truncated frame has no number.
      ...frames.flatMap(({ stream, n, paths }) =>
        n === null
          ? []
          : paths
              .filter((path) => (layoutOf(stream, n)?.row(path) ?? -1) < 0)
              .map((path) => `${stream}:${n} lacks ${path}`),
      ),
    ])
    if (evidence.length < 1 || evidence.length > 4) faults.push(`${evidence.length} steps`)
    return faults.map((fault) => `${code}: ${fault}`)
  })
}