/**
 * Rules of connecting, quotas and SCRAM credentials: `ApiVersionsRequest`, `AuthHelper`,
 * `ClientQuotasImage`, `ClientQuotaControlManager`, `ScramControlManager`.
 */
import type { Field } from './field.ts'
import { hasNoElements, inApis, isEmpty, isNotIn, isNull, isRepeatedKey, type BrokerRule } from './rule.ts'

const SOFTWARE = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/
const EXACT_MATCH = 0

const IP_QUOTAS = ['connection_creation_rate']
const CLIENT_QUOTAS = ['producer_byte_rate', 'consumer_byte_rate', 'request_percentage', 'controller_mutation_rate']
/** The largest value of each quota that is an integer. */
const MAX_QUOTAS: ReadonlyMap<unknown, number> = new Map([
  ['producer_byte_rate', 2 ** 63],
  ['consumer_byte_rate', 2 ** 63],
  ['connection_creation_rate', 2 ** 31 - 1],
])

const MAX_ROUNDING_ERROR = 1e-6

const isUnknownEntity = isNotIn('user', 'client-id', 'ip')
const mixesIp = ({ elements }: Field): boolean =>
  elements.length > 1 && elements.some((entity) => entity.get('EntityType').value === 'ip')

const isSet = (field: Field): boolean => field.sibling('Remove').value === false

function isUnknownQuota(key: Field): boolean {
  const isIp = key.parent.sibling('Entity').elements.some((entity) => entity.get('EntityType').value === 'ip')
  return !(isIp ? IP_QUOTAS : CLIENT_QUOTAS).includes(key.value as string)
}

export const CLUSTER_RULES: readonly BrokerRule[] = [
  {
    code: 'software-name',
    fields: inApis('ApiVersions', 'ClientSoftwareName', 'ClientSoftwareVersion'),
    isBroken: ({ value }) => typeof value === 'string' && !SOFTWARE.test(value),
    reaction: 'INVALID_REQUEST',
    sentence: '$ must be letters and digits, with only dots and hyphens between them.',
    fix: ({ value }) => (value as string).match(/[a-zA-Z0-9]+(?:[.-]+[a-zA-Z0-9]+)*/g)?.join('-'),
  },
  {
    code: 'cluster-and-node',
    fields: ['ApiVersions.NodeId'],
    isBroken: (node) => (node.value === -1) !== isNull(node.sibling('ClusterId')),
    reaction: 'INVALID_REQUEST',
    sentence: 'ClusterId and NodeId must both be given, or neither.',
  },
  {
    code: 'endpoint-type',
    fields: ['DescribeCluster.EndpointType'],
    isBroken: isNotIn(1, 2),
    reaction: 'UNSUPPORTED_ENDPOINT_TYPE',
    sentence: 'EndpointType must be 1 or 2.',
  },
  {
    code: 'quota-entity',
    fields: ['DescribeClientQuotas.Components[].EntityType'],
    isBroken: (type) => isUnknownEntity(type) && !isEmpty(type),
    reaction: 'UNSUPPORTED_VERSION',
    sentence: 'EntityType must be user, client-id or ip.',
  },
  {
    code: 'quota-entity',
    fields: ['DescribeClientQuotas.Components[].EntityType'],
    isBroken: (type, isRepeated) => isEmpty(type) || isRepeatedKey(type, isRepeated),
    reaction: 'INVALID_REQUEST',
    sentence: 'EntityType must not be empty or repeated.',
  },
  {
    code: 'quota-entity',
    fields: ['AlterClientQuotas.Entries[].Entity[].EntityType'],
    isBroken: isUnknownEntity,
    reaction: 'INVALID_REQUEST',
    sentence: 'EntityType must be user, client-id or ip.',
  },
  {
    code: 'quota-entity',
    fields: inApis('AlterClientQuotas', 'Entries[].Entity', 'Entries[].Entity[].EntityName'),
    isBroken: (field) => hasNoElements(field) || isEmpty(field),
    reaction: 'INVALID_REQUEST',
    sentence: '$ must not be empty.',
  },
  {
    code: 'quota-entity',
    fields: ['DescribeClientQuotas.Components', 'AlterClientQuotas.Entries[].Entity'],
    isBroken: mixesIp,
    reaction: 'INVALID_REQUEST',
    sentence: 'The entity type ip cannot be combined with another.',
  },
  {
    code: 'quota-match',
    fields: ['DescribeClientQuotas.Components[].MatchType'],
    isBroken: (type) => isNotIn(0, 1, 2)(type) || (type.value === EXACT_MATCH) === isNull(type.sibling('Match')),
    reaction: 'INVALID_REQUEST',
    sentence: 'MatchType must be 0 with a name in Match, or 1 or 2 with null.',
  },
  {
    code: 'quota-value',
    fields: ['AlterClientQuotas.Entries[].Ops[].Value'],
    isBroken: (value) => value.number <= 0 && isSet(value),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'A quota must be positive.',
  },
  {
    code: 'quota-value',
    fields: ['AlterClientQuotas.Entries[].Ops[].Value'],
    isBroken: (value) => !Number.isFinite(value.number) && isSet(value),
    reaction: 'INVALID_REQUEST',
    releases: '4.4 and later',
    sentence: 'A quota must be a finite number.',
  },
  {
    code: 'quota-value',
    fields: ['AlterClientQuotas.Entries[].Ops[].Value'],
    isBroken: (value) => value.number > (MAX_QUOTAS.get(value.sibling('Key').value) ?? Infinity) && isSet(value),
    reaction: 'INVALID_REQUEST',
    sentence: 'A byte rate must fit an int64, and a connection rate an int32.',
  },
  {
    code: 'quota-fraction',
    fields: ['AlterClientQuotas.Entries[].Ops[].Value'],
    isBroken: (value) =>
      value.number % 1 > MAX_ROUNDING_ERROR && MAX_QUOTAS.has(value.sibling('Key').value) && isSet(value),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'A byte rate or connection rate must be a whole number.',
    fix: ({ number }) => Math.ceil(number),
  },
  {
    code: 'quota-key',
    fields: ['AlterClientQuotas.Entries[].Ops[].Key'],
    isBroken: (key) => isUnknownQuota(key) && isSet(key),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 to 4.4',
    sentence: 'Key must name a quota that the entity type has.',
  },
  {
    code: 'duplicate-entity',
    fields: ['AlterClientQuotas.Entries[].Entity'],
    isBroken: ({ body, elements }, isRepeated) =>
      isRepeated(
        body,
        JSON.stringify(elements.map((part) => [part.get('EntityType').value, part.get('EntityName').value])),
      ),
    reaction: 'INVALID_REQUEST',
    releases: '4.0 and later',
    sentence: 'An entity may be listed only once.',
  },
  {
    code: 'duplicate-quota',
    fields: ['AlterClientQuotas.Entries[].Ops[].Key'],
    isBroken: isRepeatedKey,
    reaction: 'INVALID_REQUEST',
    sentence: 'A quota may be listed only once for an entity.',
  },
  {
    code: 'duplicate-user',
    fields: [
      'DescribeUserScramCredentials.Users[].Name',
      ...inApis('AlterUserScramCredentials', 'Deletions[].Name', 'Upsertions[].Name'),
    ],
    isBroken: isRepeatedKey,
    reaction: 'DUPLICATE_RESOURCE',
    releases: '4.0 and later',
    sentence: 'A user may be listed only once.',
  },
  {
    code: 'scram-credential',
    fields: inApis('AlterUserScramCredentials', 'Deletions[].Name', 'Upsertions[].Name'),
    isBroken: isEmpty,
    reaction: 'UNACCEPTABLE_CREDENTIAL',
    sentence: 'The user name must not be empty.',
  },
  {
    code: 'scram-credential',
    fields: inApis('AlterUserScramCredentials', 'Deletions[].Mechanism', 'Upsertions[].Mechanism'),
    isBroken: isNotIn(1, 2),
    reaction: 'UNSUPPORTED_SASL_MECHANISM',
    sentence: 'Mechanism must be 1 or 2.',
  },
  {
    code: 'scram-credential',
    fields: ['AlterUserScramCredentials.Upsertions[].Iterations'],
    isBroken: ({ number }) => number < 4096 || number > 16_384,
    reaction: 'UNACCEPTABLE_CREDENTIAL',
    sentence: 'Iterations must be 4096 to 16384.',
  },
]
