/** The menu that copies a frame, or what is selected of it, in the forms that people and programs take; and saves its bytes. */
import { linkSchemas, withSchemas } from '../../document/schema-link.ts'
import { save } from '../../ui/save-bytes.ts'
import { useState } from 'react'
import { literalLabel, LITERAL_LANGUAGES, overlaps } from '../../../codec/index.ts'
import { documentHasSecrets, documentSecrets } from '../../document/secret-content.ts'
import { useSelection } from '../../document/selection.ts'
import { layoutShown, layoutWith, useDocument, useShownBytes } from '../../document/shown-bytes.ts'
import { copyAndSay } from '../../ui/copy-text.ts'
import type { MenuGroup, MenuSubject } from '../../ui/menu-content.tsx'
import { MenuContent, type MenuWords } from '../../ui/menu.tsx'
import { say, warn } from '../../ui/messages.ts'
import { useView } from '../../ui/view-store.ts'
import { bytesHref, copyOf, fileNameOf, partOfFrame, type CopyForm } from './copy-forms.ts'

/** Languages that many clients are written in. The command has more. */
const LANGUAGES = LITERAL_LANGUAGES.filter((language) => !['node', 'erlang', 'elixir'].includes(language))

const plural = (count: number): string => `${count.toLocaleString('en')} ${count === 1 ? 'byte' : 'bytes'}`

export function CopyMenu(words: MenuWords) {
  const shown = useShownBytes()
  const state = useDocument(shown.document, (now) => now)
  const { spec } = state
  const secretsShown = useView((view) => view.secretsShown)
  const { selected, range } = useSelection((state) => state)
  const selectedLayout = range ? layoutShown(state, range.row) : layoutWith(state, selected?.path ?? '')
  const selection = partOfFrame(selectedLayout, shown.document.id, selected, range)
  const [subject, setSubject] = useState('frame')
  const layout = subject === 'frame' ? state.layout : selectedLayout
  const part = (subject === 'selection' && selection) || { start: 0, end: layout.bytes.length, row: 0, name: '' }

  /** Whether the page masks a part of the bytes, which then do not leave it; says so. */
  const refuses = (done: 'copied' | 'saved', hasSecret: boolean): boolean => {
    const isRefused = hasSecret && !secretsShown
    if (isRefused) say(`Not ${done}: these bytes hold a password or a token. Show it first`)
    return isRefused
  }
  const partHasSecret = (): boolean =>
    overlaps(documentSecrets(shown.document.store.getState(), layout), part.start, part.end)
  const copy = async (form: CopyForm, label: string): Promise<void> => {
    if (refuses('copied', partHasSecret())) return
    try {
      await copyAndSay(label, copyOf(form, layout, part, spec))
    } catch (error) {
      warn(error instanceof Error ? error.message : `${label} is not copied.`)
    }
  }
  const item = (form: CopyForm, label: string, hint?: string) => ({
    label,
    ...(hint !== undefined && { hint }),
    onSelect: () => void copy(form, label),
  })
  const copyLink = async (): Promise<void> => {
    const bytesOnly = { href: bytesHref(state.bytes), documents: [shown.document] }
    const { href, documents } = shown.link?.() ?? bytesOnly
    const hasSecret = documents.some(({ store }) => documentHasSecrets(store.getState()))
    if (!refuses('copied', hasSecret))
      await copyAndSay('Link', withSchemas(href, linkSchemas(documents.map(({ store }) => store.getState()))))
  }
  const link = {
    label: 'Link',
    hint: shown.link ? 'to this page, edits included' : 'opens these bytes anywhere',
    onSelect: () => void copyLink(),
  }
  const groups: readonly MenuGroup[] = [
    {
      isDense: true,
      items: [
        item('hex', 'Hex'),
        item('fields', 'Hex with fields'),
        item('text', 'Text tree'),
        item('json', 'Kafka JSON'),
        item('markdown', 'Markdown table'),
        item('base64', 'Base64'),
      ],
    },
    { isDense: true, items: LANGUAGES.map((language) => item(language, literalLabel(language))) },
    {
      items: [
        item('printf', 'printf | nc', 'sends the bytes to a broker from a shell'),
        link,
        {
          label: 'Download',
          hint: `${plural(part.end - part.start)}, as they are`,
          onSelect: () => {
            if (!refuses('saved', partHasSecret()))
              save(layout.bytes.subarray(part.start, part.end), fileNameOf(spec, part.name))
          },
        },
      ],
    },
  ]
  const choice: MenuSubject | undefined = selection && {
    title: 'What to copy',
    value: subject,
    options: [
      {
        value: 'frame',
        label: `${shown.title}, ${plural(state.bytes.length)}`,
      },
      ...(selectedLayout.origin
        ? [{ value: 'content', label: `Decompressed, ${plural(selectedLayout.bytes.length)}` }]
        : []),
      {
        value: 'selection',
        label: `${selection.name || 'Selected bytes'}, ${plural(selection.end - selection.start)}`,
      },
    ],
    onChange: setSubject,
  }
  return <MenuContent {...words} groups={groups} {...(choice && { subject: choice })} />
}
