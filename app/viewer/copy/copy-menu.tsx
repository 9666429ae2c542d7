/** The menu that copies a frame, or the selected part of it, in various forms, and downloads its bytes. */
import { save } from '../../ui/save-bytes.ts'
import { useState } from 'react'
import { formatCount, literalLabel, LITERAL_LANGUAGES, overlaps } from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { useSelection } from '../../document/selection.ts'
import { layoutShown, layoutWith, shownLayouts, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { copyAndSay } from '../../ui/copy-text.ts'
import type { MenuGroup, MenuSubject } from '../../ui/menu-content.tsx'
import { MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { say, warn } from '../../ui/messages.ts'
import { useView } from '../../ui/view-store.ts'
import { rememberCopy } from './copied-part.ts'
import { copyOf, fileNameOf, partOfFrame, type CopyForm } from './copy-forms.ts'

/** The languages that the menu offers: those of common clients. The CLI has more. */
const LANGUAGES = LITERAL_LANGUAGES.filter((language) => !['node', 'erlang', 'elixir'].includes(language))

export function CopyMenu(labels: MenuLabels) {
  const [value, onChange] = useState('frame')
  const { groups, subjects: options } = useCopyGroups(value)
  const subject = options.length > 1 ? { title: 'What to copy', value, options, onChange } : undefined
  return <MenuContent {...labels} groups={groups} subject={subject} />
}

interface CopyGroups {
  readonly groups: readonly MenuGroup[]
  /** The choices of what to copy: the frame, its decompressed content, or the selection. */
  readonly subjects: MenuSubject['options']
}

/** The items that copy a subject: `frame`, `content` or `selection`. */
export function useCopyGroups(subject: string): CopyGroups {
  const shown = useShownBytes()
  const state = useDocument(shown.document, (now) => now)
  const { spec } = state
  const secretsShown = useView((view) => view.secretsShown)
  const { selected, range } = useSelection((state) => state)
  const selectedLayout = range
    ? layoutShown(state, range.row)
    : layoutWith(shownLayouts(state, shown.meant), selected?.path ?? '')
  const selection = partOfFrame(selectedLayout, shown.document.id, selected, range)
  const layout = subject === 'frame' || !selection ? state.layout : selectedLayout
  const part = (subject === 'selection' && selection) || { start: 0, end: layout.bytes.length, row: 0, name: '' }

  /** Masked bytes must not leave the page. Returns true, and shows a message, if the bytes have a masked secret. */
  const refuses = (done: 'copied' | 'saved', hasSecret: boolean): boolean => {
    const isRefused = hasSecret && !secretsShown
    if (isRefused) say(`Not ${done}: these bytes hold a password or a token. Choose Show secrets first`)
    return isRefused
  }
  const partHasSecret = (): boolean =>
    overlaps(documentSecrets(shown.document.store.getState(), layout), part.start, part.end)
  const copy = async (form: CopyForm, label: string): Promise<void> => {
    if (refuses('copied', partHasSecret())) return
    try {
      const text = copyOf(form, layout, part, spec)
      rememberCopy(text, layout.bytes.subarray(part.start, part.end), layout)
      await copyAndSay(label, text)
    } catch (error) {
      warn(error instanceof Error ? error.message : `${label} is not copied.`)
    }
  }
  const item = (form: CopyForm, label: string) => ({
    label,
    onSelect: () => void copy(form, label),
  })
  const download = (): void => {
    if (!refuses('saved', partHasSecret()))
      save(layout.bytes.subarray(part.start, part.end), fileNameOf(spec, part.name))
  }
  const languages = LANGUAGES.map((language) => item(language, literalLabel(language)))
  const groups: readonly MenuGroup[] = [
    { items: [item('hex', 'Hex'), item('fields', 'Hex with fields'), item('base64', 'Base64')] },
    { items: [item('json', 'Kafka JSON'), item('text', 'Text tree'), item('markdown', 'Markdown table')] },
    {
      items: [
        { label: 'Source code', groups: [{ items: languages }] },
        item('printf', 'printf | nc'),
        { label: 'Download', hint: formatCount(part.end - part.start, 'byte'), onSelect: download },
      ],
    },
  ]
  const subjects = [
    { value: 'frame', label: `${shown.title}, ${formatCount(state.bytes.length, 'byte')}` },
    ...(selection && selectedLayout.origin
      ? [{ value: 'content', label: `Decompressed, ${formatCount(selectedLayout.bytes.length, 'byte')}` }]
      : []),
    ...(selection
      ? [
          {
            value: 'selection',
            label: `${selection.name || 'Selected bytes'}, ${formatCount(selection.end - selection.start, 'byte')}`,
            isName: Boolean(selection.name),
          },
        ]
      : []),
  ]
  return { groups, subjects }
}
