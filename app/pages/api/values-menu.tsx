/** The menu that fills request and response with ready-made values. It is named after the current choice. */
import { type NoFailure, type SampleKind, SIDES } from '../../../codec/index.ts'
import { FILLING_LABELS } from '../../document/examples.ts'
import { selectionStore } from '../../document/selection.ts'
import type { MenuGroup, MenuItem } from '../../ui/menu-content.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { announce, say } from '../../ui/messages.ts'
import { loadApiErrors } from '../../viewer/editors/named-values.ts'
import { useDerived, useExchange, useExchangeState, type EditorExchange } from './exchange.ts'

const KINDS: readonly { readonly kind: SampleKind; readonly label: string; readonly hint?: string }[] = [
  { kind: 'smallest', label: 'Smallest', hint: 'zeros, one element in each array' },
  { kind: 'example', label: 'Example', hint: 'realistic values' },
  { kind: 'defaults', label: 'Kafka’s defaults' },
  { kind: 'nulls', label: 'Nulls' },
]

const useIsEdited = (): boolean => useDerived(({ hasEdits }) => hasEdits())

const hasOpenedFrame = ({ store }: EditorExchange): boolean => SIDES.some((side) => store.getState().opened?.[side])

/** The samples that fill only the bodies. */
const BODY_SAMPLES: readonly SampleKind[] = ['defaults', 'nulls']

/** Which of those the frames have in place of their start. */
function findBodySample({ store, hasBodiesOf, hasEdits }: EditorExchange): SampleKind | undefined {
  const { lastSample, filling } = store.getState()
  // With only its header edited, the smallest instance can have the body of a sample too.
  const fitting = hasEdits() && !hasBodiesOf(filling) ? BODY_SAMPLES.filter(hasBodiesOf) : []
  return fitting.find((kind) => kind === lastSample) ?? fitting[0]
}

/** What the frames started from, and whether they were edited since. */
function useValuesLabel(): { readonly kind: SampleKind | 'error' | 'yours'; readonly note?: string } {
  const filling = useExchangeState((state) => state.filling)
  const [isEdited, isError, isOpened] = [
    useIsEdited(),
    useDerived((exchange) => exchange.isError()),
    useDerived(hasOpenedFrame),
  ]
  const sample = useDerived(findBodySample)
  const isRequestEdited = useDerived((exchange) => exchange.isEdited('request'))
  if (isError) return { kind: 'error', ...(isRequestEdited && { note: 'edited' }) }
  if (sample) return { kind: sample }
  return { kind: isOpened ? 'yours' : filling, ...(isEdited && { note: 'edited' }) }
}

const NO_FAILURE_TEXTS: Readonly<Record<NoFailure, string>> = {
  unreadable: 'The request does not decode, so the response is unchanged. Fix the request first.',
  'nothing-fails': 'The request lists nothing that can fail, so the response is unchanged. Add to its arrays first.',
  'own-schema': 'With your own schema, a broker’s errors are not known.',
  'no-acks': 'With Acks 0, a broker would close the connection instead, so the response is unchanged.',
  'no-response': 'Brokers send no response to this request, as its verdict says, so the response is unchanged.',
}

async function showError(exchange: EditorExchange): Promise<void> {
  const { failRequest, remakeFailure } = await loadApiErrors('The error response')
  const { layout, opened } = exchange.request.store.getState()
  const failed = failRequest(
    layout,
    opened.flatMap((row) => row.layout ?? []),
  )
  if (typeof failed === 'string') {
    say(NO_FAILURE_TEXTS[failed])
    return
  }
  const { bytes, name, path } = failed
  exchange.fillError(bytes, remakeFailure)
  selectionStore.getState().select(exchange.response.id, path, 'link')
  announce(`The response has the error ${name}`)
}

export function ValuesMenu() {
  const { kind, note } = useValuesLabel()
  const text = `Values: ${kind}`
  return (
    <Menu label={text} note={note} name={note ? `${text} ${note}` : text} className="values-menu" Open={OpenMenu} />
  )
}

function OpenMenu(labels: MenuLabels) {
  return <MenuContent {...labels} groups={useValueGroups()} />
}

/** The same menu inside "…", where a phone has it. */
export function useValueItems(isPhone: boolean): readonly MenuItem[] {
  const groups = useValueGroups()
  return isPhone ? [{ label: 'Values', groups }] : []
}

/** Each choice is one step of undo. */
function useValueGroups(): readonly MenuGroup[] {
  const exchange = useExchange()
  const { filling, shownSide } = useExchangeState((state) => state)
  const isEdited = useIsEdited()
  const { kind: current } = useValuesLabel()
  const error = {
    label: 'Error',
    hint: 'this request fails',
    isCurrent: current === 'error',
    onSelect: () => void showError(exchange),
  }
  const both = KINDS.map(({ kind, label, hint }) => ({
    label,
    hint,
    isCurrent: kind === current,
    onSelect: () => {
      exchange.fillBoth(kind)
      announce(`Both sides are filled: ${label}`)
    },
  }))
  const one = KINDS.map(({ kind, label }) => ({
    label,
    onSelect: () => {
      exchange.fill(shownSide, kind)
      announce(`The ${shownSide} is filled: ${label}`)
    },
  }))
  const reset = (): void => {
    exchange.reset()
    announce(`Both sides are ${hasOpenedFrame(exchange) ? 'as they were opened' : FILLING_LABELS[filling]} again`)
  }
  return [
    { title: 'Fill request and response with', items: both },
    { title: 'Fill the response with', items: [error] },
    {
      items: [
        { label: 'Fill only this side', groups: [{ title: `Fill the ${shownSide} with`, items: one }] },
        { label: 'Reset my edits', disabled: !isEdited, onSelect: reset },
      ],
    },
  ]
}
