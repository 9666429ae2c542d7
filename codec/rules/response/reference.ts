/** The reference rule: a node or member that a response points to is in its own list, and a topic has the partitions 0 to n-1. */
import type { Field } from '../field.ts'
import type { Report, RulesByField, StructRule } from './breach.ts'
import { contentOf, exists, harmless, isClientApi, show, wrongValue } from './breach.ts'
import { isPaged } from './mirror.ts'

/** A host name or an IP address, without a scheme or a port. Only IPv6 has colons, and then at least two. */
const HOST = /^(?:[\p{L}\p{N}._-]+|\[?[\da-f]*:[\da-f]*:[\da-f:.]*(?:%[\w.-]+)?\]?)$/iu
const MAX_PORT = 0xffff
const NO_NODE = -1

const nodeIdOf = (node: Field): Field => [node.get('NodeId')].find(exists) ?? node.get('BrokerId')

/** By body, because every partition looks up its leader. */
const brokerIds = new WeakMap<Field, ReadonlySet<number> | undefined>()

/** False if the response has no list of brokers. */
function isUnlistedBroker({ body, number }: Field): boolean {
  if (!brokerIds.has(body)) {
    const brokers = body.get('Brokers')
    brokerIds.set(body, exists(brokers) ? new Set(brokers.elements.map((one) => nodeIdOf(one).number)) : undefined)
  }
  return brokerIds.get(body)?.has(number) === false
}

/** Reports repeated values, and returns the distinct ones. */
function checkUnique(fields: readonly Field[], noun: string, report: Report): Set<unknown> {
  const seen = new Set<unknown>()
  for (const field of fields) {
    if (seen.has(field.value))
      report({
        field,
        title: `The ${noun} ${show(field)} is listed twice.`,
        label: 'Repeated',
        rule: `Each ${noun} occurs once in its array.`,
      })
    seen.add(field.value)
  }
  return seen
}

const checkLeader: StructRule = ({ response }, report) => {
  const field = response.get('LeaderId')
  if (!isUnlistedBroker(field)) return
  report({
    field,
    title:
      field.number === NO_NODE
        ? 'The partition has neither a leader nor an error.'
        : `The leader, node ${show(field)}, is not among the brokers.`,
    label: 'Not among the brokers',
    rule: 'A partition without an error code has a leader whose host and port are in Brokers.',
  })
}

const checkReplicas: StructRule = ({ response }, report) => {
  const leader = response.get('LeaderId')
  // An unknown leader is reported once.
  const hasLeader = leader.number >= 0 && !isUnlistedBroker(leader)
  const [replicas, inSync] = [response.get('ReplicaNodes'), response.get('IsrNodes')]
  // A broker that stores its logs elsewhere can have no replicas to list.
  if (replicas.value === 0 && inSync.value === 0) return
  const replicaIds = checkUnique(replicas.elements, 'replica', report)
  const inSyncIds = checkUnique(inSync.elements, 'in-sync replica', report)
  if (hasLeader && !(replicaIds.has(leader.number) && inSyncIds.has(leader.number))) {
    const field = replicaIds.has(leader.number) ? inSync : replicas
    return report({
      field,
      title: `The leader, node ${show(leader)}, is not in ${field.name}.`,
      label: 'The leader is missing',
      rule: 'The leader is one of the replicas, and is always in sync.',
    })
  }
  for (const field of [inSync, response.get('OfflineReplicas')]) {
    const stranger = field.elements.find(({ number }) => !replicaIds.has(number))
    if (stranger)
      report({
        field,
        title: `Node ${show(stranger)} is in ${field.name}, but is not a replica.`,
        label: `Node ${show(stranger)} is not a replica`,
        rule: 'Only a node in ReplicaNodes can be in sync or offline.',
      })
  }
}

const checkPartitionNumbers: StructRule = ({ request, response }, report) => {
  if (isPaged(request, response.body)) return
  const field = response.get('Partitions')
  const indexes = new Set(field.elements.map((partition) => partition.get('PartitionIndex').number))
  const missing = field.elements.findIndex((_, index) => !indexes.has(index))
  if (indexes.size > 0 && missing < 0) return
  report({
    field,
    title: `The topic ${show(response.get('Name'))} has no ${missing < 0 ? 'partitions' : `partition ${missing}`}.`,
    label: missing < 0 ? 'No partitions' : `Partition ${missing} is missing`,
    rule: 'A topic without an error code has at least one partition, and they are numbered from 0 without gaps or repeats.',
  })
}

const checkEndpoint: StructRule = ({ response }, report) => {
  const [id, host, port] = [nodeIdOf(response), response.get('Host'), response.get('Port')]
  if (!exists(id)) return
  if (id.number < 0) report(wrongValue(id, 'Not a node id', 'A node id cannot be negative.'))
  if (!HOST.test(host.value as string))
    report(wrongValue(host, 'Not a host', 'A node’s host is a name or an IP address, without a scheme or a port.'))
  if (port.number < 1 || port.number > MAX_PORT)
    report(wrongValue(port, 'Not a port', `A node’s port is between 1 and ${MAX_PORT}.`))
}

const checkGroupLeader: StructRule = ({ response }, report) => {
  const [leader, self, members] = [response.get('Leader'), response.get('MemberId'), response.get('Members')]
  if (self.value === '')
    return report(wrongValue(self, 'No member id', 'A member that has joined without an error gets a member id.'))
  const memberIds = members.elements.map((member) => member.get('MemberId'))
  const ids = checkUnique(memberIds, 'member', report)
  const isLeader = leader.value === self.value
  if (ids.has(leader.value) || (!isLeader && ids.size === 0)) return
  report({
    field: isLeader ? members : leader,
    title: `The leader ${show(leader)} is not among the members.`,
    label: isLeader ? 'The leader is missing' : 'Not among the members',
    rule: 'The leader of a group gets all its members, including itself.',
  })
}

export const REFERENCE_RULES: RulesByField = {
  LeaderId: checkLeader,
  ReplicaNodes: harmless(checkReplicas),
  // Only the responses that describe whole topics have this field.
  IsInternal: checkPartitionNumbers,
  Port: checkEndpoint,
  Leader: checkGroupLeader,
  Brokers({ response }, report) {
    checkUnique(response.get('Brokers').elements.map(nodeIdOf), 'node id', report)
  },
  ApiKeys: harmless(({ response }, report) => {
    const keys = response.get('ApiKeys').elements.map((api) => api.get('ApiKey'))
    checkUnique(keys, 'API key', report)
  }),
  ControllerId({ response }, report) {
    const field = response.get('ControllerId')
    if (field.number === NO_NODE || !isUnlistedBroker(field)) return
    report({
      field,
      title: `The controller, node ${show(field)}, is not among the brokers.`,
      label: 'Not among the brokers',
      rule: 'ControllerId is the id of a node in Brokers, or -1 if none is known.',
      isHarmless: true,
    })
  },
  MinVersion({ response }, report) {
    const min = response.get('MinVersion')
    const isEmpty = min.number > response.get('MaxVersion').number
    if (min.number >= 0 && !isEmpty) return
    report({
      ...wrongValue(min, 'Not a range', 'A version range starts at 0 or above, and its lowest version comes first.'),
      isHarmless: !isEmpty || !isClientApi(response.get('ApiKey').number),
    })
  },
  PreferredReadReplica({ response }, report) {
    const field = response.get('PreferredReadReplica')
    if (field.number === NO_NODE || !contentOf(response.get('Records'))?.length) return
    report({
      field,
      title: `The partition has records, but redirects the consumer to node ${show(field)}.`,
      label: 'Should be -1 beside records',
      rule: 'A broker returns either records or a preferred read replica. The value for none is -1.',
    })
  },
  ProducerEpoch({ api, response }, report) {
    const field = [response.get('ProducerId'), response.get('ProducerEpoch')].find(({ number }) => number < 0)
    if (field && api === 'InitProducerId')
      report(
        wrongValue(field, 'Not assigned', 'Without an error code, the producer gets an id and an epoch of 0 or above.'),
      )
  },
}
