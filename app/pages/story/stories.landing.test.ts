/** What holds for every story. stories/claims.landing.test.ts pins what their texts say. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { errorName, getApi, rowText, stripPicture } from '../../../codec/index.ts'
import { CONDITIONS } from '../../../codec/testdata/conditions.ts'
import { listPictureFaults, listTexts } from '../../../codec/testdata/picture-faults.ts'
import { resolveStory, STORIES } from '../../../scripts/stories/load-stories.ts'
import { unitsOfKind } from '../../text/course.ts'
import { GLOSSARY, termId } from '../../text/reference/glossary.ts'
import { listDescribedSettings } from '../../text/reference/settings.ts'
import { placeLabel, spreadLanes } from '../../viewer/sequence/geometry.ts'
import { shortenRows } from './shorten-rows.ts'

/** The manual's page that names the code of every finding. */
const FINDINGS = readFileSync('docs/findings.md', 'utf8')
const ERROR_NAMES = Array.from({ length: 200 }, (_, code) => errorName(code))
const KNOWN_NAMES = [...ERROR_NAMES, ...CONDITIONS, ...listDescribedSettings().map(({ name }) => name)]
const exists = (name: string): boolean =>
  getApi(name)?.name === name || KNOWN_NAMES.includes(name) || FINDINGS.includes(`\`${name}\``)

it('gives each story a row in the course', () =>
  expect(STORIES.map(({ id }) => id)).toEqual(unitsOfKind('story').map(({ id }) => id)))

describe.each(STORIES.flatMap(({ id, variants }) => variants.map((one) => [`${id}/${one.id}`, one] as const)))(
  '%s',
  (name, variant) => {
    it('has six to twelve steps, with anchors of their own', () => {
      const ids = ['intro', ...variant.steps.map(({ id }) => id), 'end']
      expect(variant.steps.length).toBeGreaterThanOrEqual(6)
      expect(variant.steps.length).toBeLessThanOrEqual(12)
      expect(ids.filter((id, i) => !/^[a-z][a-z\d-]*$/.test(id) || ids.indexOf(id) < i)).toEqual([])
    })

    it('finds the arrows and fields of each step, and fills every placeholder', async () => {
      const { intro, steps, ending, lanes } = await resolveStory(name)
      const texts = [...intro, ...ending.text, ...ending.settings.flat(), ...lanes.map(({ detail }) => detail)]
      for (const { id, title, text, rows, frames } of steps) {
        expect(rows, id).not.toEqual([])
        expect(frames, id).not.toEqual([])
        texts.push(title, text)
      }
      expect(texts.filter((text) => /[{}]|undefined|NaN/.test(text))).toEqual([])
    })

    it('has a picture of each partition, with all its labels whole and apart', async () => {
      for (const { id, state } of (await resolveStory(name)).steps)
        for (const strip of state.filter((section) => section.kind === 'strip')) {
          const picture = stripPicture(strip)
          expect(listPictureFaults(picture), id).toEqual([])
          const letters = listTexts(picture).join('').replaceAll(' ', '')
          for (const { label = '' } of strip.cells) expect(letters, id).toContain(label.replaceAll(' ', ''))
        }
    })

    it('points at nothing that a slide leaves out or puts elsewhere', () => {
      const pointing = /\b[Tt]his (entry|field|byte)\b|\b(log|state)( of broker \d)? below\b/
      expect(variant.steps.filter(({ text }) => pointing.test(text)).map(({ id }) => id)).toEqual([])
    })

    it('has a frame to open for every value of the state', async () => {
      const { steps, sources } = await resolveStory(name)
      const named = JSON.stringify(steps.map(({ state }) => state)).matchAll(/"frame":(-?\d+)/g)
      expect(
        [...named].filter(([, frame]) => sources[Number(frame)]?.spec.format !== 'size+header+body').map(String),
      ).toEqual([])
    })

    it.each([640, 660, 700, 791, 890])('hides no held bar behind a label at %i px', async (width) => {
      const { steps, lanes } = await resolveStory(name)
      const rows = shortenRows(steps).flat()
      const geometry = spreadLanes(lanes, rows, width)
      const hiding = rows.filter((row) => row.kind !== 'fold' && placeLabel(row, geometry).hiddenBars > 0)
      expect(hiding.map((row) => row.kind !== 'fold' && rowText(row, lanes))).toEqual([])
    })

    it('links to terms of the glossary, and does not define brokers or offsets in passing', () => {
      const text = [...variant.intro, ...variant.steps.map((step) => step.text), ...variant.ending.text].join(' ')
      const linked = [...text.matchAll(/\(glossary\/#(.*?)\)/g)].map(([, id]) => id)
      expect(linked).not.toEqual([])
      expect(Object.keys(GLOSSARY).map(termId)).toEqual(expect.arrayContaining(linked))
      expect(text).not.toMatch(/, (the|a) servers? (of|that)|, (its|their) positions? in the/)
    })

    it('explains only APIs, errors, settings and findings that exist', () => {
      const names = variant.steps.flatMap(({ explains = [] }) => explains)
      expect(names.filter((one) => !exists(one))).toEqual([])
    })
  },
)
