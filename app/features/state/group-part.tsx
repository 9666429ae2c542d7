/**
 * The state of a consumer group. Each member has a row with a fixed slot for each partition of a topic, so that a
 * partition that changes its owner visibly moves between rows.
 */
import { type GroupView, type Known, MAX_SLOTS, type MemberView, visibleText } from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import {
  Figures,
  formatRanges,
  PartitionHeader,
  StatePart,
  SourceLink,
  StateValueView,
  StateTable,
} from './state-value.tsx'

const MAX_TOPICS = 3

type Topic = GroupView['topics'][number]
type Assigned = NonNullable<MemberView['assignment']>['value']

const partitionsOf = (topics: Assigned | undefined, name: string | undefined): readonly number[] =>
  topics?.find(({ topic }) => topic === name)?.partitions ?? []
const formatCommit = (offset: number): string => (offset < 0 ? 'none' : String(offset))

export function GroupPart({
  group,
  note,
}: {
  readonly group: GroupView
  /** Without it, the part is short. */ readonly note?: string | undefined
}) {
  const { name, protocol, state, generation, assignor, topics, members, omittedMembers, commits } = group
  const counter = protocol === 'classic' ? 'Generation' : 'Epoch'
  const shown = topics.slice(0, MAX_TOPICS)
  const others = commits.filter(({ topic }) => !shown.some((one) => one.name === topic && one.partitions <= MAX_SLOTS))
  const brief = (
    <>
      <StateValueView of={state} />
      <Phrase>, </Phrase>
      <StateValueView of={generation} name={generation && counter.toLowerCase()} />
    </>
  )
  return (
    <StatePart title={`Group ${visibleText(name)}`} note={note ?? brief}>
      {note !== undefined && protocol && (
        <Figures
          figures={{
            State: <StateValueView of={state} />,
            [counter]: <StateValueView of={generation} />,
            Assignor: protocol === 'classic' && <StateValueView of={assignor} format={visibleText} />,
            Protocol: protocol !== 'classic' && protocol,
          }}
        />
      )}
      {members.length > 0 &&
        (shown.length > 0 ? shown : [undefined]).map((topic) => (
          <MemberTable key={topic?.name ?? ''} group={group} topic={topic} />
        ))}
      {omittedMembers > 0 && <p className="state-note">{`${omittedMembers} more members are not shown.`}</p>}
      {topics.length > shown.length && (
        <p className="state-note">{`${topics.length - shown.length} more topics are not shown.`}</p>
      )}
      {others.length > 0 && (
        <StateTable columns={['Partition', 'Committed offset']}>
          {others.map(({ topic, partition, offset }) => (
            <tr key={`${partition} ${topic}`}>
              <PartitionHeader name={`${topic}-${partition}`} />
              <td>
                <StateValueView of={offset} format={formatCommit} />
              </td>
            </tr>
          ))}
        </StateTable>
      )}
    </StatePart>
  )
}

function MemberTable({ group, topic }: { readonly group: GroupView; readonly topic: Topic | undefined }) {
  const hasEpochs = group.protocol !== 'classic'
  const slots = topic && topic.partitions <= MAX_SLOTS ? Array.from({ length: topic.partitions }, (_, i) => i) : []
  const commits = slots.map(
    (i) => group.commits.find((one) => one.topic === topic!.name && one.partition === i)?.offset,
  )
  const changed = commits.filter((one) => (one?.before ?? -1) >= 0).map((one) => formatCommit(one!.before!))
  return (
    <StateTable
      columns={['Member', topic ? visibleText(topic.name) : 'Partitions', ...(hasEpochs ? ['Epoch'] : []), '']}
    >
      {group.members.map((member) => (
        <tr key={member.id} className={member.status?.value === 'gone' ? 'is-gone' : undefined}>
          <th translate="no" scope="row" title={visibleText(member.id)}>
            {visibleText(member.name)} {member.isLeader && <small>leader</small>}
          </th>
          <td>
            <AssignedPartitions member={member} topic={topic?.name} slots={slots} />
          </td>
          {hasEpochs && (
            <td>
              <StateValueView of={member.epoch} />
            </td>
          )}
          <td className="state-note">
            <MemberNote group={group} member={member} topic={topic?.name} />
          </td>
        </tr>
      ))}
      {commits.some((one) => one && one.value >= 0) && (
        <tr className="state-commits">
          <th scope="row">Committed</th>
          <td>
            <span className="state-slots">
              {commits.map((offset, i) => (
                <span key={i}>
                  {offset ? (
                    <StateValueView of={offset} format={(n) => (n < 0 ? '–' : String(n))} hidesBefore />
                  ) : (
                    <abbr title="unknown">?</abbr>
                  )}
                </span>
              ))}
            </span>
          </td>
          <td className="state-note" colSpan={hasEpochs ? 2 : 1}>
            {changed.length > 0 && `was ${changed.join(', ')}`}
          </td>
        </tr>
      )}
    </StateTable>
  )
}

interface MemberProps {
  readonly member: MemberView
  readonly topic: string | undefined
}

function AssignedPartitions({
  member: { assignment, owned, status },
  topic,
  slots,
}: MemberProps & { readonly slots: number[] }) {
  const isGone = status?.value === 'gone'
  if (!assignment || isGone)
    return slots.length > 0 && status && status.value !== 'member' ? (
      <span className="state-slots">
        {slots.map((i) => (
          <i key={i} />
        ))}
      </span>
    ) : isGone ? null : (
      <StateValueView of={undefined} />
    )
  const [now, before] = [partitionsOf(assignment.value, topic), partitionsOf(assignment.before, topic)]
  if (slots.length === 0) {
    const ranges: Known<readonly number[]> = {
      ...assignment,
      value: now,
      before: undefined,
      isChanged: assignment.isChanged && now.join() !== before.join(),
    }
    return <StateValueView of={ranges} format={formatRanges} />
  }
  const revoking = partitionsOf(owned?.value, topic).filter((i) => !now.includes(i))
  // For speech input, the name has every number that is shown, in that order.
  const shown = [...now, ...revoking].sort((a, b) => a - b).join(', ') || 'none'
  const label = `Partitions: ${shown}${revoking.length > 0 ? `; must revoke ${formatRanges(revoking)}` : ''}`
  return (
    <SourceLink source={assignment} className="state-slots" label={label}>
      {slots.map((i) =>
        now.includes(i) ? (
          <i key={i} className={assignment.isChanged && !before.includes(i) ? 'is-changed' : 'is-owned'}>
            {i}
          </i>
        ) : (
          <i key={i}>{revoking.includes(i) && <s>{i}</s>}</i>
        ),
      )}
    </SourceLink>
  )
}

function MemberNote({ group, member, topic }: MemberProps & { readonly group: GroupView }) {
  const { status, assignment, owned } = member
  if (status && status.value !== 'member') return <StateValueView of={status} hidesBefore />
  const [now, before, has] = [assignment?.value, assignment?.before, owned?.value].map((topics) =>
    partitionsOf(topics, topic),
  )
  const revoking = assignment ? has!.filter((i) => !now!.includes(i)) : []
  if (revoking.length > 0)
    return <SourceLink source={assignment!}>{`must revoke ${formatRanges(revoking)}`}</SourceLink>
  if (assignment?.isChanged === true && before!.join() !== now!.join())
    return <Phrase>{before!.length > 0 ? `had ${formatRanges(before!)}` : `gets ${formatRanges(now!)}`}</Phrase>
  if (owned?.isChanged === true && has!.length > 0)
    return (
      <StateValueView
        of={owned}
        name="owns"
        format={(topics) => formatRanges(partitionsOf(topics, topic))}
        hidesBefore
      />
    )
  return group.protocol === 'consumer' && group.state?.value === 'Reconciling' && assignment?.value.length === 0 ? (
    <Phrase>waits</Phrase>
  ) : null
}
