/** What DescribeGroups and ListGroups must say of a group. */
import type { Field } from '../../../rules/field.ts'
import type { GroupMember } from '../group-member.ts'
import { expectBytes, expectError, expectOk, expectText, fail, findElement } from '../outcomes.ts'
import type { CallOptions } from '../session.ts'
import type { Probe } from './check.ts'

export const ownAssignment = ({ topic }: Probe, member: GroupMember): Uint8Array =>
  member.assignmentOf(topic.partitions)

export const expectMember = (members: Field, id: string): Field =>
  findElement(members, 'MemberId', id) ?? fail(`The member “${id}” is missing.`, { at: members })

/** The result, which is not judged. */
export async function describeGroup(member: GroupMember, groupId: string, note: string): Promise<Field> {
  const body = { groups: [groupId], includeAuthorizedOperations: groupId === member.groupId }
  const groups = (await member.call('DescribeGroups', body, note)).get('Groups')
  return groups.elements[0] ?? fail('Groups is empty.', { at: groups })
}

export async function expectDescribed(probe: Probe, member: GroupMember): Promise<void> {
  const group = await describeGroup(member, member.groupId, 'for a stable group with one member')
  expectOk(group)
  expectText(group.get('GroupState'), 'Stable')
  expectText(group.get('ProtocolType'), 'consumer')
  expectText(group.get('ProtocolData'), member.protocol, { cause: 'It is the name of the chosen protocol.' })
  const described = expectMember(group.get('Members'), member.id)
  expectBytes(described.get('MemberAssignment'), ownAssignment(probe, member), 'Tools read the partitions from it.')
  await probe.session.prefer('A member is described with its subscription and its instance id, or null.', () => {
    expectBytes(
      described.get('MemberMetadata'),
      member.subscriptionFor(member.protocol),
      'It is the metadata of JoinGroup.',
    )
    expectText(described.get('GroupInstanceId'), member.committer.groupInstanceId ?? null)
  })
  await probe.session.prefer(
    'An unknown group is described as Dead, and from v6 on with GROUP_ID_NOT_FOUND.',
    async () => {
      const unknown = await describeGroup(member, await probe.coordinators.findOwnId('group'), 'for an unknown group')
      if (unknown.version >= 6) expectError(unknown, 'GROUP_ID_NOT_FOUND', [])
      else {
        expectOk(unknown)
        expectText(unknown.get('GroupState'), 'Dead')
      }
    },
  )
}

export async function expectListed(
  { session }: Probe,
  groupId: string,
  type: string,
  options: CallOptions = {},
): Promise<void> {
  const { version = session.versionOf('ListGroups') } = options
  const list = async (filters: Record<string, string[]>, note: string): Promise<Field> => {
    const reply = await session.call('ListGroups', filters, { ...options, note })
    expectOk(reply)
    return reply.get('Groups')
  }
  const expectGroup = (groups: Field): Field =>
    findElement(groups, 'GroupId', groupId) ?? fail(`The stable group “${groupId}” is missing.`, { at: groups })
  const group = expectGroup(await list({}, 'for all groups'))
  expectText(group.get('ProtocolType'), 'consumer', { cause: 'Admin clients tell consumer groups by it.' })
  expectText(group.get('GroupState'), 'Stable')
  if (version < 4) return
  expectGroup(await list({ statesFilter: ['Stable'], typesFilter: [type] }, 'with filters that the group matches'))
  const wrong = findElement(await list({ statesFilter: ['Empty'] }, 'for empty groups'), 'GroupId', groupId)
  if (wrong) fail('The stable group is listed.', { at: wrong, cause: 'StatesFilter is ignored.' })
  if (version < 5) return
  await session.prefer('ListGroups gives the type of a group, and filters by it.', async () => {
    expectText(group.get('GroupType'), type)
    const typesFilter = [type === 'classic' ? 'consumer' : 'classic']
    const other = findElement(await list({ typesFilter }, 'for groups of another type'), 'GroupId', groupId)
    if (other) fail('The group is listed.', { at: other, cause: 'TypesFilter is ignored.' })
  })
}
