import { expect, it } from 'vitest'
import { summarise } from '../../../codec/index.ts'
import { Scene } from '../../../codec/testdata/scene.ts'
import { NO_RECORDS, produce } from '../../../codec/testdata/scene-steps.ts'
import { Participants } from './participants.ts'

function addProducer(scene: Scene, id: string, clientSoftwareName: string | undefined, acks: number): void {
  const link = scene.connect(id)
  if (clientSoftwareName) link.call(0, 'ApiVersions v3', { clientSoftwareName, clientSoftwareVersion: '1' })
  link.call(2, 'Produce v9', produce(NO_RECORDS, acks))
}

it.each([1, 3, 500])(
  'counts %i clients in the heading, the table and the profiles, as they arrive',
  { tags: 'landing' },
  (count) => {
    const scene = new Scene()
    const { inspection, model } = scene
    const participants = new Participants(inspection)
    const connections = new Set<number>()
    for (let i = 0; i < count; i++) {
      // A connection without a frame has no row in the table.
      scene.connect(`silent-${i}`)
      connections.add(scene.list.connections.length - 1)
      participants.count(connections)
      addProducer(scene, `app-${i >> 1}`, i % 2 === 0 ? 'java' : 'go', 1)
      connections.add(scene.list.connections.length - 1)
    }
    expect(participants.count(connections).clients).toBe(count)
    expect(summarise(inspection).clients).toHaveLength(count)
    expect(inspection.profiles.reportBySoftware(model.parties.software)).toHaveLength(count)
  },
)

it('keeps the settings of programs with one client id apart, except in the report by id', () => {
  const scene = new Scene()
  addProducer(scene, 'app', 'java', -1)
  addProducer(scene, 'app', 'go', 1)
  addProducer(scene, 'app', undefined, -1)
  const { profiles } = scene.inspection
  const { software } = scene.model.parties
  expect(profiles.reportBySoftware(software)).toMatchObject([
    { software: 'java 1', settings: { acks: ['all'] }, requests: [{ count: 2 }, { count: 1 }] },
    { software: 'go 1', settings: { acks: ['1'] }, requests: [{ count: 1 }, { count: 1 }] },
  ])
  expect(profiles.report(software)).toMatchObject([
    { id: 'app', software: 'java 1', settings: { acks: ['1', 'all'] }, requests: [{ count: 3 }, { count: 2 }] },
  ])
})

it.each([1, 3, 500])(
  'shows the settings of a program that writes once, after %i writes with its client id',
  (count) => {
    const scene = new Scene()
    const link = scene.connect('app')
    for (let i = 0; i < count; i++) link.call(2, 'Produce v9', produce(NO_RECORDS, -1))
    addProducer(scene, 'app', undefined, 1)
    expect(scene.inspection.profiles.report(scene.model.parties.software)).toMatchObject([
      { settings: { acks: ['1', 'all'] } },
    ])
  },
)
