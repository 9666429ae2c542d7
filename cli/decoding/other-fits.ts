/** Lists the other ways to decode ambiguous bytes, with the options that select each. */
import type { Candidate, FrameSpec } from '../../codec/index.ts'
import {
  getApi,
  namesAt,
  groupCandidates,
  isOfMessage,
  isPart,
  labelOfFormat,
  listAlikeVersions,
  listFormats,
} from '../../codec/index.ts'
import type { DiagnosedFrame } from './decode-frames.ts'

export interface OtherFit {
  /** `Fetch response v12`. */
  readonly what: string
  readonly why: string
  readonly spec: FrameSpec
}

/** The internal topics that undecoded records could belong to. */
const topicFits = ({ found, spaces }: Pick<DiagnosedFrame, 'found' | 'spaces'>): OtherFit[] =>
  [...new Set(spaces.map(({ subject }) => subject.possibleTopic))].flatMap((topic) =>
    topic === undefined
      ? []
      : {
          what: `records of ${topic}`,
          why: `Their keys or values fit this topic, but not conclusively. To decode them: --topic ${topic}`,
          spec: found.spec,
        },
  )

/**
 * Possible topics; for a frame that is a guess also everything else that fits, one entry for each API. An entry whose
 * versions an explanation or the frame itself already shows is left out.
 */
export function otherFits(frame: Pick<DiagnosedFrame, 'found' | 'diagnosis' | 'spaces'>): OtherFit[] {
  return [...topicFits(frame), ...otherReadings(frame)]
}

/** A few elements fit many versions alike, so the heading of a part names them all. */
export const listOwnVersions = ({ bytes, spec, candidates }: DiagnosedFrame['found']): Candidate[] =>
  isPart(spec) ? listAlikeVersions(bytes, spec, candidates) : []

const FITS_WITH_SIZE = 'The first 4 bytes can also be a wrong size, or the size of a truncated frame.'

function otherReadings({ found, diagnosis }: Pick<DiagnosedFrame, 'found' | 'diagnosis'>): OtherFit[] {
  if (found.sure) return []
  const offered = [found.spec, diagnosis.spec, ...diagnosis.explanations.filter(({ asIs }) => asIs)]
  const inHeading = listOwnVersions(found)
  const likely = found.candidates.filter(
    (one) => (one.clean || one.isRival) && !one.isAbsurd && !inHeading.includes(one),
  )
  return groupCandidates(likely)
    .sort((a, b) => Number(b.best.isRival === true) - Number(a.best.isRival === true))
    .filter(({ all }) => all.some(({ spec }) => !offered.some((one) => isSame(spec, one))))
    .map(({ best: { spec, clean }, versions }) => ({
      what: nameOf(spec, versions),
      why: `${clean ? 'The bytes fit.' : FITS_WITH_SIZE} To decode them this way: ${optionsFor(spec, clean)}`,
      spec,
    }))
}

const isSame = (a: FrameSpec, b: FrameSpec): boolean =>
  (['format', 'side', 'apiKey', 'version'] as const).every((key) => a[key] === b[key])

/** `Fetch response v12`, `body of Fetch response v12`, `recordset`, `SASL PLAIN`. */
export function nameOf(
  { format, side, apiKey, version }: FrameSpec,
  versions = version === undefined ? '' : `v${version}`,
): string {
  const api = apiKey === undefined ? undefined : getApi(apiKey)
  if (format.startsWith('reading:'))
    return listFormats().find(({ name }) => format === `reading:${name}`)?.label ?? format
  if (!isOfMessage({ format })) return format
  if (!api)
    return apiKey === undefined
      ? `${side ?? 'frame'} of an unknown API`
      : `${side ?? 'frame'} with the unknown API key ${apiKey}`
  const named = `${namesAt(api, version).name} ${side ?? 'frame'} ${versions}`.trimEnd()
  if (isPart({ format })) return `${labelOfFormat(format)} of ${named}`
  return format === 'body' ? `body of ${named}` : named
}

function optionsFor({ format, side, apiKey, version }: FrameSpec, isClean: boolean): string {
  const options = [format === 'size+header+body' && isClean ? '' : `--layout ${format}`]
  if (apiKey !== undefined) options.push(`--api ${getApi(apiKey)?.name ?? apiKey}`)
  if (version !== undefined) options.push(`--version ${version}`)
  if (side !== undefined) options.push(`--side ${side}`)
  return options.filter((option) => option !== '').join(' ')
}
