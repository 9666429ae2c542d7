import { set } from '../figure/figure.ts'
import type { Chapter } from './chapter.ts'

const SENT = { exchange: 'group-6', base: 'body.Assignments[0].Assignment' }
const PARTITIONS = '~.AssignedPartitions[0].Partitions'

export const ASSIGNMENT: Chapter = {
  id: 'assignment',
  lead: 'In the original protocol of [consumer groups](glossary/#consumer-group), one member is the leader, and decides who reads which partition. The leader sends this assignment in a SyncGroup request to the [coordinator](glossary/#coordinator), the broker that manages the group.',
  ideas: [
    {
      heading: 'A message inside a message',
      text: 'Groups are not only for consumers: Kafka Connect uses them to share out its tasks. So the members name their kind of group in ProtocolType. Wirescope uses that name to decode the assignment.',
      figure: {
        id: 'protocol-type',
        question: 'Invent a protocol type. What is left of the assignment?',
        rule: 'To SyncGroup, an assignment is only bytes with a length. ProtocolType tells which format the members have agreed on for these bytes.',
        rows: [{ ...SENT, fields: ['body.ProtocolType', '~'] }],
        presets: [
          {
            label: 'consumer',
            answer:
              'The length `1c` is stored plus one, so 27 bytes follow. A consumer reads them as partition 0 of “letters”.',
          },
          {
            label: 'my-own',
            edits: [set('body.ProtocolType', 'my-own')],
            answer:
              'Seven fields become one, with the same `1c` and the same 27 bytes. SyncGroup only carries these bytes. The members must agree among themselves on what the bytes mean.',
          },
        ],
      },
    },
    {
      heading: 'The inner format has its own version',
      text: 'This request is SyncGroup v5, which is a [flexible version](glossary/#flexible-version). The assignment inside it has a version number of its own. The group id is outside the assignment, and the topic’s name is inside.',
      figure: {
        id: 'two-encodings',
        question: 'Call the group “letters” too. Do both names get the same bytes?',
        rule: 'No version of the consumer’s assignment format is flexible. Its strings and arrays have classic lengths, even inside a flexible request.',
        rows: [{ ...SENT, fields: ['body.GroupId', '~.length..~.version', '~.AssignedPartitions[0].Topic'] }],
        presets: [
          { label: 'readers', answer: 'The group id and the topic’s name both have seven letters.' },
          {
            label: 'letters',
            edits: [set('body.GroupId', 'letters')],
            answer:
              'No, one word has two encodings in one frame. Outside the assignment, it has the compact length `08`. Inside, it has the classic length `00 07`.',
          },
        ],
      },
    },
    {
      heading: 'From the leader to each member',
      text: 'Every member gets its own assignment in its SyncGroup response. This group has a single member, which is also its leader. The topic “letters” has only one partition.',
      figure: {
        id: 'passed-on',
        question: 'Assign three partitions anyway. Does the coordinator object?',
        rule: 'In this protocol, the coordinator passes on to each member the bytes that the leader wrote for it. It does not check that the partitions exist.',
        rows: [
          { ...SENT, label: 'Request', about: 'from the leader', fields: ['~.length', PARTITIONS] },
          {
            exchange: 'group-6',
            side: 'response',
            base: 'body.Assignment',
            label: 'Response',
            about: 'to the member',
            fields: ['~.length', PARTITIONS],
          },
        ],
        linked: [PARTITIONS],
        presets: [
          { label: '1 partition', answer: 'The member gets the 27 bytes that the leader wrote.' },
          {
            label: '3 partitions',
            edits: [set(PARTITIONS, [0, 1, 2])],
            answer:
              'No. Both lengths grow to hex `24`, which is 35 bytes plus one. The coordinator passes on whatever the leader wrote.',
          },
        ],
      },
    },
  ],
  exchange: 'group-6',
  side: 'request',
  caption: 'All members send SyncGroup. This is the request of the leader, in a group with one member.',
  passages: [
    {
      from: 'size',
      text: 'Before this request, the members found their coordinator with FindCoordinator, and sent it JoinGroup with the topics that they subscribe to. The coordinator then picked the leader. [A second consumer joins](/learn/group/) shows all these steps, and also the newer protocol, in which the coordinator computes the assignment (ConsumerGroupHeartbeat, KIP-848).',
    },
    {
      from: 'body.GroupId',
      text: 'When a member joins or leaves, a [rebalance](glossary/#rebalance) assigns the partitions again, and the generation rises by one. A member that is still in the group and sends an old generation gets [ILLEGAL_GENERATION](errors/#ILLEGAL_GENERATION). ProtocolType must be the one with which the members joined.',
    },
    {
      from: 'body.Assignments',
      text: 'Only the leader fills this array. It holds each member’s assignment as bytes, which the coordinator passes on.',
    },
    {
      from: SENT.base,
      text: `This member gets partition {${SENT.base}.AssignedPartitions[0].Partitions[0]} of “{${SENT.base}.AssignedPartitions[0].Topic}”. After the response, it sends a Heartbeat every few seconds, and can commit its position with OffsetCommit. If the heartbeats stop for the session timeout, the coordinator removes the member, and the next rebalance begins.`,
    },
  ],
}
