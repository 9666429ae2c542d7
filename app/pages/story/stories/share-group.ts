/** Two members of a share group (KIP-932) acquire, accept, release and reject the records of one partition. */
import type { Story, Variant } from '../story.ts'

const HAS_PARTITION = { Partitions: 1 }
const ACQUIRED = ['AcquiredRecords.FirstOffset', 'AcquiredRecords.LastOffset']

const shareGroup: Variant = {
  id: 'share-group',
  label: 'Share group',
  recording: 'share-group',
  lanes: [
    ['signup', 'producer'],
    ['{jobs.to}', 'leads emails'],
    ['mailer-1', 'share consumer'],
    ['mailer-2', 'share consumer'],
    ['{join.to}', 'coordinator'],
  ],
  state: ['share:mailers'],
  cells: 'value',
  omit: ['emails-0', 'epoch', 'sequence', 'Acks', 'ShareSessionEpoch'],
  intro: [
    'In an ordinary [consumer group](/learn/group/), each partition has one consumer, and its progress is a single position. That suits ordered events, but not a queue of jobs: one slow job holds up all behind it, and a second worker has nothing to do.',
    'In a [share group](glossary/#share-group), several consumers can read the same partition, and its [leader](glossary/#leader) tracks each record separately. Here two mailers work through a topic with one partition, in which each record is an email to send.',
  ],
  steps: [
    {
      id: 'jobs',
      state: ['partition:emails-0'],
      title: 'Three jobs arrive',
      text: 'signup writes {jobs.recordCount:word} addresses to the topic “emails”, in one batch. They get [offsets](glossary/#offset) 0 to 2. Nothing about the topic is special: the queue exists only in how it is read.',
      arrows: { jobs: { request: 'Produce', withResponse: true } },
      bytes: [{ of: 'jobs', fields: ['records.value'] }],
    },
    {
      id: 'join',
      state: ['partition:emails-0'],
      title: 'The first worker joins',
      text: 'A member sends [ShareGroupHeartbeat](/api/ShareGroupHeartbeat/) regularly to the group’s [coordinator](glossary/#coordinator). One of the responses assigns partition {join.response.Partitions:list} to mailer-1. That permits it to read, but reserves no record for it.',
      arrows: {
        join: { request: 'ShareGroupHeartbeat', from: 'mailer-1', partner: HAS_PARTITION, withResponse: true },
      },
      bytes: [{ of: 'join.response', fields: ['Partitions'], context: ['MemberEpoch'] }],
      explains: ['ShareGroupHeartbeat'],
    },
    {
      id: 'acquire',
      title: 'Fetching acquires the records',
      text: 'A [ShareFetch](/api/ShareFetch/) names no offset, because the broker chooses the records. mailer-1 acquires offsets {take.response.AcquiredRecords.FirstOffset} to {take.response.AcquiredRecords.LastOffset}: they are locked for it for {lockSeconds} seconds, and no other member gets them. Their delivery count is {take.response.DeliveryCount}, as this is the first attempt.',
      arrows: { take: { request: 'ShareFetch', from: 'mailer-1', partner: { DeliveryCount: 1 }, withResponse: true } },
      bytes: [{ of: 'take.response', fields: [...ACQUIRED, 'DeliveryCount'], context: ['AcquisitionLockTimeoutMs'] }],
      explains: ['ShareFetch'],
    },
    {
      id: 'second-worker',
      state: ['share:mailers', 'partition:emails-0'],
      title: 'A second worker gets the same partition',
      text: 'mailer-2 joins and is assigned partition {joinToo.response.Partitions:list} as well, while mailer-1 keeps it. Meanwhile a fourth job arrives, at offset {fourth.response.BaseOffset}.',
      arrows: {
        joinToo: { request: 'ShareGroupHeartbeat', from: 'mailer-2', partner: HAS_PARTITION, withResponse: true },
        fourth: { request: 'Produce', withResponse: true },
      },
      bytes: [{ of: 'joinToo.response', fields: ['Partitions'], context: ['MemberEpoch'] }],
    },
    {
      id: 'overtake',
      title: 'It skips the locked records',
      text: 'The first three records are taken, so mailer-2 acquires only offset {takeToo.response.AcquiredRecords.FirstOffset}. It sends that email, and accepts the record with [ShareAcknowledge](/api/ShareAcknowledge/). The last job is done before the first: a share group does not preserve ordering.',
      arrows: {
        takeToo: { request: 'ShareFetch', from: 'mailer-2', partner: { DeliveryCount: 1 }, withResponse: true },
        accept: { request: 'ShareAcknowledge', from: 'mailer-2', withResponse: true },
      },
      bytes: [
        { of: 'takeToo.response', fields: ACQUIRED },
        { of: 'accept', fields: ['AcknowledgeTypes'], context: ['FirstOffset', 'LastOffset'] },
      ],
    },
    {
      id: 'acknowledge',
      title: 'Accept, release or reject',
      text: 'mailer-1 reports on each of its records. It accepts the first, which is done, and releases the second, which failed but is worth another try. It rejects the third, “{jobs.records[2].value}”, which can never succeed.',
      arrows: { verdicts: { request: 'ShareAcknowledge', from: 'mailer-1' } },
      bytes: [{ of: 'verdicts', fields: ['AcknowledgeTypes'], context: ['FirstOffset', 'LastOffset'] }],
      explains: ['ShareAcknowledge'],
    },
    {
      id: 'state',
      title: 'The broker saves each record’s state',
      text: 'Before it responds, the broker sends the outcome in [WriteShareGroupState](/api/WriteShareGroupState/) to the share coordinator, which stores it in case of a crash. The accepted record is now acknowledged and the rejected one archived, and neither will be delivered again. The released one is available again, since it has not reached the delivery limit.',
      arrows: {
        save: { request: 'WriteShareGroupState', label: 'offsets `0` to `2`', withResponse: true },
        saved: { responseTo: 'verdicts' },
      },
      bytes: [{ of: 'save', fields: ['DeliveryState'], context: ['StateBatches.FirstOffset'] }],
      explains: ['WriteShareGroupState'],
    },
    {
      id: 'redeliver',
      title: 'The released record is delivered again',
      text: 'The next ShareFetch of mailer-2 acquires offset {again.response.AcquiredRecords.FirstOffset}, with delivery count {again.response.DeliveryCount}. The response contains all {again.response.recordCount:word} records, because the broker sends the batch as it is stored. `AcquiredRecords` says which of them count, and the client library skips the others.',
      arrows: { again: { request: 'ShareFetch', from: 'mailer-2', partner: { DeliveryCount: 2 }, withResponse: true } },
      bytes: [{ of: 'again.response', fields: [...ACQUIRED, 'DeliveryCount'], context: ['recordCount'] }],
    },
    {
      id: 'done',
      title: 'The second attempt succeeds',
      text: 'mailer-2 accepts the record, and all four jobs are settled. The group’s start offset can now move past them, although no message here shows that yet. The records stay in the partition until [retention](glossary/#retention) deletes them, so other groups can still read them.',
      arrows: {
        done: { request: 'ShareAcknowledge', from: 'mailer-2', withResponse: true },
        saveAgain: { request: 'WriteShareGroupState', label: 'offset `{done.FirstOffset}`', withResponse: true },
      },
      bytes: [{ of: 'saveAgain', fields: ['DeliveryState'], context: ['StateBatches.FirstOffset', 'DeliveryCount'] }],
    },
  ],
  values: { lockSeconds: (arrow) => Number(arrow('take.response').get('AcquisitionLockTimeoutMs')) / 1000 },
  ending: {
    text: [
      'A fetch acquires records under a lock that expires. Accepting or rejecting a record settles it. Releasing it makes it available again to any member that is assigned the partition, and its next delivery has a higher count.',
      'If a worker hangs, its locks run out, which has the same effect as a release. So a job can run twice, and should be safe to repeat. A record that keeps failing is archived when it reaches the delivery limit.',
    ],
    settings: [
      [
        'share.acknowledgement.mode',
        '`explicit`, as here, lets the consumer judge each record. With the default, `{default}`, the next poll or commit accepts them all.',
      ],
      ['share.auto.offset.reset', 'On the group: where it starts. The default is `{default}`; here it is `earliest`.'],
      [
        'group.share.record.lock.duration.ms',
        'On the broker: how long a lock lasts, unless the group has its own setting. The default is {default}.',
      ],
      [
        'group.share.delivery.count.limit',
        'On the broker: how many times a record is delivered at most, unless the group has its own setting. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'share-group',
  title: 'Workers share a partition',
  keywords: ['share group', 'queue', 'redelivery'],
  variants: [shareGroup],
} satisfies Story
