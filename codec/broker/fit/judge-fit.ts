/** Whether records pass the limits of a client and a broker, and the largest value that does. */
import { MAX_WIRE_BYTES, type PlannedRecords, type PlannedRequest } from './produce-sizes.ts'
import { BROKER_LIMITS, type SizeClient, type SizeLimit } from './size-limits.ts'

export interface FitQuestion {
  readonly client: SizeClient
  readonly records: PlannedRecords
  readonly request: PlannedRequest
  /** The limits that do not have their defaults, by name. */
  readonly settings: Readonly<Partial<Record<string, number>>>
}

export interface LimitCheck {
  readonly limit: SizeLimit
  readonly counted: number
  /** Negative if there are bytes to spare. */
  readonly excess: number
  /** The largest value that passes this limit; -1 if not even an empty one does. */
  readonly maxValue: number
  /** Whether the numbers rest on a compressed size. */
  readonly isEstimate: boolean
}

export interface Fit {
  /** In the order in which a record meets them. */
  readonly checks: readonly LimitCheck[]
  /** The first that is exceeded. It gives the error. */
  readonly refusing: LimitCheck | undefined
  /** The one that decides the largest value. */
  readonly tightest: LimitCheck
}

/** In the order in which a record meets them. */
export const listSizeLimits = (client: SizeClient): SizeLimit[] => [...client.limits, ...BROKER_LIMITS]

/** Another value is taken to compress as well as the measured one. What a codec adds to a short one does not grow. */
function withValue(records: PlannedRecords, value: number): PlannedRecords {
  const { compressedValue: measured } = records
  if (measured === undefined) return { ...records, value }
  const ratio = measured < records.value ? measured / records.value : 1
  return { ...records, value, compressedValue: Math.ceil(measured + (value - records.value) * ratio) }
}

function findMaxValue(fits: (value: number) => boolean): number {
  let [fitting, tooLarge] = [-1, MAX_WIRE_BYTES + 1]
  while (tooLarge - fitting > 1) {
    const middle = Math.floor((fitting + tooLarge) / 2)
    if (fits(middle)) fitting = middle
    else tooLarge = middle
  }
  return fitting
}

export function judgeFit({ client, records, request, settings }: FitQuestion): Fit {
  const checks = listSizeLimits(client).map((limit): LimitCheck => {
    const allowed = settings[limit.name] ?? limit.default
    const counted = limit.measure(records, request)
    const maxValue = findMaxValue((value) => limit.measure(withValue(records, value), request) <= allowed)
    const isEstimate = limit.isCompressed && records.compressedValue !== undefined
    return { limit, counted, excess: counted - allowed, maxValue, isEstimate }
  })
  return {
    checks,
    refusing: checks.find(({ excess }) => excess > 0),
    tightest: checks.reduce((tightest, check) => (check.maxValue < tightest.maxValue ? check : tightest)),
  }
}
