/** The menu that fills request and response with ready-made values. It is named after the current choice. */
import { type SampleKind, SIDES } from '../../../codec/index.ts'
import { FILLING_LABELS } from '../../document/examples.ts'
import { selectionStore } from '../../document/selection.ts'
import type { MenuGroup, MenuItem } from '../../ui/menu-content.tsx'
import { Menu, MenuContent, type MenuLabels } from '../../ui/menu.tsx'
import { announce } from '../../ui/messages.ts'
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

/** Whether the page shows the example "Error", without edits. */
const isErrorShown = ({ store, response, isEdited }: EditorExchange): boolean =>
  !isEdited('request') && response.store.getState().bytes === store.getState().errorResponse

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
function useValuesLabel(): { readonly kind: SampleKind | 'error' | 'imported'; readonly note?: string } {
  const filling = useExchangeState((state) => state.filling)
  const [isEdited, isError, isImported] = [useIsEdited(), useDerived(isErrorShown), useDerived(hasOpenedFrame)]
  const sample = useDerived(findBodySample)
  if (isError) return { kind: 'error' }
  if (sample) return { kind: sample }
  return { kind: isImported ? 'imported' : filling, ...(isEdited && { note: 'edited' }) }
}

async function showError(exchange: EditorExchange): Promise<void> {
  const { errorExample } = await loadApiErrors('The example')
  const { bytes, name, path } = errorExample(exchange.api, exchange.version())
  exchange.fillError(bytes)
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
    hint: 'the example fails',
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
    { title: 'Fill request and response with', items: [...both.slice(0, 2), error, ...both.slice(2)] },
    {
      items: [
        { label: 'Fill only this side', groups: [{ title: `Fill the ${shownSide} with`, items: one }] },
        { label: 'Reset my edits', disabled: !isEdited, onSelect: reset },
      ],
    },
  ]
}
