/** Where a consumer starts, and the three offsets that lag is made of. */
import type { Story, Variant } from '../story.ts'

const ASK = { request: 'OffsetFetch', from: 'shipping', withResponse: true } as const
const LIST = { request: 'ListOffsets', from: 'shipping', withResponse: true } as const
const COMMIT = { request: 'OffsetCommit', withResponse: true } as const
const readOf = (order: string) =>
  ({ request: 'Fetch', from: 'shipping', partner: { 'records.value': order }, withResponse: true }) as const

const lag: Variant = {
  id: 'lag',
  label: 'Start and lag',
  recording: 'lag',
  lanes: [
    ['checkout', 'producer'],
    ['shipping', 'consumer'],
    ['Broker 1', 'leader'],
    ['Broker 2', 'coordinator'],
    ['operator', 'admin client'],
  ],
  state: ['partition:orders-0'],
  cells: 'value',
  omit: ['orders-0', 'orders [', 'epoch', 'sequence', 'Acks', 'HighWatermark'],
  values: {
    lag: (arrow) => Number(arrow('end.response').get('Offset')) - Number(arrow('seen.response').get('CommittedOffset')),
  },
  intro: [
    'A new [consumer](glossary/#consumer) starts, the topic has records, and it reads none of them. Another one restarts, and reads some twice. Both follow from the same fact: reading removes nothing from a partition, so every consumer has to be told where to begin.',
    'Here the Java consumer shipping reads the only partition of the topic “orders”. It is alone in its [group](glossary/#consumer-group), and has `enable.auto.commit=false`, so it saves its progress only when the application says so.',
  ],
  steps: [
    {
      id: 'no-commit',
      title: 'A new group has no offset',
      text: 'checkout has written {first.recordCount:word} records. Then shipping joins its group, and asks the [coordinator](glossary/#coordinator) with [OffsetFetch](/api/OffsetFetch/) for the group’s [committed offset](glossary/#committed-offset). It gets {ask.response.CommittedOffset}, which means that there is none.',
      arrows: { first: { request: 'Produce', partner: { ErrorCode: 0 } }, ask: ASK },
      bytes: [{ of: 'ask.response', fields: ['CommittedOffset'] }],
      explains: ['OffsetFetch'],
    },
    {
      id: 'latest',
      title: 'By default, it starts at the end',
      text: 'Without a committed offset, `auto.offset.reset` decides; with `none`, `poll()` would now throw NoOffsetForPartitionException. The default is `latest`, which [ListOffsets](/api/ListOffsets/) writes as the timestamp {latest.Timestamp}. The leader responds with offset {latest.response.Offset}, the one that the next record will get.',
      arrows: { latest: LIST },
      bytes: [
        { of: 'latest', fields: ['Timestamp'] },
        { of: 'latest.response', fields: ['Offset'] },
      ],
      explains: ['ListOffsets', 'auto.offset.reset', 'no-offset'],
    },
    {
      id: 'nothing',
      title: 'It reads nothing, and nothing fails',
      text: 'shipping sends a [Fetch](/api/Fetch/) for offset {empty.FetchOffset}, and the response has no records and no error. The consumer looks stuck, but it is only waiting for new records. The earlier records are still in the log.',
      arrows: { empty: { request: 'Fetch', from: 'shipping', withResponse: 'no records' } },
      bytes: [{ of: 'empty', fields: ['FetchOffset'] }],
      explains: ['starts-at-end'],
    },
    {
      id: 'earliest',
      // The strip would still show the position of the first run.
      state: [],
      title: 'With earliest, it starts at the beginning',
      note: 'shipping restarts with auto.offset.reset=earliest',
      text: 'The group still has no committed offset, so the new setting applies, and the timestamp {earliest.Timestamp} asks for the start of the log. That is offset {earliest.response.Offset}. With auto commit, a Java consumer would have committed the end in its first run, and the new setting would have had no effect.',
      arrows: { earliest: { ...LIST, where: { Timestamp: -2 } } },
      bytes: [
        { of: 'earliest', fields: ['Timestamp'] },
        { of: 'earliest.response', fields: ['Offset'] },
      ],
    },
    {
      id: 'commit',
      title: 'It reads, and commits',
      text: 'shipping gets the three records. Only shipping knows its position, the offset of the next record to read, so it saves that offset with [OffsetCommit](/api/OffsetCommit/). It commits {commit.CommittedOffset}, one more than the offset of the last record that it has handled.',
      arrows: { read: readOf('order-1001'), commit: { ...COMMIT, label: 'offset `{commit.CommittedOffset}`' } },
      bytes: [{ of: 'commit', fields: ['CommittedOffset'] }],
      explains: ['enable.auto.commit'],
    },
    {
      id: 'position',
      title: 'The position runs ahead of the commit',
      text: 'Two more records arrive, and shipping’s next Fetch shows its new position, {ahead.FetchOffset}. Then the application gets stuck on them, and neither commits nor polls. Fetching commits nothing, so the group’s offset is still {commit.CommittedOffset}.',
      arrows: {
        more: { request: 'Produce', where: { 'records.value': 'order-1004' } },
        received: { response: 'Fetch', where: { 'records.value': 'order-1004' } },
        ahead: { request: 'Fetch', where: { FetchOffset: 5 } },
      },
      bytes: [{ of: 'ahead', fields: ['FetchOffset'] }],
      explains: ['consumer-stalled'],
    },
    {
      id: 'lag',
      title: 'Lag is the end minus the commit',
      text: 'checkout keeps writing. To find the group’s [lag](glossary/#lag), a tool such as `kafka-consumer-groups.sh` asks for two offsets, and subtracts. The log ends at {end.response.Offset} and the commit is {seen.response.CommittedOffset}, so the lag is {lag}, although shipping has already received two of those records.',
      arrows: {
        yetMore: { request: 'Produce', where: { 'records.value': 'order-1006' } },
        seen: { ...ASK, from: 'operator' },
        end: { ...LIST, from: 'operator' },
      },
      bytes: [
        { of: 'seen.response', fields: ['CommittedOffset'] },
        { of: 'end.response', fields: ['Offset'] },
      ],
      explains: ['consumer-lag'],
    },
    {
      id: 'restart',
      title: 'A restart reads again',
      note: 'shipping restarts',
      text: 'The position is gone with the old consumer. The new one finds a committed offset, so it ignores `auto.offset.reset` and fetches from offset {reread.FetchOffset}. It gets {reread.response.records.value:list}, the first two for the second time.',
      arrows: { resume: ASK, reread: readOf('order-1004') },
      bytes: [{ of: 'reread.response', fields: ['records.value'] }],
      explains: ['read-again'],
    },
    {
      id: 'caught-up',
      title: 'A commit ends the lag',
      text: 'This time the application finishes, and commits offset {caughtUp.CommittedOffset}. Position, commit and end of the log are now the same, and the lag is 0.',
      arrows: { caughtUp: { ...COMMIT, label: 'offset `{caughtUp.CommittedOffset}`' } },
      bytes: [{ of: 'caughtUp', fields: ['CommittedOffset'] }],
    },
    {
      id: 'out-of-range',
      title: 'The log does not wait for a consumer',
      note: 'shipping is down; two records arrive, old ones are deleted',
      text: '[Retention](glossary/#retention) deletes records whether or not they were read; here we did it with DeleteRecords. shipping comes back to offset {gone.FetchOffset}, and gets [OFFSET_OUT_OF_RANGE](errors/#OFFSET_OUT_OF_RANGE). So `auto.offset.reset` applies again. With `earliest` it continues at offset {reset.response.Offset}, and never sees the record in between.',
      arrows: {
        gone: { request: 'Fetch', partner: { ErrorCode: 'OFFSET_OUT_OF_RANGE' }, withResponse: true },
        reset: LIST,
        last: {
          response: 'Fetch',
          where: { 'records.value': 'order-1009' },
          label: 'from offset `{reset.response.Offset}`',
        },
      },
      bytes: [
        { of: 'gone.response', fields: ['Partitions.ErrorCode'] },
        { of: 'reset.response', fields: ['Offset'] },
      ],
      explains: ['OFFSET_OUT_OF_RANGE', 'offsets-skipped'],
    },
  ],
  ending: {
    text: [
      'Unless the application seeks, a consumer starts at its group’s committed offset. `auto.offset.reset` counts only if there is none, or if the log does not have that offset. What was read but not committed is read again. So a consumer that commits after processing handles each record [at least once](glossary/#at-least-once), as long as the log still has it.',
      'A group’s lag is the end of the log minus the committed offset, where the end is the [high watermark](glossary/#high-watermark). If the lag grows although the commit moves, the consumer is too slow. If it grows and the commit does not move, the consumer is stuck, gone, or does not commit. The Java consumer’s own metric `records-lag` counts from its position instead, so the two can differ.',
      'With [transactions](/learn/transaction/), a healthy consumer can have lag too. With `read_committed` it waits at an open transaction. And a marker takes an offset, so a commit just after the last record leaves a lag of 1.',
    ],
    settings: [
      [
        'auto.offset.reset',
        'Where to start without a usable offset: `latest` (the default), `earliest`, `none`, or since Kafka 4.0 `by_duration`.',
      ],
      [
        'enable.auto.commit',
        'On by default: the Java consumer commits its position regularly while it polls, and when it closes.',
      ],
      [
        'offsets.retention.minutes',
        'How long a group without members keeps its committed offsets. The default is {default}.',
      ],
    ],
  },
}

export default {
  id: 'lag',
  title: 'A consumer starts and falls behind',
  keywords: [
    'lag',
    'consumer lag',
    'consumer stuck',
    'stuck consumer',
    'my consumer is stuck',
    'consumer not receiving messages',
    'offset reset',
    'earliest',
    'latest',
  ],
  variants: [lag],
} satisfies Story
