/** Rules of share sessions and acknowledgements (KIP-932, KIP-1222): `KafkaApis`, `SharePartitionManager`. */
import type { Field } from './field.ts'
import { hasNoElements, inApis, isNull, type BrokerRule } from './rule.ts'

const BOTH = 'ShareFetch ShareAcknowledge'
const BATCHES = 'Topics[].Partitions[].AcknowledgementBatches'
export const MAX_SHARE_MEMBER_ID = 36
const RENEW = 4

const isRenewal = ({ body }: Field): boolean => body.get('IsRenewAck').value === true

export const SHARE_RULES: readonly BrokerRule[] = [
  {
    code: 'share-id',
    fields: inApis(BOTH, 'GroupId'),
    isBroken: isNull,
    reaction: 'INVALID_REQUEST',
    releases: '4.2 and later',
    sentence: 'GroupId must not be null.',
  },
  {
    code: 'share-id',
    fields: inApis(BOTH, 'MemberId'),
    isBroken: ({ value }) => typeof value !== 'string' || value === '' || value.length > MAX_SHARE_MEMBER_ID,
    reaction: 'INVALID_REQUEST',
    releases: '4.2 and later',
    sentence: 'MemberId must have 1 to 36 characters.',
  },
  {
    code: 'renewal-fetches',
    fields: inApis('ShareFetch', 'MaxWaitMs', 'MinBytes', 'MaxBytes', 'MaxRecords'),
    isBroken: (limit) => limit.value !== 0 && isRenewal(limit),
    reaction: 'INVALID_REQUEST',
    sentence: 'With IsRenewAck, $ must be 0.',
    fix: () => 0,
  },
  {
    code: 'share-epoch',
    fields: [`ShareFetch.${BATCHES}`],
    isBroken: (batches) => batches.number > 0 && batches.body.get('ShareSessionEpoch').value === 0,
    reaction: 'INVALID_REQUEST',
    sentence: 'The request that opens a session (epoch 0) cannot acknowledge records.',
  },
  {
    code: 'share-epoch',
    fields: ['ShareAcknowledge.ShareSessionEpoch'],
    isBroken: ({ value }) => value === 0,
    reaction: 'INVALID_SHARE_SESSION_EPOCH',
    sentence: 'Only ShareFetch can open a session (epoch 0).',
  },
  {
    code: 'share-epoch',
    fields: inApis(BOTH, 'ShareSessionEpoch'),
    isBroken: ({ number }) => number < -1,
    reaction: 'INVALID_SHARE_SESSION_EPOCH',
    otherError: 'SHARE_SESSION_NOT_FOUND',
    sentence: 'ShareSessionEpoch must be -1 or more.',
  },
  {
    code: 'acknowledged-offsets',
    fields: inApis(BOTH, `${BATCHES}[].FirstOffset`),
    isBroken: (first) => first.number > first.sibling('LastOffset').number,
    reaction: 'INVALID_REQUEST',
    sentence: 'FirstOffset must not be above LastOffset.',
  },
  {
    code: 'acknowledged-offsets',
    fields: inApis(BOTH, BATCHES),
    isBroken: ({ elements }) =>
      elements.some((batch, i) => batch.get('FirstOffset').number < (elements[i - 1]?.get('LastOffset').number ?? -1)),
    reaction: 'INVALID_REQUEST',
    sentence: 'Acknowledged offsets must ascend from 0 without overlap.',
  },
  {
    code: 'acknowledge-types',
    fields: inApis(BOTH, `${BATCHES}[].AcknowledgeTypes`),
    isBroken: (types) =>
      hasNoElements(types) ||
      (types.number > 1 &&
        types.number !== types.sibling('LastOffset').number - types.sibling('FirstOffset').number + 1),
    reaction: 'INVALID_REQUEST',
    sentence: 'AcknowledgeTypes needs one element, or one for each offset.',
  },
  {
    code: 'acknowledge-types',
    fields: inApis(BOTH, `${BATCHES}[].AcknowledgeTypes[]`),
    isBroken: (type) => type.number < 0 || type.number > (isRenewal(type) ? RENEW : RENEW - 1),
    reaction: 'INVALID_REQUEST',
    sentence: 'The type must be 0 to 3, or 4 with IsRenewAck in v2 and later.',
  },
]
