import { expect, it } from 'vitest'
import { Scene } from '../../../testdata/scene.ts'
import { claimWait } from './wait-evidence.ts'

it('says when a long poll was sent, and counts its delay from when the response was due', () => {
  const scene = new Scene()
  const { send } = scene.connect('billing')
  send(0, 'Metadata v9')(1)
  send(11_000, 'Fetch v11', { maxWaitMs: 500 })(17_300)
  expect(scene.inspection.model.waits.all().map((wait) => claimWait(wait).text)).toEqual([
    'billing sends Fetch at 11.0 s. The response comes 5.8 s late.',
  ])
})
