/** The menus of the Sequence tab: Follow, Lanes and Folded. */
import { useEffect, useState } from 'react'
import { DEFAULT_FOLDS, type FoldKind, formatFollowed, parseFollowed, visibleText } from '../../../../codec/index.ts'
import { useConversation, useConversationState } from '../../../features/conversation/conversation-store.ts'
import { Menu, MenuContent, type MenuLabels } from '../../../ui/menu.tsx'
import type { Followable } from '../../../workers/conversation/sequence-state.ts'
import { useSequenceChoice, useSequenceControl } from './sequence-store.ts'

const FOLDS: readonly {
  readonly kind: FoldKind
  readonly label: string
  readonly short: string
  readonly hint: string
}[] = [
  { kind: 'heartbeats', label: 'Heartbeats', short: 'heartbeats', hint: 'that change nothing' },
  { kind: 'polls', label: 'Empty polls', short: 'empty polls', hint: 'fetches that move no offset' },
  {
    kind: 'handshakes',
    label: 'Handshakes',
    short: 'handshakes',
    hint: 'ApiVersions, unchanged Metadata, idle closes',
  },
  { kind: 'repeats', label: 'Repeats', short: 'repeats', hint: 'similar exchanges in a row, as ×12' },
  { kind: 'brokers', label: 'Requests of brokers', short: 'brokers', hint: 'all of them: replication and KRaft' },
]

const KINDS = { group: 'Group', transaction: 'Transaction', partition: 'Partition', finding: 'Finding' } as const
const MAX_TITLE = 110
const ELECTIONS = 'Vote BeginQuorumEpoch EndQuorumEpoch'

export function SequenceMenus() {
  const followed = parseFollowed(useConversationState((open) => open.follow))
  const shown = useConversationState(({ sequence }) => sequence?.lanes.length ?? 0)
  const all = useConversationState(({ sequence }) => sequence?.allLanes.length ?? 0)
  const folds = useSequenceChoice((choices) => choices.folds)
  const names = FOLDS.filter(({ kind }) => folds.includes(kind)).map(({ short }) => short)
  const unfollowed = useConversationState((open) => (open.filter === ELECTIONS ? 'KRaft elections' : 'everything'))
  const notes = {
    Follow: followed ? `${followed.kind} ${visibleText(followed.name)}` : unfollowed,
    Lanes: shown === all ? `all ${all}` : `${shown} of ${all}`,
    Folded:
      names.length === 0 ? 'nothing' : names.slice(0, 2).join(', ') + (names.length > 2 ? ` +${names.length - 2}` : ''),
  }
  const labels = (label: keyof typeof notes): MenuLabels => ({
    label,
    note: notes[label],
    name: `${label}: ${notes[label]}`,
  })
  return (
    <div className="sequence-menus" data-follows={followed ? '' : undefined}>
      <Menu {...labels('Follow')} Open={FollowMenu} />
      <Menu {...labels('Lanes')} Open={LanesMenu} />
      <Menu {...labels('Folded')} Open={FoldedMenu} />
    </div>
  )
}

function FollowMenu(labels: MenuLabels) {
  const conversation = useConversation()
  const control = useSequenceControl()
  const follow = useConversationState((open) => open.follow)
  // Live traffic brings new subjects. Findings are slow to compute, so the list is not requested after each frame.
  const revision = useConversationState(({ state }) => `${state?.phase} ${state?.connections}`)
  const [all, setAll] = useState<readonly Followable[]>([])
  useEffect(() => control.send(async (run) => setAll(await run.followables())), [control, revision])
  const isElections = useConversationState((open) => open.filter === ELECTIONS)
  const item = (label: string, value: string) => ({
    label,
    isCurrent: value === follow && !isElections,
    onSelect: () => {
      if (isElections) conversation.filter('')
      conversation.follow(value)
    },
  })
  const submenus = Object.entries(KINDS).map(([kind, label]) => {
    const items = all
      .filter((one) => one.kind === kind)
      .map((one) => {
        const title = visibleText(one.title ?? one.name)
        const shown = title.length > MAX_TITLE ? `${title.slice(0, MAX_TITLE)}…` : title
        return { ...item(shown, formatFollowed(one)), isName: one.title === undefined }
      })
    return { label, disabled: items.length === 0, groups: [{ items }] }
  })
  const elections = {
    label: 'KRaft elections',
    hint: 'sets the filter',
    isCurrent: isElections,
    onSelect: () => {
      conversation.follow('')
      conversation.filter(ELECTIONS)
    },
  }
  const hasQuorum = all.some(({ kind, name }) => kind === 'partition' && name === '__cluster_metadata-0')
  const groups = [{ items: [item('Everything', '')] }, { items: submenus }, { items: hasQuorum ? [elections] : [] }]
  return <MenuContent {...labels} groups={groups} />
}

function LanesMenu(labels: MenuLabels) {
  const control = useSequenceControl()
  const lanes = useConversationState(({ sequence }) => sequence?.allLanes) ?? []
  const hidden = useSequenceChoice((choices) => choices.hidden)
  const expanded = useSequenceChoice((choices) => choices.expanded)
  const sections = [...new Set(lanes.map(({ section }) => section))].map((section) => {
    const own = lanes.filter((lane) => lane.section === section)
    const isExpanded = expanded.includes(section)
    const canExpand = isExpanded || (section !== 'more' && own.some(({ parties }) => parties > 1))
    const expand = {
      label: isExpanded ? 'Share one lane' : 'One lane for each',
      onSelect: () => control.switch('expanded', section),
    }
    const items = own.map(({ id, name }) => ({
      label: name,
      isName: true,
      checked: !hidden.includes(id),
      staysOpen: true,
      onSelect: () => control.switch('hidden', id),
    }))
    return { title: section, items: canExpand ? [...items, expand] : items }
  })
  const showAll = {
    label: 'Show all',
    disabled: hidden.length === 0,
    onSelect: () => control.store.setState({ hidden: [] }),
  }
  return <MenuContent {...labels} groups={[{ items: [showAll] }, ...sections]} />
}

function FoldedMenu(labels: MenuLabels) {
  const control = useSequenceControl()
  const folds = useSequenceChoice((choices) => choices.folds)
  const items = FOLDS.map(({ kind, label, hint }) => ({
    label,
    hint,
    checked: folds.includes(kind),
    staysOpen: true,
    onSelect: () => control.switch('folds', kind),
  }))
  const all = {
    label: folds.length === 0 ? 'Fold the usual ones' : 'Unfold everything',
    onSelect: () => control.store.setState({ folds: folds.length === 0 ? DEFAULT_FOLDS : [] }),
  }
  return <MenuContent {...labels} groups={[{ items }, { items: [all] }]} />
}
