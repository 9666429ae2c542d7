/** The menu that copies a frame, or a part of it, in various forms, and downloads its bytes. */
import { save } from '../../ui/save-bytes.ts'
import { useState } from 'react'
import {
  commentedLiteral,
  commentFields,
  noteTruncation,
  formatCount,
  isLiteralLanguage,
  literalLabel,
  LITERAL_LANGUAGES,
  type Range,
} from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { copyAndSay } from '../../ui/copy-text.ts'
import type { MenuGroup, MenuItem } from '../../ui/menu-content.tsx'
import { MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { warn } from '../../ui/messages.ts'
import { viewStore } from '../../ui/view-store.ts'
import { commentStore, isCommentedByDefault, useCommentChoice } from './comment-choice.ts'
import { lacksAll, refuseSecrets, rememberCopy, warnOfMasks } from './copied-part.ts'
import { copyOf, nameConstant, type CopyForm } from './copy-forms.ts'
import { fileNameOf } from './file-name.ts'
import { bytesOfPart, type OfferedPart } from './list-parts.ts'

/** The languages that the menu offers: those of common clients. The CLI has more. */
const LANGUAGES = LITERAL_LANGUAGES.filter((language) => !['node', 'erlang', 'elixir'].includes(language))

export function labelWithSize(offered: OfferedPart): string {
  const { start, end } = bytesOfPart(offered)
  return `${offered.label}, ${formatCount(end - start, 'byte')}`
}

interface CopyMenuProps extends MenuLabels {
  readonly parts: readonly OfferedPart[]
  /** The part that it begins with. */
  readonly first: OfferedPart
}

export function CopyMenu({ parts, first, ...labels }: CopyMenuProps) {
  const [value = first.id, onChange] = useState<string>()
  const options = parts.map((one) => ({
    value: one.id,
    label: labelWithSize(one),
    isName: one.kind !== 'body' && Boolean(one.part?.name),
  }))
  const onReset = (): void => onChange(undefined)
  const subject = options.length > 1 ? { title: 'What to copy', value, options, onChange, onReset } : undefined
  const groups = listCopyItems(parts.find(({ id }) => id === value) ?? first, useCommentChoice())
  return <MenuContent {...labels} groups={groups} subject={subject} />
}

/** The items that copy a part. */
export function listCopyItems(offered: OfferedPart, commentChoice: boolean | undefined): MenuGroup[] {
  const { document, layout } = offered
  const part = bytesOfPart(offered)
  const { spec } = offered.state
  const hasComments = commentChoice ?? isCommentedByDefault(offered)
  const findMasked = (): Range[] =>
    viewStore.getState().secretsShown ? [] : documentSecrets(document.store.getState(), layout)

  /** Masked bytes leave the page only if the user confirms that. */
  const guard = (done: 'copied' | 'saved', command: () => void | Promise<void>): void => {
    const state = document.store.getState()
    const secrets = findMasked().filter(({ start, end }) => start < part.end && end > part.start)
    const run = async (): Promise<void> => {
      await command()
      warnOfMasks(state, layout.bytes.subarray(part.start, part.end))
    }
    if (secrets.length > 0 && !lacksAll(state, layout, secrets)) refuseSecrets(secrets, () => void run(), done)
    else void run()
  }
  const write = (form: CopyForm): string => {
    const constant = nameConstant(offered)
    if (!hasComments || !isLiteralLanguage(form)) return copyOf(form, layout, part, spec, constant)
    const options = { range: part, secrets: findMasked(), showSecrets: viewStore.getState().secretsShown }
    return commentedLiteral(commentFields(layout, options), form, constant, noteTruncation(layout, part))
  }
  const copy = async (form: CopyForm, label: string): Promise<void> => {
    try {
      const text = write(form)
      rememberCopy(text, layout.bytes.subarray(part.start, part.end), layout)
      await copyAndSay(nameInSentence(offered), text, label)
    } catch (error) {
      warn(error instanceof Error ? error.message : `${label} is not copied.`)
    }
  }
  const item = (form: CopyForm, label: string) => ({
    label,
    onSelect: () => guard('copied', () => copy(form, label)),
  })
  const download = (): void =>
    guard('saved', () => save(layout.bytes.subarray(part.start, part.end), fileNameOf(spec, part.name)))
  const showPicture = (): void => {
    const row = layout.origin?.layout.path(layout.origin.row)
    viewStore.getState().openPicture({ document: document.id, row, start: part.start, end: part.end })
  }
  const languages = LANGUAGES.map((language) => item(language, literalLabel(language)))
  const comments: MenuItem = {
    label: 'Comments',
    checked: hasComments,
    staysOpen: true,
    onSelect: () => commentStore.setState({ choice: !hasComments }),
  }
  return [
    { items: [item('hex', 'Hex'), item('fields', 'Hex with fields'), item('base64', 'Base64')] },
    { items: [item('json', 'Kafka JSON'), item('text', 'Text tree'), item('markdown', 'Markdown table')] },
    {
      items: [
        { label: 'Source code', groups: [{ items: languages }, { items: [comments] }] },
        item('printf', 'printf | nc'),
        { label: 'Picture…', movesFocus: true, onSelect: showPicture },
        { label: 'Download', hint: formatCount(part.end - part.start, 'byte'), onSelect: download },
      ],
    },
  ]
}

function nameInSentence({ kind, label, part }: OfferedPart): string {
  if (kind === 'decompressed') return 'The decompressed content'
  return kind === 'selection' && !part?.name ? 'The selection' : label
}
