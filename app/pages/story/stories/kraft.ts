/** A KRaft election (KIP-595, KIP-996), and a new topic on its way through the metadata log. Any controller can be in any role. */
import type { Story, Variant } from '../story.ts'

const BROKER = 'Broker 4'
const TOPIC_RECORDS = { where: { 'value.Name': 'orders' }, label: '`{copied.recordCount}` records' }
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
    'The [brokers](glossary/#broker) must agree on which topics exist and where each partition lives. One node decides that: the active [controller](glossary/#controller). It writes each decision to the metadata log. But that node can fail too, and there must never be two that both decide.',
    'So several controllers keep copies of the log and elect one of them to lead, with a protocol called [KRaft](glossary/#kraft). This cluster has three controllers and one broker.',
    'The story has two parts. In steps 1 to 6 we shut down the leader, and a new one is elected. In steps 7 to 11 we create a topic, and follow it to the broker.',
  ],
  steps: [
    {
      id: 'quorum',
      title: 'Three voters, one leader',
      text: '[DescribeQuorum](/api/DescribeQuorum/) shows who may vote: controllers {describe.response.CurrentVoters.ReplicaId:list}. Controller {describe.response.LeaderId} is their leader. Terms of office are numbered, and this one is [epoch](glossary/#epoch) {describe.response.LeaderEpoch}. The broker only observes: it reads the log, but has no vote.',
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
      text: 'The other controllers and the broker copy the log from the leader with [Fetch](/api/Fetch/), as if it were a topic. Each asks for the first [offset](glossary/#offset) that it lacks. Here that is {follow.FetchOffset}, and nothing is there yet. Even the empty response matters, because it shows that the leader is alive.',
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
      text: '{resign.from} sends [EndQuorumEpoch](/api/EndQuorumEpoch/) to the other voters. It lists them as successors, the most up-to-date first. After a crash there would be no such message. The voters would then start the election once their fetches had failed for `controller.quorum.fetch.timeout.ms`.',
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
      text: '{preVote.from} first holds a trial: a [Vote](/api/Vote/) request with `PreVote` set. The trial changes nothing, so a node with a bad connection cannot unseat a healthy leader. {preVote.to} agrees, and with the candidate’s own vote that makes two of three. Controllers have held this trial since Kafka 4.0 (KIP-996).',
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
      text: 'Now it starts epoch {vote.ReplicaEpoch} and asks for real votes. A voter has one vote in each epoch, so there cannot be two winners. It votes only for a candidate whose log is at least as up to date as its own. So the winner has every decision that was final.',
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
      text: '{begin.to} has voted, but does not know the result yet. {begin.from} tells the voters that it has won with [BeginQuorumEpoch](/api/BeginQuorumEpoch/). Nobody tells the broker. It sends Fetch to one voter after another, until one of them is the leader or names it.',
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
      text: 'The election is over, and the second part begins. The operator sends [CreateTopics](/api/CreateTopics/) to the broker, which cannot decide this itself. It wraps the request in an [Envelope](/api/Envelope/), with the client’s identity, and forwards it to the active controller.',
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
      text: 'The controller appends two records. A TopicRecord has the name and a new id, and a PartitionRecord puts the partition on broker {copied.value.Leader}. The waiting fetches return both. The broker does not act on them yet, because the [high watermark](glossary/#high-watermark) is still {observed.HighWatermark}: no majority has stored them.',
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
      text: '{stored.from} stores the records and fetches from offset {stored.FetchOffset}, which tells the leader that it has them. With the leader, two of three voters now do. That makes the records final. Nobody waits for {resign.from}.',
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
      text: 'The controller responds to the Envelope, and the broker passes the result to the client. Independently of that, the broker’s next Fetch response has high watermark {committed.HighWatermark}. Only then does it apply the records, and create the partition on its disk.',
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
