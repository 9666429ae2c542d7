/** Candidates that differ only in their version, as one entry of a list. */
import type { Candidate } from './candidates.ts'

export interface CandidateGroup {
  /** The most likely one. */
  readonly best: Candidate
  readonly all: readonly Candidate[]
  /** `v8`, `v3 to v8`, `v0 to v3, v11`; empty for a format without versions. */
  readonly versions: string
}

/** The candidates by API, side and format, in the order of the best ones. */
export function groupCandidates(candidates: readonly Candidate[]): CandidateGroup[] {
  const groups = new Map<string, [Candidate, ...Candidate[]]>()
  for (const candidate of candidates) {
    const { format, side, apiKey } = candidate.spec
    const key = [format, side, apiKey, candidate.clean].join(' ')
    const group = groups.get(key)
    if (group) group.push(candidate)
    else groups.set(key, [candidate])
  }
  return Array.from(groups.values(), (group) => ({ best: group[0], all: group, versions: versionsText(group) }))
}

function versionsText(group: readonly Candidate[]): string {
  const versions = new Set(group.flatMap(({ spec }) => spec.version ?? []))
  const sorted = [...versions].sort((a, b) => a - b)
  const ends = sorted.filter((version) => !versions.has(version + 1))
  return sorted
    .filter((version) => !versions.has(version - 1))
    .map((first, i) => (first === ends[i] ? `v${first}` : `v${first} to v${ends[i]}`))
    .join(', ')
}
