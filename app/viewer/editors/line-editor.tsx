/** The editor for a number, a string or a UUID: one line of text, and a list of the names that the value can have. */
import { useState } from 'react'
import {
  base64UrlEncode,
  bitsOf,
  type Cluster,
  entityTypeOf,
  formatQuantity,
  hexDigits,
  leadsContent,
  type MeaningChoice,
  type NodeShape,
  utf8Encode,
  type Value,
  signedText,
} from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { layoutWith, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { BitSwitches } from './bit-switches.tsx'
import { Choice, openChoices } from './choice.tsx'
import { useCompletions } from './completions.tsx'
import { DraftField } from './draft-field.tsx'
import { useEditorHost } from './editor-host.ts'
import { parseList } from './list-editor.tsx'
import { matchNames, useNamedValues } from './named-values.ts'
import { type Parsed, parseText } from './parse-text.ts'
import { PartSteps } from './part-steps.tsx'
import { firstOf, isTypedList, spreadList } from './typed-list.ts'
import { findTimeScale, looksLikeDate, parseTime } from './typed-time.ts'
import { useDraft } from './use-draft.ts'
import { usePart } from './use-part.ts'

interface NamedValueProps {
  readonly path: string
  readonly label: string
  readonly value: Value
  readonly choices: readonly MeaningChoice[]
  /** What the list shows for any other value. */
  readonly unnamed: string
  /** Whether the number comes first, because the names only say what a version adds. */
  readonly isVersion: boolean
  readonly onChoose: (value: Value) => void
}

/** The list of named values beside the input. */
function NamedValue({ path, label, value, choices, unnamed, isVersion, onChoose }: NamedValueProps) {
  if (typeof value !== 'number' && typeof value !== 'bigint' && typeof value !== 'string') return null
  // A string value that equals its name is shown only once.
  const labelOf = ({ name, value: own }: MeaningChoice): string => {
    if (isVersion) return `${own} · ${name}`
    return name === String(own) ? name : `${name} (${own})`
  }
  const options = choices.map((choice) => ({ value: choice.value, label: labelOf(choice) }))
  return (
    <Choice
      path={path}
      label={`${label} by name`}
      value={value}
      options={options}
      onChoose={onChoose}
      first={false}
      unnamed={unnamed}
    />
  )
}

interface LineEditorProps {
  readonly shape: NodeShape
  readonly path: string
  readonly label: string
  readonly value: Value
  /** Whether the empty value stands for null. */
  readonly isNull?: boolean
  readonly isMasked: boolean
}

const TEXTUAL = new Set<NodeShape['code']>(['string', 'compactString', 'rawText'])
/** Longer strings are edited in a textarea. */
const MAX_INLINE_CHARS = 24
/** What the editor shows of a value; objects have other editors. */
function asText(value: Value): string {
  if (typeof value === 'object') return ''
  return signedText(value)
}

/** Parses the text by its type, or else takes the value of the first name that matches it. */
function parseNamed({ code, names }: NodeShape, choices: readonly MeaningChoice[], text: string): Parsed {
  const parsed = parseText(code, text)
  const [named] = matchNames(choices, text)
  // A schema's symbol can look like a number with a separator: `_1`.
  const isSymbol = names !== undefined && named?.name === text.trim()
  return named && (isSymbol || parsed.message !== undefined) ? { value: named.value } : parsed
}

/** The cluster's topics, for a field that names one. */
function topicChoices(
  topics: Cluster['topics'] | undefined,
  entityType: string | undefined,
): MeaningChoice[] | undefined {
  if (entityType !== 'topicName' && entityType !== 'topicId') return undefined
  return topics?.flatMap(({ name, topicId }) => {
    const value = entityType === 'topicName' ? name : topicId
    return value === undefined ? [] : [{ name, value }]
  })
}

/** The input, the names or bits of its value, and its size or why it does not fit. */
export function LineEditor({ shape, path, label, value, isNull = false, isMasked }: LineEditorProps) {
  const { code, field, role } = shape
  const host = useEditorHost()
  const { document } = useShownBytes()
  const layout = useDocument(document, (state) => layoutWith(state, path))
  const row = layout.row(path)
  const ready = row >= 0
  const topics = useBroker(({ cluster }) => cluster?.topics)
  const ownTopics = ready ? topicChoices(topics, entityTypeOf(layout, row)) : undefined
  const named = useNamedValues(layout, row)
  const choices = isMasked ? [] : (ownTopics ?? named)
  const bits = ready ? bitsOf(layout, row) : undefined
  const tagged = role === 'field' && field !== undefined && field.tag >= 0
  const textual = TEXTUAL.has(code)
  const readDate = (typed: string): Parsed | undefined => {
    const scale = ready && looksLikeDate(typed) ? findTimeScale(layout, row) : undefined
    return scale && parseTime(code, scale, typed)
  }
  const isList = (typed: string): boolean => isTypedList(layout, row, typed)
  const parseNumbers = (typed: string): Parsed =>
    readDate(typed) ?? (isList(typed) ? parseList(code, typed) : parseNamed(shape, choices, typed))
  const typeNumbers = (typed: Value): Promise<void> => {
    const { value: own, also } = spreadList(layout, row, typed)
    return document.type(path, own, ready && leadsContent(layout, row), also)
  }
  const part = usePart(asText(value), (whole) => document.type(path, whole), isMasked)
  const draft = useDraft({
    path,
    label,
    isMasked,
    shown: role === 'checksum' ? `0x${hexDigits(Number(value), 8)}` : part.value,
    parse: (typed) => (textual ? parseText(code, typed) : parseNumbers(typed)),
    format: (next) => (role === 'checksum' ? `0x${hexDigits(Number(next), 8)}` : asText(firstOf(next))),
    addsRows: isList,
    waits: tagged ? (next) => next === field.default : undefined,
    set: (next) => (textual ? part.set(next as string) : typeNumbers(next)),
    setLong: textual ? (next) => part.set(next as string).then(() => part.go(part.start)) : undefined,
  })
  const completions = useCompletions(draft, choices, !textual)
  // An input drops line breaks, so text with one needs a textarea. Switching back would lose the focus.
  const [long, setLong] = useState(textual && part.value.length > MAX_INLINE_CHARS)
  if (!long && textual && /[\n\r]/.test(draft.text)) setLong(true)
  // By label, because a key's record type has the name `version`.
  const isVersion = choices.length > 0 && /version$/i.test(shape.label ?? shape.name)
  const hasLongNames = choices.some(({ name }) => name.length > MAX_INLINE_CHARS)
  const listClass = `${hasLongNames ? 'has-long-names' : ''} ${isVersion ? 'is-version' : ''}`
  return (
    <span className={`editor ${long ? 'is-wide' : listClass}`} onKeyDown={openChoices}>
      <DraftField
        long={long}
        isNull={isNull}
        draft={completions.draft}
        attributes={completions.attributes || undefined}
        label={label}
        note={
          textual && part.end - part.start === part.length
            ? formatQuantity(utf8Encode(draft.text).length, 'byte')
            : undefined
        }
      >
        {choices.length > 0 && (
          <NamedValue
            path={path}
            label={label}
            value={value}
            choices={choices}
            unnamed={ownTopics ? 'Choose a topic' : 'other'}
            isVersion={isVersion}
            onChoose={(chosen) => draft.change(asText(chosen))}
          />
        )}
        {bits !== undefined && typeof value === 'number' && (
          <BitSwitches
            path={path}
            label={`Bits of ${label}`}
            value={bits.unset === undefined ? value : 0}
            bits={bits.groups}
          />
        )}
        {code === 'uuid' && (
          <button
            type="button"
            className="editor-button"
            tabIndex={-1}
            onMouseDown={host.keepFocus}
            onClick={() => draft.change(base64UrlEncode(crypto.getRandomValues(new Uint8Array(16))))}
          >
            Random
          </button>
        )}
      </DraftField>
      {completions.list}
      <PartSteps part={part} unit="characters" />
    </span>
  )
}
