/** The menu that fills a side with ready-made values. */
import { SIDES, type SampleKind } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { MenuContent, type MenuWords } from '../../ui/menu.tsx'
import { announce } from '../../ui/messages.ts'
import { useExchange } from './exchange.ts'

const KINDS: readonly { readonly kind: SampleKind; readonly label: string; readonly hint: string }[] = [
  { kind: 'smallest', label: 'Smallest', hint: 'zeros, empty strings, one element per array' },
  { kind: 'example', label: 'Example', hint: 'what an ordinary client or broker sends' },
  { kind: 'defaults', label: 'Kafka’s defaults', hint: 'the default values from Kafka’s schema' },
  { kind: 'nulls', label: 'Nulls', hint: 'null wherever this version allows it' },
]

/** Undo brings back what was there. */
export function FillMenu(words: MenuWords) {
  const exchange = useExchange()
  const { document } = useShownBytes()
  const items = KINDS.map(({ kind, label, hint }) => ({
    label,
    hint,
    onSelect: () => {
      const side = SIDES.find((known) => exchange[known] === document)!
      exchange.fill(side, kind)
      announce(`The ${side} is filled: ${label}`)
    },
  }))
  return <MenuContent {...words} groups={[{ items }]} />
}
