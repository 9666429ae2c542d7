import { expect, it, onTestFinished } from 'vitest'
import { getApi, SIDES } from '../../../codec/index.ts'
import { createByteDocument } from '../../document/create-document.ts'
import { frameOf } from '../../document/examples.ts'
import { chosenTabs, selectionStore } from '../../document/selection.ts'
import { selectOnArrival } from './select-on-arrival.ts'

it.each([
  [undefined, 'response'],
  ['response', 'response'],
  ['request', undefined],
])('a late mismatch after the tab %s selects in %s', (tab, expected) => {
  selectionStore.getState().clear()
  onTestFinished(selectionStore.getState().clear)
  const documents = SIDES.map((side) =>
    createByteDocument({
      id: side,
      bytes: frameOf('smallest', getApi(3)!, side, 9),
      spec: { format: 'size+header+body', side, apiKey: 3, version: 9 },
    }),
  )
  for (const document of documents) if (document.id === tab) chosenTabs.add(document)
  selectOnArrival(documents[1]!, documents[0], 'body.Topics')
  expect(selectionStore.getState().selected?.document).toBe(expected)
})
