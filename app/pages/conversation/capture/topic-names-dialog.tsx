/** Asks for the names of topic ids: typed, or pasted as the output of `kafka-topics.sh --describe`. */
import { type ClipboardEvent, useState } from 'react'
import { isTopicName, parseTopicDescriptions } from '../../../../codec/index.ts'
import { useConversation } from '../../../features/conversation/conversation-store.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog } from '../../../ui/dialog.tsx'
import './topic-names-dialog.css'

interface TopicNamesDialogProps {
  readonly unnamed: readonly string[]
  readonly onClose: () => void
}

/** How many ids get an input; those without a name come first. A paste can name all of them. */
const MAX_FIELDS = 100

const isInvalid = (name = ''): boolean => name.trim() !== '' && !isTopicName(name.trim())

export function TopicNamesDialog({ unnamed, onClose }: TopicNamesDialogProps) {
  const conversation = useConversation()
  const { isLive, topicNames } = conversation.store.getState()
  const [ids] = useState(() => [...new Set([...unnamed, ...(isLive ? [] : topicNames.keys())])])
  const [names, setNames] = useState(topicNames)
  const [notice, setNotice] = useState('')
  const hasInvalid = [...names.values()].some((name) => isInvalid(name))
  const paste = (event: ClipboardEvent): void => {
    const described = parseTopicDescriptions(event.clipboardData.getData('text'))
    if (described.size === 0) return
    event.preventDefault()
    const found = [...described].filter(([id]) => ids.includes(id))
    setNames(new Map([...names, ...found]))
    setNotice(`The pasted text names ${found.length} of ${ids.length} topic ids.`)
  }
  return (
    <Dialog title="Name topics" onClose={onClose}>
      <form
        className="topic-names"
        onPaste={paste}
        onSubmit={(event) => {
          event.preventDefault()
          if (hasInvalid) return
          onClose()
          const trimmed = [...names].map(([id, name]) => [id, name.trim()] as const)
          conversation.nameTopics(new Map(trimmed.filter(([, name]) => name !== '')))
        }}
      >
        <p>
          Newer requests carry only a topic’s id. Type the names, or paste the output of{' '}
          <code>kafka-topics.sh --describe</code> into any field.
        </p>
        {ids.slice(0, MAX_FIELDS).map((id) => (
          <label key={id}>
            <code>{id}</code>
            <input
              value={names.get(id) ?? ''}
              placeholder="Topic name"
              spellCheck={false}
              autoCapitalize="off"
              aria-invalid={isInvalid(names.get(id))}
              onChange={(event) => setNames(new Map(names).set(id, event.target.value))}
            />
          </label>
        ))}
        {ids.length > MAX_FIELDS && (
          <p>{`The list leaves out ${ids.length - MAX_FIELDS} more. Paste the command’s output to name those too.`}</p>
        )}
        <footer>
          <span role="status">
            {hasInvalid ? 'A topic name has only letters, digits, dots, underscores and hyphens.' : notice}
          </span>
          <Button variant="solid" type="submit">
            Apply
          </Button>
        </footer>
      </form>
    </Dialog>
  )
}
