/** A KRaft election (KIP-595, KIP-996), and a new topic on its way through the metadata log. Any controller can be in any role. */
import type { Story, Variant } from '../story.ts'

const BROKER = 'Broker 4'
const TOPIC_RECORDS = { where: { 'value.Name': 'orders' }, label: '`TopicRecord`, `PartitionRecord`' }
const GRANTED = { VoteGranted: true }
const IS_IDLE = { HighWatermark: (value: unknown) => Number(value) > 0 }

const kraft: Variant = {
  id: 'kraft',
  label: 'KRaft',
  recording: 'kraft',
  lanes: [
    ['operator', 'admin client'],
    [BROKER, 'observer'],
    ['{resign.from}', 'old leader'],
    ['{begin.from}', 'new leader'],
    ['{begin.to}', 'voter'],
  ],
  state: ['quorum'],
  omit: ['__cluster_metadata'],
  intro: [
    'The brokers, the servers that store partitions, must agree on which topics exist and where each partition lives. One node, the active controller, decides that and writes each decision to a log, the metadata log. But that node can fail too, and there must never be two that both decide.',
    'So several controllers keep copies of the log and elect one of them to lead, with a protocol called KRaft. This cluster has three controllers and one broker. We shut down the leader, and then create a topic.',
  ],
  steps: [
    {
      id: 'quorum',
      title: 'Three voters, one leader',
      text: '[DescribeQuorum](/api/DescribeQuorum/) lists the controllers {describe.response.CurrentVoters.ReplicaId:list} as voters, who together are the quorum. Controller {describe.response.LeaderId} leads in epoch {describe.response.LeaderEpoch}; an epoch is a numbered term of office, with at most one leader. The broker is an observer, which reads the log but has no vote.',
      arrows: {
        describe: {
          request: 'DescribeQuorum',
          from: 'operator',
          withResponse: 'LeaderId `{describe.response.LeaderId}`, epoch `{describe.response.LeaderEpoch}`',
        },
      },
      bytes: [
        {
          of: 'describe.response',
          fields: ['LeaderId', 'LeaderEpoch'],
          context: ['CurrentVoters.ReplicaId', 'Observers.ReplicaId'],
        },
      ],
      explains: ['DescribeQuorum'],
    },
    {
      id: 'fetch',
      title: 'Everyone fetches the metadata log',
      text: 'The log is a partition of the topic `__cluster_metadata`, and voters and brokers copy it from the leader with [Fetch](/api/Fetch/). An offset is a position in the log, and they ask for the next one, {follow.FetchOffset}. Even an empty response matters, because it shows that the leader is alive.',
      arrows: {
        follow: { request: 'Fetch', notFrom: BROKER, partner: IS_IDLE, withResponse: true },
        observe: { request: 'Fetch', from: BROKER, partner: IS_IDLE, withResponse: true },
      },
      bytes: [{ of: 'follow', fields: ['FetchOffset'], context: ['CurrentLeaderEpoch', 'ReplicaId'] }],
    },
    {
      id: 'resign',
      title: 'The leader resigns',
      note: '{resign.from} is told to shut down',
      text: '{resign.from} sends [EndQuorumEpoch](/api/EndQuorumEpoch/) to the other voters, with its preferred successors, the most up-to-date first. After a crash there would be no such message. The voters would then start the election when their fetches had failed for long enough.',
      arrows: {
        resign: { request: 'EndQuorumEpoch', label: 'prefers `{resign.CandidateId}`' },
        resignToo: { request: 'EndQuorumEpoch', notTo: '{resign.to}', label: 'prefers `{resignToo.CandidateId}`' },
      },
      bytes: [{ of: 'resign', fields: ['CandidateId'], context: ['LeaderId', 'LeaderEpoch'] }],
      explains: ['EndQuorumEpoch'],
    },
    {
      id: 'pre-vote',
      title: 'A voter asks whether it could win',
      text: '{preVote.from} sends the others a [Vote](/api/Vote/) request with `PreVote` set, still in epoch {preVote.ReplicaEpoch}. This trial makes it a prospective candidate, binds nobody, and keeps a node with a bad connection from unseating a healthy leader. {preVote.to} is the first to agree, and with the asker’s own vote that makes two of three.',
      arrows: {
        preVoted: { response: 'Vote', where: GRANTED, partner: { PreVote: true }, label: 'granted' },
        preVote: { requestOf: 'preVoted' },
      },
      bytes: [
        { of: 'preVote', fields: ['PreVote'], context: ['ReplicaEpoch'] },
        { of: 'preVoted', fields: ['VoteGranted'] },
      ],
    },
    {
      id: 'vote',
      title: 'A majority elects it',
      text: 'Now it becomes a candidate in epoch {vote.ReplicaEpoch} and asks for real votes, saying where its log ends. A voter has one vote in each epoch, and gives it only to a candidate whose log is at least as up to date as its own. So there cannot be two winners, and the winner has every decision that a majority had stored.',
      arrows: {
        voted: { response: 'Vote', where: GRANTED, partner: { PreVote: false }, label: 'granted' },
        vote: { requestOf: 'voted' },
      },
      bytes: [
        { of: 'vote', fields: ['ReplicaEpoch', 'LastOffset'], context: ['LastOffsetEpoch', 'PreVote'] },
        { of: 'voted', fields: ['VoteGranted'] },
      ],
      explains: ['Vote'],
    },
    {
      id: 'begin',
      title: 'The new leader announces itself',
      text: 'Since it voted, {begin.to} has been unattached: in the new epoch, but without a leader. {begin.from} tells the voters that it has won with [BeginQuorumEpoch](/api/BeginQuorumEpoch/), and opens its epoch with a control record in the log. Nobody tells the broker, which tries the voters with Fetch until one of them is the leader or names it.',
      arrows: {
        begin: { request: 'BeginQuorumEpoch', from: '{vote.from}', notTo: '{resign.from}', withResponse: true },
        found: { response: 'Fetch', from: '{vote.from}', to: BROKER, where: { recordCount: 1 } },
      },
      bytes: [{ of: 'begin', fields: ['LeaderId', 'LeaderEpoch'] }],
      explains: ['BeginQuorumEpoch'],
    },
    {
      id: 'create',
      state: [],
      title: 'A client asks for a topic',
      text: 'The operator sends [CreateTopics](/api/CreateTopics/) to the broker, which cannot decide this itself. It wraps the request in an [Envelope](/api/Envelope/), with the client’s identity, and forwards it to the active controller.',
      arrows: {
        create: { request: 'CreateTopics' },
        envelope: { request: 'Envelope', where: { Name: 'orders' }, partner: { ErrorCode: 0 } },
      },
      bytes: [{ of: 'envelope', fields: ['Topics.Name'], context: ['NumPartitions', 'RequestPrincipal.Name'] }],
      explains: ['CreateTopics', 'Envelope'],
    },
    {
      id: 'records',
      title: 'The decision becomes two records',
      text: 'The controller appends a TopicRecord with the name and a new id, and a PartitionRecord that puts the partition on broker {copied.value.Leader}. The waiting fetches return both, but the broker does not act on them yet: they lie beyond the high watermark, {observed.HighWatermark}, which is the end of what a majority has stored.',
      arrows: {
        copied: { response: 'Fetch', to: '{begin.to}', ...TOPIC_RECORDS },
        observed: { response: 'Fetch', to: BROKER, ...TOPIC_RECORDS },
      },
      bytes: [{ of: 'observed', fields: ['value.Name', 'value.Leader'], context: ['HighWatermark', 'baseOffset'] }],
      state: ['partition:__cluster_metadata-0'],
    },
    {
      id: 'majority',
      title: 'A majority has the records',
      text: '{stored.from} stores the records and fetches from offset {stored.FetchOffset}, which tells the leader that it has them. With the leader, two of three voters now do. The records are committed, which means final, without waiting for {resign.from}.',
      arrows: {
        stored: {
          request: 'Fetch',
          from: '{begin.to}',
          test: (fetch, arrow) => Number(fetch.get('FetchOffset')) > Number(arrow('copied').get('baseOffset')),
        },
      },
      bytes: [{ of: 'stored', fields: ['FetchOffset'], context: ['ReplicaId'] }],
      state: ['partition:__cluster_metadata-0'],
    },
    {
      id: 'apply',
      title: 'The broker applies them',
      text: 'The controller responds to the Envelope, and the broker passes the result to the client. Independently of that, the broker’s next Fetch response brings high watermark {committed.HighWatermark}. Only then does it apply the records, and create the partition on its disk.',
      arrows: {
        committed: { response: 'Fetch', to: BROKER, where: { HighWatermark: '{stored.FetchOffset}' } },
        unwrapped: { responseTo: 'envelope' },
        created: { responseTo: 'create' },
      },
      bytes: [
        { of: 'committed', fields: ['HighWatermark'] },
        { of: 'created', fields: ['TopicId'], context: ['Topics[0].ErrorCode'] },
      ],
      state: ['partition:__cluster_metadata-0'],
    },
    {
      id: 'describe',
      state: [],
      title: 'The broker knows the topic',
      text: 'Asked about {known.response.Name}, the broker responds from its own copy of the log, without asking a controller. Every broker applies the log at its own pace. So just after a topic is created, one of them may still respond with [UNKNOWN_TOPIC_OR_PARTITION](errors/#UNKNOWN_TOPIC_OR_PARTITION).',
      arrows: { known: { request: 'DescribeTopicPartitions', withResponse: 'LeaderId `{known.response.LeaderId}`' } },
      bytes: [{ of: 'known.response', fields: ['TopicId', 'LeaderId'], context: ['Name'] }],
      explains: ['DescribeTopicPartitions', 'UNKNOWN_TOPIC_OR_PARTITION'],
    },
  ],
  ending: {
    text: [
      'A controller is elected by a majority of the voters, for one epoch. A new topic is a few records in the metadata log: they count once a majority has them, and reach the brokers because every broker fetches that log.',
      'Three controllers can lose one, and five can lose two. Without a majority there is no active controller, so no topic can be created and no partition can get a new leader.',
    ],
    settings: [
      ['process.roles', 'Whether a node is a `broker`, a `controller`, or both.'],
      ['controller.quorum.bootstrap.servers', 'Where a node looks for the controllers.'],
      [
        'controller.quorum.fetch.timeout.ms',
        'How long a voter goes without a successful fetch before it seeks election. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'kraft',
  title: 'A controller is elected',
  keywords: ['KRaft', 'Raft', 'controller', 'quorum', 'election', 'leader election', 'metadata log'],
  variants: [kraft],
} satisfies Story
