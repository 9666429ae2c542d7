/** The new fields that get something other than Kafka's default: a derived value, the request's value, or a stand-in. */
import { ECHOED_FIELDS } from '../../schema/identifying-fields.ts'
import type { ResolvedField, StructValue, Value } from '../../schema/types.ts'
import { createTopicStandIn } from '../element-keys.ts'
import type { Filler, Fitting, MemberValue } from './carry-over.ts'
import { elementsOf, structsIn } from './conversions.ts'

const CLIENT_METRICS = 16

/** By message and path. With the default, each of these requests would do something else than before. */
const DERIVED: Readonly<Record<string, Filler>> = {
  // As `JoinGroupRequest` reads v0. With -1, a broker removes the member at once.
  'JoinGroupRequest body.RebalanceTimeoutMs': ({ sessionTimeoutMs = 0 }) => ({
    source: 'derived',
    origin: 'SessionTimeoutMs',
    value: sessionTimeoutMs as Value,
  }),
  // An empty array lists all types (KIP-1142).
  'ListConfigResourcesRequest body.ResourceTypes': () => ({
    source: 'derived',
    origin: 'v0, which lists only client metrics',
    value: [CLIENT_METRICS],
  }),
}

export const findDerivation = (message: string, path: string): Filler | undefined => DERIVED[`${message} ${path}`]

/** The value of a request that a struct of its response repeats. */
type Repetition = (request: StructValue, response: StructValue) => MemberValue

const hasError = ({ errorCode = 0 }: StructValue): boolean => errorCode !== 0

/** By message and path. The old layout has room for the first subject only. */
const REPEATED: Readonly<Record<string, Repetition>> = {
  'FindCoordinatorResponse body.Coordinators[].Key': ({ coordinatorKeys }) => elementsOf(coordinatorKeys)[0],
  'OffsetFetchResponse body.Groups[].GroupId': ({ groups }) => structsIn(groups)[0]?.groupId,
  'AddPartitionsToTxnResponse body.ResultsByTransaction[].TransactionalId': ({ transactions }) =>
    structsIn(transactions)[0]?.transactionalId,
  'LeaveGroupResponse body.Members': ({ members }, response) => {
    const [first] = structsIn(members)
    if (!first || hasError(response)) return undefined
    return [{ memberId: first.memberId, groupInstanceId: first.groupInstanceId, errorCode: 0 } as StructValue]
  },
  // Before v2, the admin client fails each feature that has no result.
  'UpdateFeaturesResponse body.Results': ({ featureUpdates }, response) =>
    hasError(response)
      ? undefined
      : structsIn(featureUpdates).map(({ feature }) => ({ feature, errorCode: 0, errorMessage: null }) as StructValue),
}

function findRepetition(message: string, path: string, { name, key }: ResolvedField): Repetition | undefined {
  const isEchoed = path === `body.${name}` && ECHOED_FIELDS.includes(name)
  if (!isEchoed) return REPEATED[`${message} ${path}`]
  return (request, response) => (hasError(response) ? undefined : request[key])
}

export interface FillOptions {
  /** The body of a response's request, in the new version. */
  readonly request?: StructValue | undefined
  /** Whether a topic that has only its name gets a made-up id, and the reverse. */
  readonly usesStandIns?: boolean
}

export const createFillerLookup =
  (message: string, { request, usesStandIns }: FillOptions): NonNullable<Fitting['findFiller']> =>
  (path, field, struct) => {
    const repeat = request && findRepetition(message, path, field)
    if (repeat)
      return (old) => {
        const value = (repeat(request, old) ?? '') as Value
        return value === '' ? undefined : { source: 'request', value }
      }
    const standIn = usesStandIns === true ? createTopicStandIn(struct, field) : undefined
    if (!standIn) return findDerivation(message, path)
    return (old) => {
      const value = standIn(old)
      return value === undefined ? undefined : { source: 'stand-in', value }
    }
  }
