/** Findings, and the log that merges their occurrences. */
import type { FrameList } from '../../conversation/frame-list.ts'

export const FINDING_SEVERITIES = ['error', 'warning', 'info'] as const
export type FindingSeverity = (typeof FINDING_SEVERITIES)[number]

export interface Verdict {
  readonly severity: FindingSeverity
  /** What happened, and to which client. */
  readonly what: string
  /** What to change. */
  readonly advice: string
}

export interface Occurrence {
  readonly connection: number
  /** -1 if the connection has no frame. */
  readonly frame: number
}

export interface Finding extends Verdict {
  readonly code: string
  /** The client id, or the host of a client without one. */
  readonly client: string
  readonly count: number
  /** The first few. */
  readonly occurrences: readonly Occurrence[]
  /** The field that proves it, in the frame of the first occurrence. */
  readonly path: string | undefined
}

/** Made at the first occurrence of a finding. */
export interface Draft {
  readonly path?: string | undefined
  /** Called for each report, because later traffic can change the verdict. Undefined if it is not worth reporting. */
  readonly judge: (frames: readonly number[]) => Verdict | undefined
}

interface Entry extends Draft {
  readonly code: string
  readonly client: string
  /** A connection without frames is stored as `~index`. */
  frames: number[]
}

const MAX_ENTRIES_PER_CODE = 10_000
const MAX_LISTED = 20

export class FindingLog {
  /** Occurrences beyond the limit of different findings. */
  omitted = 0
  readonly #byCode = new Map<string, Map<string, Entry>>()

  constructor(private readonly list: FrameList) {}

  /** Occurrences with the same code and key are one finding. */
  add(code: string, key: string, client: string, { connection, frame }: Occurrence, draft: () => Draft): void {
    const entries = this.#byCode.get(code) ?? new Map<string, Entry>()
    this.#byCode.set(code, entries)
    const place = frame < 0 ? ~connection : frame
    const entry = entries.get(key)
    if (entry) entry.frames.push(place)
    else if (entries.size === MAX_ENTRIES_PER_CODE) this.omitted++
    else entries.set(key, { ...draft(), code, client, frames: [place] })
  }

  dropBefore(first: number): void {
    for (const entries of this.#byCode.values())
      for (const [key, entry] of entries) {
        entry.frames = entry.frames.filter((frame) => frame >= first)
        if (entry.frames.length === 0) entries.delete(key)
      }
  }

  /** By severity, then by time. Only occurrences that `isWanted` are counted, but the verdict considers all. */
  report(isWanted?: (occurrence: Occurrence) => boolean): Finding[] {
    const { list } = this
    const locate = (place: number): Occurrence =>
      place < 0 ? { connection: ~place, frame: -1 } : { connection: list.connection(place), frame: place }
    const findings = [...this.#byCode.values()].flatMap((entries) =>
      [...entries.values()].flatMap(({ code, client, path, frames, judge }): Finding[] => {
        const verdict = judge(frames)
        const wanted = verdict && isWanted ? frames.filter((place) => isWanted(locate(place))) : frames
        if (!verdict || wanted.length === 0) return []
        return [
          {
            ...verdict,
            code,
            client,
            path,
            count: wanted.length,
            occurrences: wanted.slice(0, MAX_LISTED).map(locate),
          },
        ]
      }),
    )
    const rank = ({ severity }: Finding): number => FINDING_SEVERITIES.indexOf(severity)
    const timeOf = ({ occurrences: [first] }: Finding): number =>
      first!.frame < 0 ? (list.connections[first!.connection]!.time ?? 0) : list.time(first!.frame)
    return findings.sort((a, b) => rank(a) - rank(b) || timeOf(a) - timeOf(b))
  }
}
